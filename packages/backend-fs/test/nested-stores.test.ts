/** A store never reads, moves or deletes the files of a store inside it. */

import { cpSync, existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { encodeSnapshot } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { openFsReadOnly } from "../src/index.ts";
import { failureOf, makeDirectory, open, podManifest, podRef } from "./support.ts";

const filesIn = (root: string) => readdirSync(root, { recursive: true, encoding: "utf8" }).sort();

/** Returns the store's snapshot. */
async function fill(root: string, ...names: readonly string[]): Promise<Uint8Array> {
  await using store = await open(root);
  for (const name of names) await store.apply("yaml", podManifest(name));
  return await store.snapshot();
}

describe.for([{}, { journal: true }, { externalWrites: true }])("with %j", (options) => {
  test.for(["backup", "parts/deep/secrets", "Pod/other"])("%s is left alone", async (path) => {
    const root = makeDirectory();
    await fill(root, "both");
    await fill(join(root, path), "both", "moved", "kept");
    const before = filesIn(join(root, path));

    const outer = await open(root, options);
    expect(outer.diagnostics()).toMatchObject({
      counts: { resources: 1, damaged: 0 },
      skipped: { items: [{ path, reason: "another store" }] },
      warnings: [expect.stringContaining("another store")],
    });
    await outer.apply("yaml", podManifest("moved", "outer"));
    await outer.delete(podRef("both"));
    await outer.restore(encodeSnapshot([]));
    await outer.close();
    expect(filesIn(join(root, path))).toEqual(before);
  });

  test.for(["Pod", "Pod/default"])("a write into a new store at %s is refused", async (path) => {
    const root = makeDirectory();
    const outer = await open(root, options);
    const snapshot = await fill(join(root, path), "inner");
    const before = filesIn(join(root, path));
    const refusal = { code: "conflict", outcome: "none" };
    expect(await failureOf(outer.apply("yaml", podManifest("a")))).toMatchObject(refusal);
    expect(await failureOf(outer.restore(snapshot))).toMatchObject(refusal);
    await outer.close();
    expect(filesIn(join(root, path))).toEqual(before);
    await using reader = await openFsReadOnly({ root });
    expect(reader.resourceCount()).toBe(0);
  });
});

describe("a store that is copied in, with its _meta.json last", () => {
  async function copyIn(options: { readonly externalWrites?: boolean }) {
    const root = makeDirectory();
    const source = makeDirectory();
    const inner = join(root, "copy");
    await fill(source, "a", "b", "c");
    cpSync(join(source, "Pod"), join(inner, "Pod"), { recursive: true });
    const outer = await open(root, options);
    expect(outer.resourceCount()).toBe(3);
    cpSync(join(source, "_meta.json"), join(inner, "_meta.json"));
    return { outer, inner };
  }

  test("keeps the files that the outer store had already read", async () => {
    const { outer, inner } = await copyIn({});
    const before = filesIn(inner);
    await outer.apply("yaml", podManifest("a", "outer"));
    await outer.delete(podRef("b"));
    await outer.restore(encodeSnapshot([]));
    expect(filesIn(inner)).toEqual(before);
  });

  test("leaves a store that follows external writes", async () => {
    const { outer } = await copyIn({ externalWrites: true });
    await expect.poll(() => outer.resourceCount(), { timeout: 20_000 }).toBe(0);
  });
});

test.for(["Pod", "Pod/default", "_tmp/inner", "_journal"])(
  "no store is created at %s, which another store uses",
  async (path) => {
    const root = makeDirectory();
    await fill(root, "a");
    expect(await failureOf(open(join(root, path)))).toMatchObject({ code: "conflict" });
    expect(existsSync(join(root, path, "_meta.json"))).toBe(false);
    expect((await open(root)).resourceCount()).toBe(1);
  },
);

test.for(["Pod", "Pod/default"])(
  "a stray _meta.json in %s hides nothing silently",
  async (path) => {
    const root = makeDirectory();
    await fill(root, "a");
    cpSync(join(root, "_meta.json"), join(root, path, "_meta.json"));
    expect(await failureOf(open(root))).toMatchObject({
      code: "conflict",
      reason: expect.stringContaining(join(path, "_meta.json")),
    });
  },
);
