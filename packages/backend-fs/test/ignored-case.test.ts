/** Stores on a real NTFS that ignores case, and refuses the names that Windows refuses. */

import {
  cpSync,
  existsSync,
  mkdirSync,
  renameSync,
  rmdirSync,
  statSync,
  truncateSync,
} from "node:fs";
import { join } from "node:path";
import type { ResourceRef, StoreBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { openFsReadOnly } from "../src/index.ts";
import { plugin } from "../src/plugin.ts";
import { mountFilesystem } from "./mounted-filesystem.ts";
import { failureOf, makeDirectory, open, podRef, stateOf } from "./support.ts";

const alike: readonly ResourceRef[] = [
  { kind: "Widget", namespace: "shop", name: "web" },
  { kind: "Widget", namespace: "shop", name: "Web" },
  { kind: "Widget", namespace: "Shop", name: "web" },
  { kind: "WIDGET", namespace: "shop", name: "web" },
  { kind: "widget", namespace: "shop", name: "web" },
  { kind: "Aux", namespace: "con", name: "system:node" },
  { kind: "Aux", namespace: "con", name: "nul.txt" },
];

function widget(kind: string, name: string): ResourceRef {
  return { kind, namespace: "shop", name };
}

function apply(
  store: StoreBackend,
  { kind, ...metadata }: ResourceRef,
  value = 0,
): Promise<unknown> {
  const manifest = JSON.stringify({ apiVersion: "v1", kind, metadata, value });
  return store.apply("json", new TextEncoder().encode(manifest));
}

/** Closes the store, and expects a new handle to find the same content. */
async function reopened(store: StoreBackend, root: string, options = {}): Promise<StoreBackend> {
  const state = await stateOf(store);
  await store.close();
  const next = await open(root, options);
  expect(await stateOf(next)).toBe(state);
  return next;
}

test("the test disk does not soon reuse the inode of a removed directory", async ({ skip }) => {
  const path = join(await mountFilesystem("ntfs", skip), "directory");
  const inodes = new Set<number>();
  for (let count = 0; count < 1_000; count++) {
    mkdirSync(path);
    inodes.add(statSync(path).ino);
    rmdirSync(path);
  }
  expect(inodes.size).toBe(1_000);
});

test.for([{}, { journal: true }, { externalWrites: true }])(
  "references that differ only in case are different resources, with %j",
  async (options, { skip }) => {
    const root = await mountFilesystem("ntfs", skip);
    let store = await open(root, options);
    await Promise.all(alike.map((ref) => apply(store, ref)));
    const snapshot = await store.snapshot();
    for (const [index, ref] of alike.entries()) {
      store = await reopened(store, root, options);
      expect(store.diagnostics().counts.resources).toBe(alike.length - index);
      await store.delete(ref);
    }
    await store.restore(snapshot);
    store = await reopened(store, root);
    expect(await store.snapshot()).toEqual(snapshot);
    expect(existsSync(join(root, "Widget/shop/web.envelope"))).toBe(true);
    await store.close();
  },
);

test("a store that was copied from another disk opens, and no write loses a resource", async ({
  skip,
}) => {
  const source = makeDirectory();
  const original = await open(source);
  const copied = [podRef("Web"), { ...podRef("db"), namespace: "Default" }];
  for (const ref of copied) await apply(original, ref);
  const before = await original.snapshot();
  await original.close();
  const root = await mountFilesystem("ntfs", skip);
  cpSync(source, root, { recursive: true });

  let store = await open(root);
  expect(await store.snapshot()).toEqual(before);
  for (const name of ["web", "db"]) await apply(store, podRef(name));
  store = await reopened(store, root);
  for (const ref of [...copied, podRef("web")]) await apply(store, ref, 1);
  store = await reopened(store, root);
  expect(store.diagnostics().counts).toMatchObject({ resources: 4, damaged: 0 });
  await store.restore(before);
  store = await reopened(store, root);
  expect(await store.snapshot()).toEqual(before);
  await store.close();
});

test("a store that was copied to a disk that respects case opens whole", async ({ skip }) => {
  const root = await mountFilesystem("ntfs", skip);
  const store = await open(root);
  for (const ref of alike) await apply(store, ref);
  const state = await stateOf(store);
  await store.close();
  const target = makeDirectory();
  cpSync(root, target, { recursive: true });
  expect(await stateOf(await open(target))).toBe(state);
});

test("a corrupt file is reported for its resource, and an apply repairs it", async ({ skip }) => {
  const root = await mountFilesystem("ntfs", skip);
  let store = await open(root);
  for (const name of ["Web", "web"]) await apply(store, podRef(name));
  await store.close();
  truncateSync(join(root, "Pod/default/%57eb.envelope"), 3);
  await using reader = await openFsReadOnly({ root });
  store = await open(root);
  for (const handle of [reader, store]) {
    expect((await failureOf(handle.get(podRef("Web"), "json"))).code).toBe("corrupt");
    await handle.get(podRef("web"), "json");
  }
  await apply(store, podRef("Web"));
  store = await reopened(store, root);
  expect(store.diagnostics().counts).toMatchObject({ resources: 2, damaged: 0 });
  await store.close();
});

test("the suite's hook corrupts the resource that it is given, and no other", async ({ skip }) => {
  const disk = await mountFilesystem("ntfs", skip);
  for (const [index, victim] of alike.entries()) {
    const root = join(disk, String(index));
    const first = await open(root);
    for (const ref of alike) await apply(first, ref);
    await first.close();
    await plugin.testing?.truncate?.(root, victim);
    await using store = await open(root);
    expect((await failureOf(store.get(victim, "json"))).code).toBe("corrupt");
    for (const ref of alike.filter((other) => other !== victim)) await store.get(ref, "json");
  }
});

test("a kind does not take a directory whose only file is corrupt", async ({ skip }) => {
  const root = await mountFilesystem("ntfs", skip);
  const first = await open(root);
  await apply(first, widget("Widget", "web"));
  await apply(first, widget("WIDGET", "db"));
  await first.close();
  truncateSync(join(root, "Widget/shop/web.envelope"), 3);
  await using store = await open(root);
  expect((await failureOf(store.get(widget("Widget", "web"), "json"))).code).toBe("corrupt");
  await apply(store, widget("Widget", "web"));
  expect(store.diagnostics().counts).toMatchObject({ resources: 2, damaged: 0 });
});

test("an apply repairs the only file of a hashed directory", async ({ skip }) => {
  const root = await mountFilesystem("ntfs", skip);
  const refs = [widget("Widget", "web"), widget("WIDGET", "db")];
  let store = await open(root);
  for (const ref of refs) await apply(store, ref);
  await store.close();
  for (const ref of refs) await plugin.testing?.truncate?.(root, ref);
  store = await open(root);
  for (const ref of refs.toReversed()) {
    expect((await failureOf(store.get(ref, "json"))).code).toBe("corrupt");
    await apply(store, ref);
  }
  store = await reopened(store, root);
  expect(store.diagnostics().counts).toMatchObject({ resources: 2, damaged: 0 });
  await store.close();
});

test("an apply repairs a kind that 0.10.0 wrote into both its directories", async ({ skip }) => {
  const disk = await mountFilesystem("ntfs", skip);
  const [root, other] = [join(disk, "store"), join(disk, "other")];
  let store = await open(root);
  await apply(store, widget("Widget", "gone"));
  await apply(store, widget("WIDGET", "hashed"));
  await store.delete(widget("Widget", "gone"));
  await store.close();
  store = await open(other);
  for (const name of ["web", "db"]) await apply(store, widget("WIDGET", name));
  await store.close();
  cpSync(join(other, "WIDGET"), join(root, "WIDGET"), { recursive: true });
  truncateSync(join(root, "WIDGET/shop/web.envelope"), 3);

  store = await open(root);
  expect((await failureOf(store.get(widget("Widget", "web"), "json"))).code).toBe("not_found");
  await apply(store, widget("WIDGET", "web"));
  store = await reopened(store, root);
  expect(store.diagnostics().counts).toMatchObject({ resources: 3, damaged: 0 });
  await store.close();
});

test("a file that another program moves in is one resource, however it is spelled", async ({
  skip,
}) => {
  const root = await mountFilesystem("ntfs", skip);
  const first = await open(root);
  for (const name of ["web", "db"]) await apply(first, podRef(name));
  await first.close();
  renameSync(join(root, "Pod/default/db.envelope"), join(root, "aside"));
  await using store = await open(root, { externalWrites: { rescanMs: 20 } });
  renameSync(join(root, "aside"), join(root, "POD/Default/DB.envelope"));
  await apply(store, { ...podRef("a/b"), kind: "Secret" });
  await expect.poll(() => store.diagnostics().counts.resources).toBe(3);
  await store.delete(podRef("db"));
  expect(existsSync(join(root, "Pod/default/db.envelope"))).toBe(false);
  expect(store.diagnostics().counts).toMatchObject({ resources: 2, damaged: 0 });
});
