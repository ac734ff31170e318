/** The four ways to patch. */

import { describe, expect, test } from "vitest";
import { jsonPatch } from "../src/patches/json-patch.ts";
import { mergePatch } from "../src/patches/merge-patch.ts";
import { serverSideApply } from "../src/patches/server-side-apply.ts";
import { strategicMergePatch } from "../src/patches/strategic-merge-patch.ts";
import type { JsonObject } from "../src/values/json.ts";

test("a merge patch takes out what is null", () => {
  const value = { a: 1, b: { c: 2, d: [1, 2] } };
  expect(mergePatch(value, { a: null, b: { d: [3] } })).toEqual({ b: { c: 2, d: [3] } });
});

describe("a JSON patch", () => {
  const value = { list: ["a", "b"], "x/y": { z: 1 } };

  test.each([
    [[{ op: "add", path: "/list/1", value: "n" }], { ...value, list: ["a", "n", "b"] }],
    [[{ op: "add", path: "/list/-", value: "n" }], { ...value, list: ["a", "b", "n"] }],
    [[{ op: "replace", path: "/list/0", value: "n" }], { ...value, list: ["n", "b"] }],
    [[{ op: "remove", path: "/x~1y/z" }], { ...value, "x/y": {} }],
    [[{ op: "move", from: "/list/0", path: "/first" }], { ...value, list: ["b"], first: "a" }],
    [[{ op: "copy", from: "/list/0", path: "/first" }], { ...value, first: "a" }],
    [[{ op: "test", path: "/list/0", value: "a" }], value],
  ])("%j", (patch, expected) => {
    expect(jsonPatch(value, patch)).toEqual(expected);
  });

  test.each([
    [[{ op: "remove", path: "/no" }]],
    [[{ op: "replace", path: "/list/2", value: 1 }]],
    [[{ op: "add", path: "/list/3", value: 1 }]],
    [[{ op: "test", path: "/list/0", value: "b" }]],
    [[{ op: "other", path: "/list" }]],
    [{}],
  ])("refuses %j", (patch) => {
    expect(() => jsonPatch(value, patch)).toThrow(Error);
  });
});

describe("a strategic merge patch", () => {
  const spec = "core.v1.PodSpec";
  const containers = [
    { name: "a", image: "one", args: ["x"] },
    { name: "b", image: "two" },
  ];

  test("merges items by their key, and lists of another kind not at all", () => {
    const patch = {
      containers: [
        { name: "a", args: ["y"] },
        { name: "c", image: "three" },
      ],
    };
    expect(strategicMergePatch({ containers }, patch, spec)).toEqual({
      containers: [
        { name: "a", image: "one", args: ["y"] },
        { name: "c", image: "three" },
        { name: "b", image: "two" },
      ],
    });
  });

  test("deletes, and orders what is left", () => {
    const patch = {
      "$setElementOrder/containers": [{ name: "c" }, { name: "b" }],
      containers: [{ name: "a", $patch: "delete" }, { name: "c" }],
    };
    expect(strategicMergePatch({ containers }, patch, spec)).toEqual({
      containers: [{ name: "c" }, { name: "b", image: "two" }],
    });
  });

  test("keeps of a union only what is named", () => {
    const volumes = [{ name: "v", emptyDir: {} }];
    const patch = {
      volumes: [{ name: "v", $retainKeys: ["name", "configMap"], configMap: { name: "c" } }],
    };
    expect(strategicMergePatch({ volumes }, patch, spec)).toEqual({
      volumes: [{ name: "v", configMap: { name: "c" } }],
    });
  });

  test("has lists that are sets", () => {
    const patch = { finalizers: ["b"], "$deleteFromPrimitiveList/finalizers": ["a"] };
    const merged = strategicMergePatch({ finalizers: ["a", "c"] }, patch, "meta.ObjectMeta");
    expect(merged).toEqual({ finalizers: ["c", "b"] });
  });
});

describe("server-side apply", () => {
  const apply = (live: JsonObject | undefined, data: JsonObject, manager: string, force = false) =>
    serverSideApply(
      live,
      { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a" }, data },
      "core.v1.ConfigMap",
      { manager, force, apiVersion: "v1", time: "2026-01-01T00:00:00Z" },
    );
  const objectOf = (result: ReturnType<typeof apply>): JsonObject => {
    if (!("object" in result)) throw new Error("there are conflicts");
    return result.object;
  };

  test("takes out what its manager no longer applies, unless others do", () => {
    const first = objectOf(apply(undefined, { a: "1", b: "1" }, "one"));
    const second = objectOf(apply(first, { b: "1", c: "1" }, "two"));
    expect(objectOf(apply(second, {}, "one"))["data"]).toEqual({ b: "1", c: "1" });
  });

  test("names the fields of others, and takes them by force", () => {
    const first = objectOf(apply(undefined, { a: "1" }, "one"));
    expect(apply(first, { a: "2" }, "two")).toEqual({
      conflicts: [{ manager: "one", field: ".data.a" }],
    });
    expect(objectOf(apply(first, { a: "2" }, "two", true))["data"]).toEqual({ a: "2" });
  });
});
