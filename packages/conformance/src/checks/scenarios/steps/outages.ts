/** Steps that break the handle's connection while other clients go on writing. */

import { BackendError } from "@engenho/sdk";
import { rejection, violate } from "../../assertions.ts";
import { feedOf } from "../../../stores/history/fault-judge.ts";
import { isBrokenConnection, retryUntilRecovered } from "../../outages.ts";
import { failIfStuck, isRefusal, RecoveryAttempts } from "../../stuck-handle.ts";
import { restores } from "../../fixtures/snapshot-capabilities.ts";
import { aiming } from "../../../stores/relay/relay.ts";
import { settleWithin } from "../../../stores/timing/deadline.ts";
import { nextTurn } from "../../../stores/timing/next-turn.ts";
import {
  hitLimit,
  recoveryTimeoutMs,
  resultTimeoutMs,
} from "../../../stores/timing/result-timeout.ts";
import { needs } from "../needs.ts";
import { paces, pause, wait } from "../pause.ts";
import { plural } from "../plural.ts";
import type { Random } from "../random.ts";
import { describeReference, unique } from "../references.ts";
import type { Scenario } from "../scenario.ts";
import { runStep, sizedStep, type Step, step } from "../step.ts";
import { catchUp, verifyGet, verifyGets } from "../verify.ts";
import type { Watches } from "../watches.ts";
import { externalWrite, externalWriteAll, isShared, verifyAllHandles } from "./other-clients.ts";
import { settleWrite } from "./outcome.ts";
import { applyMany, buildSnapshot, manyRefs } from "./snapshots.ts";
import { watchAll } from "./watches.ts";

/**
 * Disconnects the handle during writes while another client keeps writing. The handle must
 * reconnect by itself, and its watches must continue or report the outage.
 */
export function disconnectDuringWrites({
  externalWrites = 1,
}: { readonly externalWrites?: number } = {}): Step {
  return sizedStep(externalWrites, async (scenario, random, size) => {
    const { backend, model, bodies, population, watches } = scenario;
    const [place] = population.places;
    const format = bodies.fullestFormat(place.kind);
    scenario.record(
      `break the connection during writes; another client writes ${plural(size, "resource")}, some several times; allow reconnecting`,
    );
    if (watches.readers.length === 0) await runStep(watchAll(), scenario, random);
    // Leave an empty store empty, to test a handle that has no position yet.
    const length = model.log.length === 0 ? 0 : 12;
    const cut = Array.from({ length }, (_, i) => ({ ...place, name: `cut-${i}` }));
    await scenario.writeAll(scenario.plan(random, cut, 0));
    const calls = [];
    // Stagger the calls, so that the disconnect hits an apply and a delete at each stage.
    for (const [i, ref] of cut.entries()) {
      const write = scenario.change(random, ref, i % 2);
      calls.push({ write, call: scenario.issue(write) });
      if (i % 2 === 1) await (size % 3 === 1 ? nextTurn() : pause(random, paces[size % 3]));
    }
    const reconnect = await scenario.instance.disconnect();
    const theirs = scenario.change(random, { ...place, name: `theirs-${model.log.length}` });
    let reading: ReturnType<typeof rejection>;
    try {
      await scenario.renewExternalWriter();
      const refs = unique([...population.refs, ...manyRefs(scenario, size)]).slice(0, size);
      await externalWrite(scenario, theirs);
      for (const count of [4, 6])
        await externalWriteAll(scenario, scenario.plan(random, refs.slice(0, count), 0.6));
      await externalWriteAll(scenario, scenario.plan(random, refs, 0.6));
      reading = rejection(backend.get(theirs.ref, format));
      await settleWithin(reading, 50);
    } finally {
      await reconnect?.();
    }
    if (
      BackendError.is((await reading)?.value, "not_found") &&
      scenario.capabilities.reads === "linearizable"
    )
      violate(
        "EXT-001",
        "a get during or just after a disconnect returned not_found for a resource that another client had created, although reads are declared linearizable (EXT-001)",
      );
    await waitForReconnect(scenario);
    for (const { write, call } of calls) await settleWrite(scenario, random, write, call);
    await settleAfterOutage(scenario);
  });
}

/**
 * While the handle is disconnected, another handle makes `appliesBefore` applies and then one large
 * restore.
 */
export function restoreWhileDisconnected({
  appliesBefore,
  count = 1,
}: {
  readonly appliesBefore: number;
  readonly count?: number;
}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    if (!isShared(scenario)) return scenario.skipStep(needs.sharing);
    if (!restores(scenario.capabilities)) return scenario.skipStep(needs.restore);
    const reconnect = await scenario.instance.disconnect();
    try {
      scenario.others.push((scenario.backend = await scenario.instance.openAgain()));
      scenario.record(
        `while the first handle is disconnected, restore ${plural(size, "resource")} between the following applies`,
      );
      await runStep(applyMany({ count: appliesBefore }), scenario, random);
      await scenario.restore(buildSnapshot(scenario, random, size));
      await runStep(applyMany({ count: 2 }), scenario, random);
    } finally {
      await reconnect?.();
    }
    scenario.backend = scenario.instance.backend;
    await waitForReconnect(scenario);
    await runStep(verifyAllHandles(), scenario, random);
  });
}

