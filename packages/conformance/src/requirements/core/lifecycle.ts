/** CORE-001 to CORE-008: opening, isolation and closing. */

import { BackendError, encodeSnapshot, type StoreBackend } from "@engenho/sdk";
import { convertDiagnostics } from "@engenho/sdk/internal";
import {
  assert,
  assertEqual,
  assertRejects,
  assertResolves,
  rejection,
  warn,
} from "../../checks/assertions.ts";
import { applyNamed } from "../../checks/fixtures/apply-manifests.ts";
import { fixturesOf, type Manifest } from "../../checks/fixtures/fixtures.ts";
import { restores } from "../../checks/fixtures/snapshot-capabilities.ts";
import { snapshotEntry } from "../../checks/fixtures/snapshot-entry.ts";
import {
  optional,
  rewriteOne,
  scenario,
  verifyAll,
  watchAll,
} from "../../checks/scenarios/index.ts";
import { assertVerbsReject, isRead, verbCalls } from "../../checks/verb-calls.ts";
import { isQuick } from "../../stores/check-settings.ts";
import type { Context, Instance } from "../../stores/context.ts";
import { withResultTimeout } from "../../stores/timing/result-timeout.ts";
import { coreMust, inSection } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";

export const lifecycleRequirements: readonly Requirement[] = inSection("opening", [
  coreMust({
    id: "CORE-001",
    title:
      "Two stores opened in different locations are isolated: a resource written to one is not visible in the other.",
    why: "Stores that share state expose one tenant's resources to another. They also invalidate every other result of this suite.",
    fix: "Look for state that outlives `open`, such as a module-level Map or a shared table or key prefix. Check that `open` uses its `directory`.",
    cost: "basic",
    check: twoStoresShareNothing,
  }),
  coreMust({
    id: "CORE-002",
    title:
      "A new store is empty: `resourceCount` is 0, `list` returns no items and `get` finds nothing.",
    why: "A caller treats everything in a newly opened store as its own resources.",
    fix: "Check that `open` does not pick up data from an earlier run, and that internal files such as locks and metadata are not listed as resources.",
    check: scenario(verifyAll()),
  }),
  coreMust({
    id: "CORE-003",
    title:
      "`close` is idempotent: every call resolves, whether the calls are concurrent or sequential.",
    why: "Signal handlers, `await using` and supervisors may all close the same store. A second `close` that throws or hangs stops the process from exiting.",
    fix: "Save the promise of the first `close` and return it from every later call.",
    check: async ({ backend }) => {
      const both = Promise.all([backend.close(), backend.close()]);
      await assertResolves(both, "each of two concurrent calls of close");
      await assertResolves(backend.close(), "close of a closed backend");
    },
  }),
  coreMust({
    id: "CORE-004",
    title: "After `close`, every verb rejects with `closed` and has no effect.",
    why: "A write accepted after `close` is never flushed, or it changes a store that another process now owns.",
    fix: "Check the state at the start of every verb, before the first `await`. `createBackend` does this for you.",
    check: ({ backend }) => closedVerbsReject(backend, () => backend.close()),
  }),
  coreMust({
    id: "CORE-005",
    title: "After `close`, `diagnostics` still works and reports the state `closed`.",
    why: "Monitoring calls `diagnostics` when a service is down. If it throws, the cause stays hidden.",
    fix: "Build the result from fields in memory. In `close`, set the state and keep those fields.",
    check: async ({ backend }) => {
      const nameWhileOpen = backend.diagnostics().backend;
      await backend.close();
      const { state, contract, backend: name } = backend.diagnostics();
      const expected = { state: "closed", contract: 1, name: nameWhileOpen };
      assertEqual({ state, contract, name }, expected, "diagnostics after close");
    },
  }),
  coreMust({
    id: "CORE-006",
    title:
      "`close` completes every accepted write before it resolves. A write is accepted, at the latest, once the backend has answered any write that was called in the same tick. A write called before `close` but not yet accepted may reject with `closed` and outcome `none`. If `close` reaches its own time limit, writes in flight reject with `closed` and outcome `unknown`. Every write settles.",
    why: "A caller hangs if its promise never settles. If an acknowledged write is dropped, the caller wrongly believes that it is stored.",
    fix: "Register each write when it is called, and make `close` wait for all registered writes, including queued ones.",
    handles: 3,
    reliesOn: ["CORE-052", "CORE-100"],
    check: closeWaitsForWrites,
  }),
  coreMust({
    id: "CORE-007",
    title: "Leaving an `await using` block closes the backend.",
    why: "Most code closes a store with `await using`. A store left open keeps its lock and its timers.",
    fix: "Make `[Symbol.asyncDispose]` call `close` and return its promise.",
    check: async ({ backend }) => {
      await closedVerbsReject(backend, async () => {
        await backend[Symbol.asyncDispose]();
        assertEqual(backend.diagnostics().state, "closed", "state after Symbol.asyncDispose");
      });
    },
  }),
  coreMust({
    id: "CORE-008",
    title:
      "`diagnostics` synchronously returns the contract version, the name of the backend or of one that it wraps, its state, and the numbers of resources, watches and corrupt entries.",
    why: "Health checks call `diagnostics` often. They must not wait for a slow system or disagree with the store.",
    fix: "Return the `Diagnostics` fields from memory. The counts must equal `resourceCount` and `subscriberCount`. Servers send your own fields as JSON, so one that cannot be converted is left out, with a warning.",
    warnsAlone: true,
    check: diagnosticsAreTrue,
  }),
]);

