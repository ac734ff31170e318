/** Kinds whose server misbehaves or is still starting, on a real kube-apiserver behind a proxy. */

import { beforeAll, describe, expect, test } from "vitest";
import { defineKinds, definitionOf, groupOfTests } from "./kinds.ts";
import { manifest, otherUser } from "./objects.ts";
import { type Reply, startProxy } from "./proxy.ts";
import {
  requesterOf,
  configMap,
  controlPlane,
  failureOf,
  json,
  open,
  refOf,
  snapshotOf,
} from "./support.ts";

const plane = await controlPlane();
const memo = `Memo.${groupOfTests}`;

function list(resourceVersion: string | undefined, itemVersion?: string): Reply {
  const metadata = { name: "one", namespace: "default", uid: "1", resourceVersion: itemVersion };
  const items = itemVersion === undefined ? [] : [{ metadata }];
  return { status: 200, text: JSON.stringify({ metadata: { resourceVersion }, items }) };
}

describe.skipIf(plane === undefined)("one kind's server", () => {
  if (plane === undefined) return;
  beforeAll(() => defineKinds(requesterOf(plane)));

  test.for([
    ["versions like 12/34", list("12/34", "12/34"), "unsupported"],
    ["such versions only in its objects", list("12", "12/34"), "unsupported"],
    ["objects without a version", list("12", ""), "unsupported"],
    ["a web page", { status: 200, text: "<html>" }, "unavailable"],
    ["status 400", { status: 400, text: "no label selectors" }, "invalid_manifest"],
    ["status 401", { status: 401, text: "Unauthorized" }, "permission_denied"],
  ] as const)("that answers with %s fails only that kind", async ([, reply, code], { task }) => {
    const proxy = await startProxy(plane, (path) => (path.includes("/memos") ? reply : undefined));
    const name = `beside${task.id.replaceAll(/\W|_/g, "-")}`;
    const store = await open(plane, { ...proxy.access, store: name, kinds: "all" });
    await store.apply("yaml", configMap(name));
    expect(await store.get(refOf(name), "yaml")).toMatchObject({ body: configMap(name) });
    expect(store.diagnostics()["unreadable"]).toEqual([expect.stringContaining(memo)]);
    const refused = await failureOf(store.apply("json", json(manifest("Memo", "default/two"))));
    expect(refused).toMatchObject({ code, outcome: "none" });
    expect((await failureOf(store.snapshot())).reason).toContain(memo);
    // This looks for dependents in every kind.
    await store.restore(await snapshotOf());
    expect(store.resourceCount()).toBe(0);
  });

  test.for(["12/34", undefined])(
    "with the version %s does not fail a snapshot if it has nothing of the store",
    async (version) => {
      const proxy = await startProxy(plane, (path) =>
        path.includes("/memos") ? list(version) : undefined,
      );
      const store = await open(plane, { ...proxy.access, store: "empty", kinds: "all" });
      expect(await store.snapshot()).toEqual(await snapshotOf());
      expect(store.diagnostics()["unreadable"]).toEqual([expect.stringContaining("not numbers")]);
    },
  );

  test("that is still starting is awaited by a restore that has defined its kind", async () => {
    // More than one brief attempt and one full attempt can use up.
    let refusals = 8;
    const starting = {
      status: 429,
      text: "storage is (re)initializing",
      headers: { "retry-after": "1" },
    };
    const proxy = await startProxy(plane, (path) =>
      path.includes("/slows?") && refusals-- > 0 ? starting : undefined,
    );
    const kinds = ["CustomResourceDefinition", `Slow.${groupOfTests}`];
    const store = await open(plane, { ...proxy.access, store: "slow", kinds });
    const object = manifest("Slow", "default/one");
    await store.restore(await snapshotOf(definitionOf("Slow"), object));
    expect(refusals).toBeLessThan(0);
    expect(await otherUser(plane).exists(object)).toBe(true);
  });
});

test.skipIf(plane === undefined)("an open whose lists are throttled advises kinds", async () => {
  if (plane === undefined) return;
  const refusal = { status: 429, text: "Too many requests.", headers: { "retry-after": "600" } };
  const proxy = await startProxy(plane, (path) =>
    path.includes("/secrets?") ? refusal : undefined,
  );
  await expect(open(plane, proxy.access)).rejects.toMatchObject({
    code: "unavailable",
    retryable: true,
    reason: expect.stringContaining("?kinds="),
  });
  await open(plane, { ...proxy.access, kinds: ["ConfigMap"] });
});