/**
 * Another client writes while the handle is disconnected, and the system then discards its change
 * history. The handle cannot replay those changes, so it must notice the gap and reload.
 */
export function compactWhileDisconnected({
  externalWrites,
}: {
  readonly externalWrites: number;
}): Step {
  return sizedStep(externalWrites, async (scenario, random, size) => {
    const [place] = scenario.population.places;
    const refs = Array.from({ length: size }, (_, i) => ({ ...place, name: `compacted-${i}` }));
    // A handle that polls falls behind even if its connection cannot be broken.
    const { endpoint, disconnect } = scenario.context.subject;
    const canDisconnect = endpoint !== undefined || disconnect !== undefined;
    scenario.record(
      `${canDisconnect ? "while the connection is broken, " : ""}another client writes or removes ${plural(size, "resource")}; discard the change history with compact(); another client writes once more`,
    );
    await scenario.writeAll(scenario.plan(random, refs, 0));
    await scenario.watches.settle();
    const reconnect = canDisconnect ? await scenario.instance.disconnect() : undefined;
    try {
      await scenario.renewExternalWriter();
      await externalWriteAll(scenario, scenario.plan(random, refs, 0.5));
      // Some systems cannot discard their newest change, so make that one irrelevant.
      await externalWrite(
        scenario,
        scenario.change(random, { ...place, name: "before-compaction" }, 0),
      );
      await scenario.instance.compact();
      await externalWrite(
        scenario,
        scenario.change(random, { ...place, name: "after-compaction" }, 0),
      );
    } finally {
      await reconnect?.();
    }
    if (reconnect === undefined)
      scenario.notes.add(
        "the subject cannot keep a handle disconnected, so it may have caught up before the history was compacted",
      );
    await waitForReconnect(scenario);
    scenario.record("read what the other client wrote before the compaction");
    await verifyGets(scenario, refs);
    await settleAfterOutage(scenario);
  });
}

/**
 * The handle misses exactly one change, which the system then discards. No later change reveals
 * the gap, and after a delete no resource is as new as the system's position.
 */
export function compactLastChange({ verb }: { readonly verb: "apply" | "delete" }): Step {
  return withoutStalls("a gap at the end of the history", async (scenario, random) => {
    const ref = { ...scenario.population.places[0], name: "last-change" };
    const action = `${verb === "apply" ? "replaces" : "removes"} ${describeReference(ref)}`;
    scenario.record(
      `break the connection; another client ${action}; discard the change history with compact(); allow reconnecting, and write nothing more`,
    );
    await scenario.write(scenario.change(random, ref, 0));
    await scenario.watches.settle();
    await whileDisconnected(scenario, async () => {
      await externalWrite(scenario, scenario.change(random, ref, verb === "apply" ? 0 : 1));
      await scenario.instance.compact();
    });
    await waitForReconnect(scenario);
    await verifyGet(scenario, ref, scenario.bodies.fullestFormat(ref.kind));
    await settleAfterOutage(scenario);
  });
}

/** Time for most clients to reconnect, so that the next change tests a renewed subscription. */
const reconnectMs = 300;

/**
 * Breaks the connection of an idle handle. Nothing calls the handle until its watches have caught
 * up, because a read could prompt it to.
 */
export function disconnectWhileIdle({
  outageMs,
  writes,
}: {
  /** Several attempts to reconnect fail during a long outage. */
  readonly outageMs: number;
  readonly writes: "during" | "after";
}): Step {
  return withoutStalls("a broken connection", async (scenario, random) => {
    const [{ kind }] = scenario.population.places;
    const isWatched = scenario.watches.readers.some(({ request }) => request.kind === kind);
    if (!isWatched) await runStep(watchAll(), scenario, random);
    await scenario.watches.settle();
    scenario.record(
      `break the connection for ${outageMs} ms; another client writes ${writes} the outage; wait for the watches before any call; then list`,
    );
    const interrupt = outageMs === 0 && writes === "during" ? whileReconnecting : whileDisconnected;
    await interrupt(scenario, async () => {
      // In steps, because a client cannot retry while another check blocks the process.
      await wait(0);
      for (let left = outageMs; left > 0; left -= 100) await wait(Math.min(left, 100));
      if (writes === "during") await createExternally(scenario, random);
    });
    if (writes === "after") {
      await wait(reconnectMs);
      await createExternally(scenario, random);
    }
    await settleAfterOutage(scenario);
    await waitForReconnect(scenario);
  });
}

