/** Kinds that are defined, changed and removed while a store is open. */

import { describe, expect, test } from "vitest";
import { definitionOf, groupOfTests } from "./kinds.ts";
import {
  configMap,
  controlPlane,
  eventsOf,
  failureOf,
  json,
  open,
  snapshotOf,
  textOf,
} from "./support.ts";

const plane = await controlPlane();

function custom(kind: string, namespace?: string, version = "v1"): object {
  const metadata = { name: "one", namespace };
  return { apiVersion: `${groupOfTests}/${version}`, kind, metadata, spec: { size: 1 } };
}

describe.skipIf(plane === undefined)("without reopening", () => {
  if (plane === undefined) return;

  test("a new kind is written, listed and watched, and other watches go on", async () => {
    const options = { store: "new", kinds: "all" } as const;
    const [store, asking] = [await open(plane, options), await open(plane, options)];
    const idle = await open(plane, { ...options, reads: "read-your-writes" });
    const kind = `Note.${groupOfTests}`;
    const [notes, maps] = [await eventsOf(idle, kind), await eventsOf(idle, "ConfigMap")];
    expect(await failureOf(store.apply("json", json(custom("Note", "default"))))).toMatchObject({
      code: "invalid_reference",
      field: "kind",
      outcome: "none",
    });
    await store.apply("json", json(definitionOf("Note")));
    await store.apply("json", json(custom("Note", "default")));
    expect((await asking.list(kind, undefined, "json")).items).toHaveLength(1);
    await expect.poll(() => notes).toEqual(["added"]);
    await store.apply("yaml", configMap("beside"));
    await expect.poll(() => maps).toEqual(["added"]);
    expect(await failureOf(store.apply("json", json(custom("Note"))))).toMatchObject({
      code: "invalid_reference",
      field: "namespace",
    });
  });

  test("a kind can change its version, be deleted with its definition, and be defined again", async () => {
    const kind = `Site.${groupOfTests}`;
    const store = await open(plane, { store: "again", kinds: ["CustomResourceDefinition", kind] });
    const define = (...versions: string[]) =>
      store.apply("json", json(definitionOf("Site", "Cluster", versions)));
    const definition = await define("v1");
    const { ref } = await store.apply("json", json(custom("Site")));
    expect(store.diagnostics()["warnings"]).toBeUndefined();
    await define("v1", "v2");
    await expect
      .poll(() => store.diagnostics()["warnings"])
      .toEqual([expect.stringMatching(/applied as \S+\/v1, .* refuse a snapshot .* in v2/)]);
    const next = await store.apply("json", json(custom("Site", undefined, "v2")));
    expect(next.operation).toBe("replaced");
    expect(await textOf(store, ref, "json")).toContain("/v2");
    expect(store.diagnostics()["warnings"]).toBeUndefined();
    await store.delete(definition.ref);
    await expect.poll(() => store.resourceCount()).toBe(0);
    await define("v1");
    expect(await store.apply("json", json(custom("Site")))).toMatchObject({ operation: "created" });
  });

  test("one restore writes a namespace, a definition and an object that needs both", async () => {
    const store = await open(plane, { store: "restored", kinds: "all" });
    const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: "shop" } };
    // In snapshot order the Apple comes first.
    const all = await snapshotOf(custom("Apple", "shop"), definitionOf("Apple"), namespace);
    await store.restore(all);
    expect(await store.snapshot()).toEqual(all);
    await store.restore(await snapshotOf(namespace));
    expect(store.resourceCount()).toBe(1);
  });

  test("a restore that lacks the definition of its kind writes nothing", async () => {
    const store = await open(plane, { store: "undefined", kinds: "all" });
    const snapshot = await snapshotOf(custom("Pear", "default"), {
      apiVersion: "v1",
      kind: "Namespace",
      metadata: { name: "pears" },
    });
    expect((await failureOf(store.restore(snapshot))).outcome).toBe("none");
    expect(store.resourceCount()).toBe(0);
  });

  test("a restore with a kind that no definition can add writes nothing", async () => {
    const store = await open(plane, { store: "mistyped", kinds: "all" });
    const metadata = { name: "one", namespace: "default" };
    const bodies = ["ConfigMap", "Secrte"].map((kind) => ({ apiVersion: "v1", kind, metadata }));
    expect((await failureOf(store.restore(await snapshotOf(...bodies)))).reason).toContain(
      "Secrte",
    );
    expect(store.resourceCount()).toBe(0);
  });
});
