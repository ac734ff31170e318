/**
 * A user's program that exercises the file operations which differ between platforms. It runs in an
 * empty directory, and prints the durability of a directory store.
 */

import assert from "node:assert/strict";
import { open, readFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { createFsBackend, openFsReadOnly } from "@engenho/backend-fs";
import { removeFile, replaceFile } from "@engenho/sdk/files";
import { loadSnapshot, saveSnapshot } from "@engenho/sdk/sealed";

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);

function manifest(name: string, value: string): Uint8Array {
  return bytesOf(JSON.stringify({ apiVersion: "v1", kind: "Node", metadata: { name }, value }));
}

/** Windows cannot replace a file until its reader has closed it. */
async function whileOpen(path: string, change: () => Promise<unknown>): Promise<void> {
  const reader = await open(path, "r");
  await Promise.all([change(), sleep(100).then(() => reader.close())]);
}

await replaceFile("records/one", bytesOf("old"));
await whileOpen("records/one", () => replaceFile("records/one", bytesOf("new")));
assert.equal(await readFile("records/one", "utf8"), "new");
assert.equal(await removeFile("records/one"), true);

const names = ["Web", "aux", "system:node", "web"];
const store = await createFsBackend({ root: "library" });
for (const name of names) await store.apply("json", manifest(name, "old"));
await whileOpen("library/Node/_cluster/web.envelope", () =>
  store.apply("json", manifest("web", "new")),
);
await assert.rejects(createFsBackend({ root: "library" }), { code: "locked" });
const reader = await openFsReadOnly({ root: "library" });
assert.equal(reader.diagnostics().counts.resources, names.length);
await reader.close();

const before = await store.list("Node", undefined, "json");
await saveSnapshot(store, "sealed/store.snapshot");
await store.close();

const reopened = await createFsBackend({ root: "library" });
assert.deepEqual((await reopened.list("Node", undefined, "json")).items, before.items);
await reopened.delete({ kind: "Node", name: "Web" });
await loadSnapshot(reopened, "sealed/store.snapshot");
assert.equal(reopened.diagnostics().counts.resources, names.length);
await reopened.close();

console.log(`durability ${reopened.capabilities.durability}`);
