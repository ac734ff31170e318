/** CONC-014: writes whose connection breaks before their reply arrives. */

import { type ApplyResult, BackendError, encodeSnapshot, type StoreBackend } from "@engenho/sdk";
import { assert, assertEqual, fail, rejection, show } from "../../checkers/assertions.ts";
import { eventually } from "../../checkers/eventually.ts";
import {
  interrupt,
  interruptStages,
  reopenAfterFault,
  retryUntilRecovered,
} from "../../checkers/outages.ts";
import { fixturesOf, type Manifest } from "../../fixtures/fixtures.ts";
import { restores } from "../../fixtures/snapshot-capabilities.ts";
import { snapshotEntry } from "../../fixtures/snapshot-entry.ts";
import type { CheckContext, Instance } from "../../runner/check-context.ts";
import { withRecoveryTimeout } from "../../runner/timing/result-timeout.ts";
import { throughRelay } from "../../scenarios/index.ts";
import { allOf } from "../applicability.ts";
import { concurrencyMust } from "../chapters.ts";
import { canDisconnect, outlivesHandle } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";

export const lostReplyRequirements: readonly Requirement[] = [
  concurrencyMust({
    id: "CONC-014",
    title:
      "A write whose connection breaks reports what happened: it resolves only if it took effect, and rejects with outcome `none` only if it did not.",
    why: "The server may have acted before the reply was lost. A caller that is told `conflict` or `none` repeats or abandons a write that happened.",
    fix: "Turn off your client's automatic resending of writes. Throw `unavailable` with the outcome `unknown` once a request may have been sent.",
    appliesTo: allOf(canDisconnect, outlivesHandle),
    handles: 6,
    check: throughRelay(async (context) => {
      for (const verb of verbsOf(context))
        await interruptEachStage(await context.openAnother(), verb);
    }),
  }),
];

type Verb = "create" | "replace" | "delete" | "restore";

/** Enough for a transaction that begins, checks, writes and commits. */
const mostRequestsOfWrite = 6;

function verbsOf({ capabilities }: CheckContext): readonly Verb[] {
  return ["create", "replace", "delete", ...(restores(capabilities) ? ["restore" as const] : [])];
}

async function interruptEachStage(store: Instance, verb: Verb): Promise<void> {
  const fixtures = fixturesOf(store.backend);
  const stages = store.relay === undefined ? interruptStages : mostRequestsOfWrite;
  for (let stage = 0; stage < stages; stage++) {
    const name = `${verb}-${stage}`;
    const next = fixtures.manifest({ name, value: "new" });
    // For a create, this write only shows that the handle works again.
    const old = fixtures.manifest({ name: verb === "create" ? `${name}-x` : name, value: "old" });
    const { revision } = await retryUntilRecovered("the handle did not reconnect", () =>
      store.backend.apply(old.format, old.body),
    );
    const { call, when, isBeyondEnd } = await interrupt(store, stage, () =>
      startWrite(store.backend, verb, next, revision),
    );
    const what = `a ${verb} ${when}`;
    const failure = await withRecoveryTimeout(rejection(call), `${what} did not settle`);
    const before = verb === "create" ? undefined : "old";
    const after = verb === "delete" ? undefined : "new";
    if (failure === undefined) {
      const { operation } = (await call) ?? {};
      if (verb === "create" || verb === "replace")
        assertEqual(operation, `${verb}d`, `${what}: operation`);
      await assertStored(store, next, [after], `${what} resolved`);
    } else if (BackendError.is(failure.value)) {
      const { code, outcome } = failure.value;
      const possible = outcome === "none" ? [before] : [before, after];
      await assertStored(
        store,
        next,
        possible,
        `${what} rejected with "${code}" and outcome ${outcome}`,
      );
    } else {
      fail(`${what}: expected a BackendError, got ${show(failure.value)}`);
    }
    if (isBeyondEnd) return;
  }
}

/**
 * Uses a precondition where it can, because a write that is sent twice then conflicts with itself.
 */
function startWrite(
  backend: StoreBackend,
  verb: Verb,
  next: Manifest,
  revision: ApplyResult["revision"],
): Promise<ApplyResult | void> {
  if (verb === "restore") return backend.restore(encodeSnapshot([snapshotEntry(next)]));
  const ifRevision = verb === "create" ? ("absent" as const) : revision;
  const options = fixturesOf(backend).preconditions.includes(verb) ? { ifRevision } : {};
  if (verb === "delete") return backend.delete(next.ref, options);
  return backend.apply(next.format, next.body, options);
}

/** Reads through a new handle, because the first one may answer from its cache. */
async function assertStored(
  store: Instance,
  { ref, format }: Manifest,
  possible: readonly (string | undefined)[],
  what: string,
): Promise<void> {
  const isShared = store.backend.capabilities.sharing === "shared";
  const backend = await (isShared ? store.openAgain() : reopenAfterFault(store));
  await eventually(backend, async () => {
    const reading = backend.get(ref, format);
    const isMissing = BackendError.is((await rejection(reading))?.value, "not_found");
    const value = isMissing ? undefined : fixturesOf(backend).valueOf(await reading);
    const state = isMissing ? "does not exist" : `has the ${value} body`;
    assert(possible.includes(value), `${what}, but the resource ${state}`);
  });
  if (isShared) await backend.close();
}
