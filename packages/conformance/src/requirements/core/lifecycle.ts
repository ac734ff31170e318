/** CORE 001–009: opening, isolation, closing. */

import { type BackendError, encodeSnapshot, type StoreBackend } from "@engenho/sdk";
import { applyNamed } from "../../fixtures/apply-manifests.ts";
import {
  assert,
  assertEqual,
  assertRejects,
  assertResolves,
  rejection,
} from "../../checkers/assertions.ts";
import type { CheckContext, Instance } from "../../runner/check-context.ts";
import { isQuickLook } from "../../runner/check-settings.ts";
import { fixturesOf, type Manifest } from "../../fixtures/fixtures.ts";
import { climb, compare, follow, scripted } from "../../scenarios/index.ts";
import { withPatience } from "../../runner/patience.ts";
import { restores } from "../../fixtures/snapshot-claims.ts";
import { snapshotEntry } from "../../fixtures/snapshot-entry.ts";
import { assertVerbsReject, isRead, verbCalls } from "../../checkers/verb-calls.ts";
import { coreMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";

export const lifecycleRequirements: readonly Requirement[] = [
  coreMust({
    id: "CORE-001",
    title:
      "Two stores in different places share nothing: what one is told, the other does not know.",
    why: "Stores that leak into each other show one tenant's resources to another, and make every other result here worthless.",
    fix: "Look for state outside what `open` makes (a module-level Map, a table or prefix that every store uses), and for an `open` that ignores its `directory`.",
    check: twoStoresShareNothing,
  }),
  coreMust({
    id: "CORE-002",
    title: "A new store is empty: it counts no resources, lists none and finds none.",
    why: "Whoever opens a place for the first time takes what is in it for their own resources.",
    fix: "Look at what `open` leaves behind from a run before, and at files of your own (a lock, metadata) that are listed as resources.",
    check: scripted(compare),
  }),
  coreMust({
    id: "CORE-003",
    title:
      "`close` can be called any number of times, at once or one after another, and resolves each time.",
    why: "Shutdown paths overlap (a signal handler, `await using`, a supervisor), and a second `close` that throws or hangs keeps the process from ending.",
    fix: "Keep the promise of the first `close` and return it from every later one.",
    check: async ({ backend }) => {
      const both = Promise.all([backend.close(), backend.close()]);
      await assertResolves(both, "each of two calls of close at once");
      await assertResolves(backend.close(), "close of a closed backend");
    },
  }),
  coreMust({
    id: "CORE-004",
    title: "After `close` every verb rejects with `closed` and has no effect.",
    why: "A write that slips in after `close` is never flushed, or lands in a store that somebody else has opened meanwhile.",
    fix: "Check the state first in every verb, before anything is awaited; a whole backend must do it itself, `createBackend` does.",
    check: ({ backend }) => closedVerbsReject(backend, () => backend.close()),
  }),
  coreMust({
    id: "CORE-005",
    title: "After `close`, `diagnostics` still answers and says that the state is `closed`.",
    why: "Monitoring asks when things are down, and a `diagnostics` that throws then hides why.",
    fix: "Answer from fields in memory, and let `close` set the state rather than take them away.",
    check: async ({ backend }) => {
      await backend.close();
      const { state, contract, backend: name } = backend.diagnostics();
      const due = { state: "closed", contract: 1, name: backend.name };
      assertEqual({ state, contract, name }, due, "diagnostics after close");
    },
  }),
  coreMust({
    id: "CORE-006",
    title:
      "`close` waits for the writes that were accepted before it; none of them is left without an answer.",
    why: "A caller whose promise never settles hangs, and one whose write was dropped silently believes that it is stored.",
    fix: "Count the writes that were accepted, let `close` wait for them, and reject what is left after a bound with `closed` and outcome `unknown`.",
    check: closeWaitsForWrites,
  }),
  coreMust({
    id: "CORE-007",
    title: "Leaving an `await using` block closes the backend.",
    why: "`await using` is how most code closes a store; one that it leaves open keeps its lock and its timers.",
    fix: "Let `[Symbol.asyncDispose]` call `close` and return its promise.",
    check: async ({ backend }) => {
      await closedVerbsReject(backend, async () => {
        await backend[Symbol.asyncDispose]();
        assertEqual(backend.diagnostics().state, "closed", "state after the block");
      });
    },
  }),
  coreMust({
    id: "CORE-008",
    title:
      "`diagnostics` gives, without any I/O, the contract, the backend's name, its state and the counts of resources, watches and damaged entries.",
    why: "Health checks call `diagnostics` all the time, and must not wait for a slow system or disagree with what the store holds.",
    fix: "Return the fields of `Diagnostics` from memory; the counts must be those of `resourceCount` and `subscriberCount`.",
    check: diagnosticsAreTrue,
  }),
];

async function twoStoresShareNothing(context: CheckContext): Promise<void> {
  const { backend } = context;
  const other = (await context.openAnother()).backend;
  const { ref, format } = await applyNamed(backend, "mine");
  assertEqual(other.resourceCount(), 0, "resources that another store counts");
  await assertRejects(other.get(ref, format), "not_found", "get in another store");
  const { items } = await other.list(ref.kind, undefined, format);
  assertEqual(items.length, 0, "resources that another store lists");
}

async function closedVerbsReject(
  backend: StoreBackend,
  close: () => PromiseLike<void>,
): Promise<void> {
  const manifest = fixturesOf(backend).manifest({ name: "late" });
  await rejection(backend.apply(manifest.format, manifest.body));
  const reads = verbCalls(manifest).filter(isRead);
  const read = (): Promise<unknown> => Promise.allSettled(reads.map(({ call }) => call(backend)));
  // An answer that is kept must go, and so must one that is on its way.
  await read().then(read);
  void read();
  await close();
  await assertVerbsReject(backend, manifest, "closed", "after close");
}

async function diagnosticsAreTrue(context: CheckContext): Promise<void> {
  const { contract, backend, lastError } = context.backend.diagnostics();
  assertEqual([contract, backend], [1, context.backend.name], "contract and name in diagnostics");
  assert(lastError === null || typeof lastError === "string", "lastError is neither null nor text");
  await scripted(climb, follow)(context);
}

async function closeWaitsForWrites(context: CheckContext): Promise<void> {
  const length = isQuickLook(context.lives) ? 20 : 140;
  const names = Array.from({ length }, (_, i) => `accepted-${i}`);
  for (const store of [context, await context.openAnother()]) {
    const writes = names.map((name) => applyNamed(store.backend, name));
    await closeAmid(store, writes, store === context);
  }
  if (!restores(context.capabilities)) return;
  const other = await context.openAnother();
  const manifests = names.map((name) => fixturesOf(other.backend).manifest({ name }));
  const first = applyNamed(other.backend, "accepted-0");
  const restoring = other.backend.restore(encodeSnapshot(manifests.map(snapshotEntry)));
  await closeAmid(other, [first, restoring.then(() => manifests.at(-1) ?? first)]);
}

/** Closes at once, or when the first of these writes has answered: by then the others are not new. */
async function closeAmid(
  store: Instance,
  writes: readonly Promise<Manifest>[],
  isAtOnce = false,
): Promise<void> {
  const { backend } = store;
  const settled = Promise.allSettled(writes);
  // The last one in a queue is given up, and those before it are still waited for.
  const last = new AbortController();
  if (writes.length > 2)
    void rejection(backend.delete(fixturesOf(backend).ref("none"), { signal: last.signal }));
  if (!isAtOnce) await rejection(Promise.race(writes));
  last.abort();
  await backend.close();
  const count = backend.resourceCount();
  const answers = await withPatience(settled, "a write has not answered");
  const errors = answers.flatMap((each) => ("reason" in each ? [each.reason as BackendError] : []));
  // At its bound close gives up, and what was on its way then is unknown.
  if (!isAtOnce && errors.every(({ outcome }) => outcome === "none")) {
    assert(backend.resourceCount() <= count, "a write has landed after close resolved");
    const dropped = errors.filter(({ code }) => code === "closed").length;
    assertEqual(dropped, 0, `of ${writes.length} earlier writes, those that close has refused`);
  }
  const reopened = backend.capabilities.durability === "none" ? undefined : await store.reopen();
  for (const answer of answers)
    if (answer.status === "fulfilled" && reopened !== undefined) {
      const { ref, format } = answer.value;
      await assertResolves(reopened.get(ref, format), `get of ${ref.name}, which was acknowledged`);
    }
}