async function twoStoresShareNothing(context: Context): Promise<void> {
  const { backend } = context;
  const other = (await context.openAnother()).backend;
  const { ref, format } = await applyNamed(backend, "mine");
  assertEqual(
    other.resourceCount(),
    0,
    "resourceCount of a second store, after a write to the first",
  );
  await assertRejects(
    other.get(ref, format),
    "not_found",
    "get from a second store of a resource written to the first",
  );
  const { items } = await other.list(ref.kind, undefined, format);
  assertEqual(
    items.length,
    0,
    "number of items listed by a second store, after a write to the first",
  );
}

async function closedVerbsReject(
  backend: StoreBackend,
  close: () => PromiseLike<void>,
): Promise<void> {
  const manifest = fixturesOf(backend).manifest({ name: "late" });
  await rejection(backend.apply(manifest.format, manifest.body));
  const reads = verbCalls(manifest).filter(isRead);
  const read = (): Promise<unknown> => Promise.allSettled(reads.map(({ call }) => call(backend)));
  // Both cached results and in-flight results must be discarded.
  await read().then(read);
  void read();
  await close();
  await assertVerbsReject(backend, manifest, "closed", "after close");
}

async function diagnosticsAreTrue(context: Context): Promise<void> {
  const { contract, backend, lastError } = context.backend.diagnostics();
  assertEqual(contract, 1, "contract in diagnostics");
  // A wrapper may report the name of the backend inside it, which the suite cannot know.
  const isNamed = [backend, context.backend.name].every(
    (name) => typeof name === "string" && name !== "",
  );
  if (backend !== context.backend.name)
    assert(isNamed, "`name`, and `backend` in diagnostics, should be non-empty strings");
  assert(
    lastError === null || typeof lastError === "string",
    "lastError is neither null nor a string",
  );
  await warnOfLeftOutFields(context.backend);
  await scenario(rewriteOne(), optional(watchAll()))(context);
}

/** A field may get its value with the first write, or throw once the client is closed. */
async function warnOfLeftOutFields(backend: StoreBackend): Promise<void> {
  const warnings = new Set<string>();
  const inspect = (): void => {
    for (const line of convertDiagnostics(backend.diagnostics()).leftOut) warnings.add(line);
  };
  try {
    inspect();
    await applyNamed(backend, "diagnosed");
    inspect();
    await backend.close();
    inspect();
  } catch {
    // These calls have requirements of their own.
  }
  if (warnings.size > 0) warn("diagnostics", [...warnings].join("; "));
}

async function closeWaitsForWrites(context: Context): Promise<void> {
  const length = isQuick(context.size) ? 20 : 140;
  const names = Array.from({ length }, (_, i) => `accepted-${i}`);
  for (const store of [context, await context.openAnother()]) {
    const writes = names.map((name) => applyNamed(store.backend, name));
    await assertKept(store, await closeDuring(store, writes, store === context));
  }
  if (!restores(context.capabilities)) return;
  const other = await context.openAnother();
  const manifests = names.map((name) => fixturesOf(other.backend).manifest({ name }));
  const first = applyNamed(other.backend, "accepted-0");
  const restoring = other.backend.restore(encodeSnapshot(manifests.map(snapshotEntry)));
  const writes = [first, restoring.then(() => manifests.at(-1) ?? first)];
  const answers = await closeDuring(other, writes);
  // A restore need not be atomic, so one that `close` has cut short may have to be repeated first.
  const error = (await rejection(restoring))?.value;
  const isCutShort = BackendError.is(error, "closed") && error.outcome === "unknown";
  if (!isCutShort) await assertKept(other, answers);
}

/**
 * Closes the store immediately, or once the first write has settled. By then all of the writes
 * count as accepted.
 */
async function closeDuring(
  store: Instance,
  writes: readonly Promise<Manifest>[],
  isAtOnce = false,
): Promise<readonly PromiseSettledResult<Manifest>[]> {
  const { backend } = store;
  const settled = Promise.allSettled(writes);
  // Abort the last call in the queue. `close` must still wait for the calls before it.
  const last = new AbortController();
  if (writes.length > 2)
    void rejection(backend.delete(fixturesOf(backend).ref("none"), { signal: last.signal }));
  if (!isAtOnce) await rejection(Promise.race(writes));
  last.abort();
  await backend.close();
  const count = backend.resourceCount();
  const answers = await withResultTimeout(settled, "a write called before close did not settle");
  const errors = answers.flatMap((each) => ("reason" in each ? [each.reason as BackendError] : []));
  // If `close` reached its time limit, the writes in flight have an unknown outcome and may land
  // later.
  if (!isAtOnce && errors.every(({ outcome }) => outcome === "none")) {
    assert(backend.resourceCount() <= count, "a write took effect after close resolved");
    const dropped = errors.filter(({ code }) => code === "closed").length;
    assert(
      dropped === 0,
      `close rejected ${dropped} of ${writes.length} accepted writes instead of completing them`,
    );
  }
  return answers;
}

async function assertKept(
  store: Instance,
  answers: readonly PromiseSettledResult<Manifest>[],
): Promise<void> {
  if (store.backend.capabilities.durability === "none") return;
  const reopened = await store.reopen();
  for (const answer of answers)
    if (answer.status === "fulfilled") {
      const { ref, format } = answer.value;
      await assertResolves(
        reopened.get(ref, format),
        `get of ${ref.name}, which was acknowledged before close resolved, from the reopened store`,
      );
    }
}
