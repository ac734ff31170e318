/** Corruption reported by a change stream. */

import { createBackend, type FeedEvent, type Revision, type StoreChange } from "@engenho/sdk";
import { expect, test } from "vitest";
import { body, failure, open, ref } from "../support.ts";
import { SharedSystem, SystemDriver } from "./shared-system.ts";
import { silence, until, yielding } from "./support.ts";

test("corruption with an unknown reference lasts until its location is reported as mended", async () => {
  const driver = new SystemDriver(new SharedSystem(), { hasSync: false });
  let isMended = (): void => {};
  const mended = new Promise<void>((resolve) => (isMended = resolve));
  const damaged = { where: "garbage.tmp", reason: "not CBOR", known: {} };
  driver.changes = async (_, signal) =>
    (async function* (): AsyncGenerator<FeedEvent> {
      yield { type: "changes", position: 1n, changes: [{ type: "damage", damaged }] };
      await mended;
      const change = { type: "mended", where: "garbage.tmp" } as const;
      yield { type: "changes", position: 2n, changes: [change] };
      yield* silence(signal);
    })();
  await using backend = await open(driver);
  await until(() => backend.diagnostics().counts.damaged === 1);
  expect(await failure(backend.list("Job", undefined, "native"))).toMatchObject({
    code: "corrupt",
    reason: expect.stringContaining("garbage.tmp"),
  });
  isMended();
  await until(() => backend.diagnostics().counts.damaged === 0);
  expect((await backend.list("Job", undefined, "native")).items).toEqual([]);
});

test("a watch that resets onto a corrupt entry fails as a new watch would", async () => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(driver);
  await backend.apply("native", body("a", "old"));
  const watch = await backend.watch("Job", undefined, "native", { bufferLimit: 1 });
  const events = watch[Symbol.asyncIterator]();
  for (const _ of "ab") await events.next();
  driver.system.put(ref("a"), Uint8Array.of(1, 2, 3));
  for (const payload of ["1", "2"]) driver.system.put(ref("b"), body("b", payload));
  await until(() => backend.resourceCount() === 2);
  expect(await failure(events.next())).toMatchObject({ code: "corrupt", verb: "watch" });
  expect(await events.next()).toEqual({ done: true, value: undefined });
  expect(backend.subscriberCount()).toBe(0);
  expect(await failure(backend.watch("Job", undefined, "native"))).toMatchObject({
    code: "corrupt",
  });
});

const damage: StoreChange = {
  type: "damage",
  damaged: { where: "a.cbor", reason: "not CBOR", known: { ...ref("a"), namespace: "default" } },
};

function put(envelope: Uint8Array): StoreChange {
  return { type: "put", entry: { ref: ref("a"), envelope, revision: "1" as Revision } };
}

test.for<[string, StoreChange[], number]>([
  ["damage", [damage], 1],
  ["the same damage twice", [damage, damage], 1],
  ["an unreadable entry", [put(Uint8Array.of(1, 2, 3))], 1],
  ["damage that is then mended", [damage, { type: "mended", where: "a.cbor" }], 0],
  ["damage that is then replaced", [damage, put(body("a"))], 0],
  ["damage that is then removed", [damage, { type: "remove", ref: ref("a") }], 0],
])("a load accounts for %s in the stream that overlaps it", async ([, changes, damaged]) => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(
    Object.assign(driver, {
      load: async () => ({ position: 0n, entries: [] }),
      sync: async () => 1n,
      changes: async (_: bigint, signal: AbortSignal) =>
        yielding([{ type: "changes", position: 1n, changes }], signal),
    }),
  );
  expect(backend.diagnostics().counts.damaged).toBe(damaged);
});

test("a list at an earlier position does not leave out an unreadable entry", async () => {
  const entry = { ref: ref("a"), envelope: Uint8Array.of(1, 2, 3), revision: "1" as Revision };
  await using backend = await createBackend(new SystemDriver(new SharedSystem()), {
    name: "test",
    positions: { of: BigInt, loadAt: async () => [entry] },
  });
  await backend.apply("native", body("a"));
  const listing = backend.list("Job", undefined, "native", { atPosition: "1" });
  expect((await failure(listing)).code).toBe("corrupt");
});
