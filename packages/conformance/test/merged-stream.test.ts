/** A change stream that merges writes, and so passes their positions. */

import { setImmediate as nextTurn } from "node:timers/promises";
import {
  createBackend,
  type Driver,
  type FeedEvent,
  referenceKey,
  type StoreChange,
} from "@engenho/sdk";
import { expect, test } from "vitest";
import { fail } from "../src/checks/assertions.ts";
import { applyNamed } from "../src/checks/fixtures/apply-manifests.ts";
import { runSuite, type Subject } from "../src/index.ts";
import { requirement } from "./support/fake-backend.ts";

function mergingDriver(isDropped: (change: StoreChange) => boolean): Driver {
  const latest = new Map<string, StoreChange>();
  let position = 0n;
  const write = async (key: string, change: StoreChange): Promise<{ position: bigint }> => {
    if (!isDropped(change)) latest.set(key, change);
    return { position: ++position };
  };
  async function* follow(from: bigint, signal: AbortSignal): AsyncGenerator<FeedEvent> {
    for (let reached = from; !signal.aborted; await nextTurn()) {
      if (reached === position) continue;
      const changes = [...latest.values()];
      latest.clear();
      // Other stores of the system use up positions too.
      reached = ++position;
      yield { type: "changes", position, changes };
    }
  }
  return {
    load: async () => ({ position, entries: [], consistent: true }),
    put: (entry) => write(referenceKey(entry.ref), { type: "put", entry }),
    remove: (ref) => write(referenceKey(ref), { type: "remove", ref }),
    changes: async (from, signal) => follow(from, signal),
    close: async () => {},
  };
}

const unrelated = requirement("T-1", async ({ backend }) => {
  const [{ ref }] = await Promise.all([applyNamed(backend, "a"), applyNamed(backend, "b")]);
  await backend.delete(ref);
  fail("an unrelated failure");
});

test.each([
  ["nothing", undefined, /^an unrelated failure/],
  ["remove", "EXT-005", /^changes\(from: 0\) never yielded position \d, which remove returned/],
])("a merging stream that drops %s violates %s", async (dropped, violates, message) => {
  const open: Subject["open"] = () =>
    createBackend(
      mergingDriver(({ type }) => type === dropped),
      { name: "merging" },
    );
  const { exitStatus, subjects } = await runSuite([{ name: "merging", open }], [unrelated]);
  const result = subjects[0]?.requirements[0];
  expect(result?.message).toMatch(message);
  expect([exitStatus, result?.violates]).toEqual([1, violates]);
});
