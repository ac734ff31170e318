/** Restores into a system that creates and deletes resources by itself. */

import {
  BackendError,
  type Driver,
  encodeEnvelope,
  encodeSnapshot,
  type StoredEntry,
} from "@engenho/sdk";
import { expect, test } from "vitest";
import { MapDriver } from "./map-driver.ts";
import { failure, open, ref } from "./support.ts";

function snapshotOf(...names: readonly string[]): Uint8Array {
  const payload = new TextEncoder().encode("1");
  return encodeSnapshot(
    names.map((name) => ({
      ref: ref(name),
      envelope: encodeEnvelope({ ref: ref(name), payload }),
    })),
  );
}

function stepsOf({ steps }: MapDriver): string[] {
  return steps.splice(0).map((step) => `${step.verb} ${step.ref.name}`);
}

function refusing(driver: MapDriver, isRefused: (name: string) => boolean): void {
  driver.before = (step) => {
    if (isRefused(step.ref.name)) throw new BackendError("conflict", "it is refused");
  };
}

const ranks: Pick<Driver, "restoreOrder" | "earlyRestoreOrder"> = {
  restoreOrder: ({ name }) => (name === "dependent" ? 2 : 1),
  earlyRestoreOrder: ({ name }) => (name === "dependent" ? 0 : undefined),
};

test("an early put is the only one if the resource then reads as written", async () => {
  const driver = Object.assign(new MapDriver(), ranks);
  await using backend = await open(driver);
  await backend.restore(snapshotOf("dependent", "owner"));
  expect(stepsOf(driver)).toEqual(["put dependent", "put owner"]);
  await backend.restore(snapshotOf());
  expect(stepsOf(driver)).toEqual(["remove dependent", "remove owner"]);
});

test("only a refusal of the last put counts", async () => {
  const driver = Object.assign(new MapDriver(), ranks);
  await using backend = await open(driver);
  refusing(driver, (name) => name === "dependent" && driver.stored.size === 0);
  await backend.restore(snapshotOf("dependent", "owner"));
  expect(stepsOf(driver)).toEqual(["put dependent", "put owner", "put dependent"]);

  await backend.delete(ref("dependent"));
  refusing(driver, (name) => name === "dependent");
  const { reason } = await failure(backend.restore(snapshotOf("dependent", "owner")));
  expect(reason.match(/it is refused/g)).toHaveLength(1);
});

test("an early rank that is not a number is reported", async () => {
  const hooks = { ...ranks, earlyRestoreOrder: () => Number.NaN };
  await using backend = await open(Object.assign(new MapDriver(), hooks));
  expect(await failure(backend.restore(snapshotOf("a")))).toMatchObject({
    code: "internal",
    outcome: "none",
    reason: expect.stringContaining("driver.earlyRestoreOrder"),
  });
});

/** A store that holds `a`, `b` and `old`, and whose system is about to delete `a`. */
async function withExpiring() {
  const expiring = new Set(["a"]);
  const checked: string[] = [];
  const driver = Object.assign(new MapDriver(), {
    isExpiring: async ({ name }: StoredEntry["ref"]) => expiring.has(name),
    check: (entry: StoredEntry) => void checked.push(entry.ref.name),
  });
  const backend = await open(driver);
  await backend.restore(snapshotOf("a", "b", "old"));
  stepsOf(driver);
  checked.length = 0;
  return { driver, backend, expiring, checked };
}

test("an unchanged resource is checked and put if it is expiring", async () => {
  const { driver, backend, expiring, checked } = await withExpiring();
  driver.after = (step) => void expiring.delete(step.ref.name);
  await backend.restore(snapshotOf("a", "b", "new", "old"));
  expect(stepsOf(driver).toSorted()).toEqual(["put a", "put new"]);
  expect(checked).toEqual(["new", "a"]);
});

test.for(["refused", "accepted"])(
  "a resource that still expires after its put is %s is named, after all other work",
  async (answer) => {
    const { driver, backend } = await withExpiring();
    refusing(driver, (name) => answer === "refused" && name === "a");
    const snapshot = snapshotOf("a", "b", "new");
    expect(await backend.validateRestore?.(snapshot)).toEqual([
      expect.stringMatching(/a: it is being deleted/),
    ]);
    expect(stepsOf(driver)).toEqual([]);
    expect(await failure(backend.restore(snapshot))).toMatchObject({
      code: "conflict",
      outcome: "pending",
      retryable: true,
      reason: expect.stringMatching(/gone: \S+ \S*a: it is being deleted$/),
    });
    expect(await backend.snapshot()).toEqual(snapshot);
  },
);

test("a resource that begins to expire after its turn is named, unless it is new", async () => {
  const { driver, backend, expiring } = await withExpiring();
  expiring.clear();
  driver.after = ({ verb }) => {
    if (verb === "remove") expiring.add("b").add("new");
  };
  const { reason } = await failure(backend.restore(snapshotOf("a", "b", "new")));
  expect(reason).toMatch(/gone: \S+ \S*b: it is being deleted$/);
});

test("a restore does not report the warnings of a put that is stored as written", async () => {
  const driver = new MapDriver();
  const put: Driver["put"] = async (entry) => {
    await driver.put(entry);
    return { warnings: ["for an apply"] };
  };
  await using backend = await open(Object.assign(new MapDriver(), { put }));
  const warnings: string[] = [];
  await backend.restore(snapshotOf("a"), { onWarning: (line) => void warnings.push(line) });
  expect([stepsOf(driver), warnings]).toEqual([["put a"], []]);
});