/** Makes the handle's connections go silent, without closing them, while another client writes. */
export function silenceConnections(): Step {
  return step(async (scenario, random) => {
    const { relay } = scenario.instance;
    if (relay === undefined) return scenario.skipStep("an endpoint");
    await scenario.renewExternalWriter();
    await scenario.watches.settle();
    scenario.record(
      "make the open connections go silent; another client writes; wait for the watches before any call; then cut the connections and list",
    );
    scenario.instance.recordFault("all connections go silent");
    relay.silence();
    try {
      await createExternally(scenario, random);
      await settleAfterOutage(scenario);
    } finally {
      // Calls that wait on a silent connection would otherwise wait for the operating system.
      relay.cut();
    }
    await waitForReconnect(scenario, { triesFinalErrors: true });
  });
}

async function createExternally(scenario: Scenario, random: Random): Promise<void> {
  const name = `theirs-${scenario.model.log.length}`;
  await externalWrite(
    scenario,
    scenario.change(random, { ...scenario.population.places[0], name }),
  );
}

/** Runs the action while the handle is cut off, if the subject can keep it from reconnecting. */
async function whileDisconnected(scenario: Scenario, action: () => Promise<void>): Promise<void> {
  const reconnect = await scenario.instance.disconnect();
  try {
    await scenario.renewExternalWriter();
    await action();
  } finally {
    await reconnect?.();
  }
}

/**
 * Cuts the connections, and lets new ones wait for the action. A refused attempt would make the
 * driver throw, and the SDK's new stream would hide what the driver's own reconnect has missed.
 */
async function whileReconnecting(scenario: Scenario, action: () => Promise<void>): Promise<void> {
  const relay = aiming(scenario.instance.relay);
  if (relay === undefined) return await whileDisconnected(scenario, action);
  scenario.instance.recordFault("all connections are cut, and new ones are answered late");
  relay.cut();
  relay.pause();
  try {
    await scenario.renewExternalWriter();
    await action();
  } finally {
    await relay.release();
  }
}

/**
 * A step after which the driver's stream must continue by itself. The SDK restarts a stream that
 * stalls, but users wait for that. A single stall may be bad luck, so the step is then repeated.
 */
function withoutStalls(
  cause: string,
  run: (scenario: Scenario, random: Random) => Promise<void>,
): Step {
  return step(async (scenario, random) => {
    for (let attempt = 0; attempt < 2; attempt++) {
      const before = feedOf(scenario.backend).stalls;
      await run(scenario, random);
      if (feedOf(scenario.backend).stalls === before) return;
    }
    hitLimit(
      `after ${cause}, the driver's changes() stayed behind sync() without an event, a gap or an error, until the SDK's feedTimeoutMs expired; this happened twice`,
      // Both attempts waited at least this long. Shrinking would wait for each again.
      4 * resultTimeoutMs(),
    );
  });
}

/** Each watch must catch up, or report the outage. Those that reject are closed. */
async function settleAfterOutage({ watches }: Scenario): Promise<void> {
  for (const reader of watches.readers) {
    const failure = await rejection(reader.settleAfterOutage());
    if (failure === undefined) continue;
    if (!isBrokenConnection(failure.value)) throw failure.value;
    await rejection(watches.end(reader, ["close"]));
  }
  await closeRejectedWatches(watches);
}

/** A long outage also ends the watches that missed nothing, and so had nothing to wait for. */
async function closeRejectedWatches(watches: Watches): Promise<void> {
  await nextTurn();
  for (const reader of watches.readers)
    if (isBrokenConnection(reader.failure)) await rejection(watches.end(reader, ["close"]));
}

/**
 * Waits until the handle can list again, and shows what other clients wrote. An error that is not
 * retryable fails the check at once. In a SHOULD, set `triesFinalErrors` to find out if it lasts.
 */
async function waitForReconnect(
  scenario: Scenario,
  { triesFinalErrors = false } = {},
): Promise<void> {
  const { backend, bodies, population } = scenario;
  const [{ kind }] = population.places;
  const problem = "the handle did not reconnect";
  const attempts = new RecoveryAttempts();
  const list = (handle = backend): Promise<unknown> =>
    handle.list(kind, undefined, bodies.fullestFormat(kind)).catch((error: unknown) => {
      attempts.rejected(error);
      throw error;
    });
  try {
    await retryUntilRecovered(problem, list);
  } catch (ending) {
    if (attempts.wereRefused(ending) || (triesFinalErrors && isRefusal(ending)))
      await failIfStuck(problem, scenario.instance, list);
    throw ending;
  }
  // If reads can lag, that list may have come from the cache of a handle that is still cut off.
  await catchUp(scenario, recoveryTimeoutMs());
  await closeRejectedWatches(scenario.watches);
}
