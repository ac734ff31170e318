/** Merge patch, JSON patch and strategic merge patch. */

import { describe, expect, test } from "vitest";
import { jsonPatch } from "../src/patches/json-patch.ts";
import { mergePatch } from "../src/patches/merge-patch.ts";
import { strategicMergePatch } from "../src/patches/strategic-merge-patch.ts";
import { configMap, configMaps, serve } from "./support.ts";

test("a merge patch removes fields that are set to null", () => {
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

  test("merges lists that have a merge key, and replaces other lists", () => {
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

  test("deletes items and reorders the rest", () => {
    const patch = {
      "$setElementOrder/containers": [{ name: "c" }, { name: "b" }],
      containers: [{ name: "a", $patch: "delete" }, { name: "c" }],
    };
    expect(strategicMergePatch({ containers }, patch, spec)).toEqual({
      containers: [{ name: "c" }, { name: "b", image: "two" }],
    });
  });

  test("keeps only the fields named in $retainKeys", () => {
    const volumes = [{ name: "v", emptyDir: {} }];
    const patch = {
      volumes: [{ name: "v", $retainKeys: ["name", "configMap"], configMap: { name: "c" } }],
    };
    expect(strategicMergePatch({ volumes }, patch, spec)).toEqual({
      volumes: [{ name: "v", configMap: { name: "c" } }],
    });
  });

  test("merges sets of scalars", () => {
    const patch = { finalizers: ["b"], "$deleteFromPrimitiveList/finalizers": ["a"] };
    const merged = strategicMergePatch({ finalizers: ["a", "c"] }, patch, "meta.ObjectMeta");
    expect(merged).toEqual({ finalizers: ["b", "c"] });
  });
});

test("a JSON patch operation without a path is refused, and an empty path is the root", () => {
  expect(() => jsonPatch({ a: 1 }, [{ op: "add", pth: "/b", value: {} }])).toThrow("rejected");
  expect(jsonPatch({ a: 1 }, [{ op: "replace", path: "", value: { b: 2 } }])).toEqual({ b: 2 });
});

test("an immutable ConfigMap cannot be made mutable again", async () => {
  const { send } = await serve();
  await send("POST", configMaps, { ...configMap("a"), immutable: true });
  const patch = (body: object) =>
    send("PATCH", `${configMaps}/a`, body, "application/merge-patch+json");
  expect((await patch({ immutable: false })).status).toBe(422);
  expect((await patch({ metadata: { labels: { a: "b" } } })).status).toBe(200);
});
