/**
 * Injects an error and a crash at every step of every write. No acknowledged write is lost or half
 * applied.
 */

import { cpSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { constants } from "node:os";
import { join } from "node:path";
import { getSystemErrorName } from "node:util";
import { BackendError, encodeEnvelope, type StoreBackend } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { type FileOperations, fileOperations } from "../src/file-operations.ts";
import { type Fault, ObservedOperations, type Step } from "./observed-operations.ts";
import {
  failureOf,
  makeDirectory,
  open,
  openOver,
  podManifest,
  podRef,
  stateOf,
} from "./support.ts";

interface Scenario {
  /** Creates the files that exist before the store is opened. */
  readonly prepare?: (root: string) => void;
  /** Writes that are acknowledged before the fault. */
  readonly before: (backend: StoreBackend) => Promise<unknown>;
  readonly write: (backend: StoreBackend, snapshot: Uint8Array) => Promise<unknown>;
}

const slow = { timeout: 240_000 };
const strayRef = podRef("a/b");
const both = async (backend: StoreBackend): Promise<void> => {
  await backend.apply("yaml", podManifest("there", "1"));
  await backend.apply("yaml", podManifest("other", "1"));
};

const scenarios: Readonly<Record<string, Scenario>> = {
  "apply into a new directory": {
    before: () => Promise.resolve(),
    write: (backend) => backend.apply("yaml", podManifest("there", "2")),
  },
  "apply of a new resource": {
    before: both,
    write: (backend) => backend.apply("yaml", podManifest("new")),
  },
  "apply over a resource": {
    before: both,
    write: (backend) => backend.apply("yaml", podManifest("there", "2")),
  },
  "apply over a file in another implementation's place": {
    prepare: (root) => {
      mkdirSync(join(root, "Pod/default/a"), { recursive: true });
      const envelope = encodeEnvelope({
        ref: strayRef,
        format: "yaml",
        payload: podManifest("a/b", "1"),
      });
      writeFileSync(join(root, "Pod/default/a/b.envelope"), envelope);
    },
    before: both,
    write: (backend) => backend.apply("yaml", podManifest("a/b", "2")),
  },
  delete: { before: both, write: (backend) => backend.delete(podRef("there")) },
  restore: { before: both, write: (backend, snapshot) => backend.restore(snapshot) },
};

/** The snapshot of the restore scenario: one resource replaced, one added and one removed. */
async function snapshotToRestore(): Promise<Uint8Array> {
  const source = await open(join(makeDirectory(), "source"));
  await source.apply("yaml", podManifest("there", "2"));
  await source.apply("yaml", podManifest("restored", "2"));
  const snapshot = await source.snapshot();
  await source.close();
  return snapshot;
}

/** Runs a scenario on a new store, up to the write under test. */
async function start({ prepare, before }: Scenario) {
  const root = makeDirectory();
  prepare?.(root);
  const observed = new ObservedOperations();
  const backend = await openOver(root, observed.operations);
  await before(backend);
  return { root, observed, backend, before: await stateOf(backend) };
}

/** A store after a write with an injected fault. */
interface Attempt {
  readonly root: string;
  readonly backend: StoreBackend;
  /** The states before the write and after it. */
  readonly states: readonly [old: string, new: string];
  /** The write's error, or undefined if it was acknowledged. */
  readonly failure: unknown;
}

/** Runs the scenario's write once for each of its steps, with a fault at that step. */
async function* attempts(
  scenario: Scenario,
  faultAt: (at: number) => Fault,
): AsyncGenerator<Attempt & { readonly step: Step; readonly again: () => Promise<unknown> }> {
  const snapshot = await snapshotToRestore();
  const clean = await start(scenario);
  clean.observed.arm();
  await scenario.write(clean.backend, snapshot);
  const count = clean.observed.steps.length;
  const after = await stateOf(clean.backend);
  await clean.backend.close();
  for (let at = 0; at < count; at++) {
    const { root, observed, backend, before } = await start(scenario);
    observed.arm(faultAt(at));
    const again = (): Promise<unknown> => scenario.write(backend, snapshot);
    const failure = await again().then(
      () => undefined,
      (error: unknown) => error,
    );
    // Do not use the clean run's steps: a restore's concurrent operations run in any order.
    const step = observed.steps[at];
    if (step === undefined) throw new Error(`step ${at} of ${count} was never reached`);
    yield { root, backend, states: [before, after], failure, step, again };
  }
}

/**
 * An acknowledged write must be present. An unacknowledged one is either fully present or absent.
 */
function expectOldOrNew(found: string, { failure, states }: Attempt, about: string): void {
  expect(failure === undefined ? states.slice(1) : states, about).toContain(found);
}

const codes = { ENOSPC: "no_space", EACCES: "permission_denied", EIO: "unavailable" } as const;

/** Checks that a failed store serves nothing, and that outcome `none` is accurate. */
async function expectTruth(
  attempt: Attempt,
  code: string,
  isSync: boolean,
  about: string,
): Promise<void> {
  const { backend, states } = attempt;
  const { outcome, code: found } = await failureOf(Promise.reject(attempt.failure));
  const state = await stateOf(backend).catch((error: BackendError) => error.code);
  const hasFailed = backend.diagnostics().state === "failed";
  const truth = hasFailed
    ? { code: "unavailable", outcome: "unknown", state: "unavailable" }
    : { code, outcome, state: outcome === "none" ? states[0] : state };
  expect({ code: found, outcome, state }, about).toEqual(truth);
  expect(hasFailed || !isSync, about).toBe(true);
}

/** Checks that a failed write leaves no temporary files and no restore state. */
function leftovers(root: string): string[] {
  const paths = readdirSync(root, { recursive: true, encoding: "utf8" });
  return paths.filter((path) => /^(_tmp\/|_restore)/.test(path));
}

/** The state that an open store would recover, read from a copy. */
async function stateOnDisk(root: string): Promise<string> {
  const copy = join(makeDirectory(), "copy");
  cpSync(root, copy, { recursive: true });
  const backend = await open(copy);
  const state = await stateOf(backend);
  await backend.close();
  return state;
}

/**
 * Every scenario gets EIO, after which the store must check what happened. The other errors share
 * one code path.
 */
function errorsOf(scenario: string): readonly (readonly [errno: string, code: string])[] {
  const meetsAll = process.env["SOAK"] === "true" || scenario === "apply over a resource";
  return Object.entries(codes).filter(([errno]) => meetsAll || errno === "EIO");
}

describe.each(Object.entries(scenarios))("%s", (name, scenario) => {
  test("a crash at any step leaves the old state or the new one", slow, async () => {
    for await (const attempt of attempts(scenario, (at) => ({ at, die: true }))) {
      const about = JSON.stringify(attempt.step);
      await attempt.backend.close();
      const reopened = await open(attempt.root);
      expectOldOrNew(await stateOf(reopened), attempt, about);
      const left = readdirSync(attempt.root).filter((each) => ["_restore", "_tmp"].includes(each));
      expect(left, about).toEqual([]);
      await reopened.close();
    }
  });

  test.each(errorsOf(name))(
    "%s at any step is reported with an accurate outcome",
    slow,
    async (errno, code) => {
      for await (const attempt of attempts(scenario, (at) => ({ at, errno }))) {
        const { backend, failure, root, step, again, states } = attempt;
        const about = JSON.stringify(step);
        if (failure !== undefined)
          await expectTruth(attempt, code, step.operation.startsWith("sync"), about);
        const canGoOn = BackendError.is(failure) && failure.outcome === "none";
        expect(canGoOn ? leftovers(root) : [], about).toEqual([]);
        expect(canGoOn ? await stateOnDisk(root) : states[0], about).toBe(states[0]);
        const later = canGoOn ? await again().then(() => stateOf(backend)) : states[1];
        expect(later, about).toBe(states[1]);
        await backend.close();
        const reopened = await open(root);
        expectOldOrNew(await stateOf(reopened), attempt, about);
        await reopened.close();
      }
    },
  );
});

test("after a failed fsync every verb is unavailable until the store is reopened", async () => {
  const root = makeDirectory();
  const observed = new ObservedOperations();
  const backend = await openOver(root, observed.operations);
  await backend.apply("yaml", podManifest("kept"));
  observed.arm({ at: "sync", errno: "EIO" });

  const failure = await failureOf(backend.apply("yaml", podManifest("lost")));
  expect(failure).toMatchObject({ code: "unavailable", outcome: "unknown" });
  const verbs = [
    backend.apply("yaml", podManifest("more")),
    backend.get(podRef("kept"), "yaml"),
    backend.list("Pod", undefined, "yaml"),
    backend.delete(podRef("kept")),
    backend.watch("Pod", undefined, "yaml"),
    backend.snapshot(),
    backend.restore(new Uint8Array([0x80])),
  ];
  for (const verb of verbs) expect((await failureOf(verb)).code).toBe("unavailable");
  expect(backend.diagnostics().state).toBe("failed");
  await backend.close();

  const reopened = await open(root);
  expect((await reopened.get(podRef("kept"), "yaml")).body).toEqual(podManifest("kept"));
});

const applyThere = (backend: StoreBackend): Promise<unknown> =>
  backend.apply("yaml", podManifest("there", "2"));
const deleteThere = (backend: StoreBackend): Promise<unknown> => backend.delete(podRef("there"));

test.each([
  ["rename", "EIO", applyThere],
  ["rename", "ETIMEDOUT", applyThere],
  ["rename", getSystemErrorName(-constants.errno.ESTALE), applyThere],
  ["unlink", "EIO", deleteThere],
  ["unlink", "ENOTCONN", deleteThere],
] as const)(
  "after a %s with an unknown outcome (%s) the store checks whether it happened",
  async (operation, errno, write) => {
    const root = makeDirectory();
    const observed = new ObservedOperations();
    const backend = await openOver(root, observed.operations);
    await both(backend);
    const watch = await backend.watch("Pod", undefined, "yaml");
    const events = watch[Symbol.asyncIterator]();
    for (const _ of ["other", "there", "bookmark"]) await events.next();

    observed.arm({ at: operation, errno, isDone: true });
    expect(await failureOf(write(backend))).toMatchObject({
      code: "unavailable",
      outcome: "unknown",
    });
    const { value } = await events.next();
    expect(value).toMatchObject({ type: operation === "rename" ? "modified" : "deleted" });
    const found = await stateOf(backend);
    await backend.close();
    expect(await stateOf(await open(root))).toBe(found);
  },
);

test("a write is not acknowledged if another write's fsync failed before its own", async () => {
  const root = makeDirectory();
  const failed = Promise.withResolvers<void>();
  let calls = 0;
  const operations: FileOperations = {
    ...fileOperations,
    async sync(file) {
      if (file.path !== join(root, "Pod/default") || calls++ === 0)
        return fileOperations.sync(file);
      if (calls > 2) return failed.promise; // a second fsync of the same pages reports no error
      throw Object.assign(new Error("injected"), { code: "EIO" });
    },
  };
  const backend = await openOver(root, operations);
  await backend.apply("yaml", podManifest("first"));
  const writes = ["a", "b"].map((name) => failureOf(backend.apply("yaml", podManifest(name))));
  await Promise.race(writes);
  failed.resolve();
  const failures = await Promise.all(writes);
  for (const failure of failures) expect(failure.code).toBe("unavailable");
  // The second fsync ran after the first one had ended.
  expect(failures.map(({ outcome }) => outcome)).toEqual(["unknown", "none"]);
});

test("when an fsync fails under concurrent writes, those with outcome none changed nothing", async () => {
  const root = makeDirectory();
  const observed = new ObservedOperations();
  const backend = await openOver(root, observed.operations);
  await backend.apply("yaml", podManifest("first"));
  observed.arm({ at: "sync", errno: "EIO" });
  const names = Array.from({ length: 200 }, (_, number) => `pod-${number}`);
  const failures = await Promise.all(
    names.map((name) => failureOf(backend.apply("yaml", podManifest(name)))),
  );
  await backend.close();
  expect(new Set(failures.map(({ code }) => code))).toEqual(new Set(["unavailable"]));
  expect(new Set(failures.map(({ outcome }) => outcome))).toEqual(new Set(["unknown", "none"]));
  const there = new Set(readdirSync(join(root, "Pod/default")));
  const untouched = names.filter((_, index) => failures[index]?.outcome === "none");
  expect(untouched.filter((name) => there.has(`${name}.envelope`))).toEqual([]);
});

test("a restore without space for its directories fails, and the store keeps working", async () => {
  const source = await open(join(makeDirectory(), "source"));
  await source.apply("yaml", podManifest("restored"));
  const snapshot = await source.snapshot();
  const observed = new ObservedOperations();
  const backend = await openOver(makeDirectory(), observed.operations);
  observed.arm({ at: "makeDirectory", errno: "ENOSPC" });
  expect(await failureOf(backend.restore(snapshot))).toMatchObject({
    code: "no_space",
    outcome: "none",
  });
  await backend.restore(snapshot);
  expect(backend.resourceCount()).toBe(1);
});

test("a file whose write had an unknown outcome is removed by a restore that lacks it", async () => {
  const root = makeDirectory();
  const observed = new ObservedOperations();
  const backend = await openOver(root, observed.operations);
  observed.arm({ at: "rename", errno: "EIO", isDone: true });
  expect((await failureOf(backend.apply("yaml", podManifest("landed")))).outcome).toBe("unknown");
  await backend.restore(new Uint8Array([0x80]));
  await backend.close();
  expect((await open(root)).resourceCount()).toBe(0);
});

test.each(["create", "write", "openDirectory"] as const)(
  "a restore that fails in %s before its commit changes nothing",
  async (operation) => {
    const observed = new ObservedOperations();
    const backend = await openOver(makeDirectory(), observed.operations);
    const { revision } = await backend.apply("yaml", podManifest("kept"));
    observed.arm({ at: operation, errno: "EMFILE" });
    const failure = await failureOf(backend.restore(new Uint8Array([0x80])));
    expect(failure).toMatchObject({ code: "unavailable", outcome: "none" });
    expect((await backend.get(podRef("kept"), "yaml")).revision).toBe(revision);
  },
);
