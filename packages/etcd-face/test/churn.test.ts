/** Kinds, namespaces and watches that come and go leave nothing in the heap or on the disk. */

import { readdirSync, statSync } from "node:fs";
import { constants } from "node:http2";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { createFsBackend } from "@engenho/backend-fs";
import { expect, test } from "vitest";
import { compactMethod, rangeMethod } from "../src/protocol/messages.ts";
import type { Client } from "./client.ts";
import { closedAfterTest, definitionsKey, json, serve, temporaryDirectory } from "./support.ts";

/** Only the soak is long enough to fill the SDK's bounded history, and so to judge the heap. */
const isSoak = process.env["SOAK"] === "true";
/** The journal falls behind during a burst, so longer ones would take minutes to write. */
const [roundsPerBurst, bursts] = isSoak ? [60, 5] : [1, 3];
const tenantsAtOnce = 32;

async function comeAndGo(client: Client, tenant: string): Promise<void> {
  const group = `${tenant}.example.com`;
  const folder = `/registry/${group}/widgets`;
  const range = { key: `${folder}/`, rangeEnd: `${folder}0` };
  const watch = client.watch();
  watch.send({ create: range });
  await watch.next();
  const definition = json({ spec: { group, names: { kind: "Widget", plural: "widgets" } } });
  const keys = [
    `${definitionsKey}/widgets.${group}`,
    `${folder}/${tenant}/a`,
    `/registry/secrets/${tenant}/a`,
  ];
  for (const key of keys) await client.put(key, definition);
  await client.call(rangeMethod, range);
  for (const key of keys.toReversed()) await client.delete(key);
  watch.stream.close(constants.NGHTTP2_CANCEL);
}

function heapBytes(): number {
  setFlagsFromString("--expose-gc");
  (runInNewContext("gc") as () => void)();
  return process.memoryUsage().heapUsed;
}

function diskBytes(root: string): number {
  const paths = readdirSync(root, { recursive: true, encoding: "utf8" });
  return paths.reduce((sum, path) => sum + Math.max(4_096, statSync(join(root, path)).size), 0);
}

test("churn leaves nothing behind", { timeout: 1_800_000 }, async () => {
  const root = await temporaryDirectory();
  const store = closedAfterTest(await createFsBackend({ root, journal: true }));
  const { client } = await serve(store);
  let tenants = 0;
  const burst = async (): Promise<void> => {
    for (let round = 0; round < roundsPerBurst; round++) {
      await Promise.all(
        Array.from({ length: tenantsAtOnce }, () => comeAndGo(client, `t${tenants++}`)),
      );
      await client.call(compactMethod, { revision: await client.revision() });
    }
    // Polling the disk would leave the journal no time to catch up.
    await expect
      .poll(() => store.diagnostics(), { timeout: 120_000 })
      .toHaveProperty("journal.pending", 0);
    await expect.poll(() => diskBytes(root)).toBeLessThan(64 * 1024);
  };
  await burst();
  const warm = heapBytes();
  for (let count = 0; count < bursts; count++) await burst();
  expect(heapBytes() - warm).toBeLessThan((isSoak ? 2 : 16) * 2 ** 20);
});
