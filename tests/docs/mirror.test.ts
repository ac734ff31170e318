/** The manual's loop for a controller, run as it is printed. */

import { readFileSync } from "node:fs";
import { stripTypeScriptTypes } from "node:module";
import { createInMemoryBackend, referenceKey, type Resource } from "@engenho/sdk";
import { assert, expect, test } from "vitest";
import { codeBlocks } from "../../tools/workspace/code-blocks.ts";

const page = readFileSync(new URL("../../docs/using-a-store.md", import.meta.url), "utf8");
const block = codeBlocks(page).find(({ code }) => code.includes("function mirror("));
assert(block);
const sdk = new URL("../../packages/sdk/src/index.ts", import.meta.url).href;
const source = stripTypeScriptTypes(block.code).replace("@engenho/sdk", sdk);
const { mirror } = await import(`data:text/javascript,${encodeURIComponent(source)}`);

test("the loop keeps its copy through a restore, and reports what the restore removed", async () => {
  await using store = await createInMemoryBackend();
  const apply = async (name: string): Promise<string> => {
    const pod = JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name } });
    return referenceKey((await store.apply("json", new TextEncoder().encode(pod))).ref);
  };
  const kept = [await apply("a"), await apply("b")];
  const snapshot = await store.snapshot();
  const removed = await apply("c");
  const pods = new Map<string, Resource>();
  const calls: { key: string; size: number }[] = [];
  const stop = new AbortController();
  const changed = (key: string): void => void calls.push({ key, size: pods.size });
  const running = mirror(store, pods, stop.signal, changed);
  await expect.poll(() => calls).toHaveLength(3);

  await store.restore(snapshot);
  await expect
    .poll(() => calls.slice(3))
    .toEqual([...kept.map((key) => ({ key, size: 3 })), { key: removed, size: 2 }]);
  expect([...pods.keys()]).toEqual(kept);
  stop.abort();
  await running;
});
