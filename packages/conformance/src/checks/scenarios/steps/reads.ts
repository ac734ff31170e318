/** Steps with reads that overlap writes or each other. */

import { BackendError, compareReferences, referenceKey, type ResourceRef } from "@engenho/sdk";
import { assertBytes } from "../../assertions.ts";
import { restores, snapshots } from "../../fixtures/snapshot-capabilities.ts";
import { refOf, snapshotOf } from "../model.ts";
import { needs } from "../needs.ts";
import { awaitedLater, paces, pause } from "../pause.ts";
import { plural } from "../plural.ts";
import type { Reader } from "../reader.ts";
import { describeReference, unique } from "../references.ts";
import type { Scenario } from "../scenario.ts";
import { formatShown } from "../shows-entry.ts";
import { assertAmong, itemsOf, type Reading } from "../states.ts";
import { largeStepSize, sizedStep, type Step, step } from "../step.ts";
import { verifyCounts, verifyGet, verifyGets, verifyList, verifySnapshot } from "../verify.ts";
import { enforcing } from "../../violations.ts";

/** Lists a kind or takes a snapshot, and notes how consistent the result must be. */
export async function readMany(
  scenario: Scenario,
  verb: "list" | "snapshot",
  kind: string,
  when: string,
): Promise<Reading> {
  const { backend, capabilities } = scenario;
  const what = `a ${verb} ${when}`;
  if (verb === "list") {
    const listing = backend.list(kind, undefined, scenario.bodies.fullestFormat(kind));
    const { items, cursor } = await scenario.awaitLongCall(what, listing);
    return { what, items, cursor, kind, isInstant: capabilities.reads === "linearizable" };
  }
  const items = itemsOf(await scenario.awaitLongCall(what, backend.snapshot()));
  return {
    what,
    items,
    kind: capabilities.snapshot === "consistent" ? undefined : kind,
    isInstant: true,
  };
}

/**
 * Lists, snapshots or watches while one client alternately writes the first and last resources. A
 * read in pages sees only some of those writes. `reads` limits the number of reads during each
 * write.
 */
export function readDuringWrites({
  verb,
  reads = 1,
}: {
  readonly verb: "list" | "snapshot" | "watch";
  readonly reads?: number;
}): Step {
  return sizedStep(reads, async (scenario, random, size) => {
    const { model, watches, population, capabilities } = scenario;
    if (verb === "snapshot" && !snapshots(capabilities)) return scenario.skipStep(needs.snapshot);
    if (verb === "watch" && !scenario.canWatch) return scenario.skipStep(needs.watch);
    const { kind } = population.places[0];
    const request = { kind, namespace: undefined, format: scenario.bodies.fullestFormat(kind) };
    const all = [
      ...model.refs(),
      ...population.places.map((place) => ({ ...place, name: "a" })),
    ].sort(compareReferences);
    const mine = all.filter((ref) => ref.kind === kind);
    const others = verb === "snapshot" ? [all[0], all.at(-1)] : [];
    const targets = unique([
      ...others,
      mine[0],
      mine.at(-1),
      ...random.some(mine, 2),
    ] as ResourceRef[]);
    scenario.record(
      `${verb === "watch" ? "open watches on" : `repeatedly ${verb}`} a store of ${plural(model.present.size, "resource")} while a client writes ${targets.map(describeReference).join(", ")} in turn`,
    );
    for (const pace of paces) {
      const [states, start] = [[model.entries()], model.log.length];
      const readers: Reader[] = [];
      const results: { from: number; to: number; reading: Reading }[] = [];
      const when = "during concurrent writes";
      // Starts just before a write, and repeats the read while that write is in flight, up to
      // `size` times.
      const read = async (from: number): Promise<void> => {
        for (let i = 0; i < size && states.length === from + 1; i++) {
          if (verb === "watch") readers.push(await watches.open(request));
          else
            results.push({
              from,
              reading: await readMany(scenario, verb, kind, when),
              to: states.length,
            });
          await pause(random, pace);
        }
      };
      const clients = [];
      const every = model.present.size < largeStepSize ? 1 : verb === "watch" ? 6 : 3;
      for (let i = 0; i < 12; i++) {
        if (i % every === 0) clients.push(awaitedLater(read(i)));
        // A read is torn only if two writes land during it.
        if (i % 2 === 0) await pause(random, pace);
        // Never delete the second resource, so that no state occurs twice.
        const ref = targets[i % targets.length] as ResourceRef;
        await scenario.write(scenario.change(random, ref, ref === targets[1] ? 0 : 0.5));
        states.push(model.entries());
      }
      await Promise.all(clients);
      const resumed = new Set<string>();
      for (const { from, reading, to } of results) {
        const possible = states.slice(from, to + 1);
        const instantRule = verb === "list" ? "CONC-007" : "SNAP-017";
        const index = enforcing(verb === "list" ? "CONC-006" : "CONC-008", () =>
          assertAmong(scenario, { ...reading, instantRule }, possible),
        );
        if (reading.cursor === undefined || index < 0 || !scenario.canWatch || !capabilities.resume)
          continue;
        if (resumed.has(`${from + index} ${reading.cursor}`)) continue;
        resumed.add(`${from + index} ${reading.cursor}`);
        const mark = watches.describeCursor(
          reading.cursor,
          request,
          "of a list taken during concurrent writes (CONC-010)",
          start + from + index,
        );
        await watches.resume(request, mark);
      }
      for (const reader of readers) await watches.finish(reader);
    }
  });
}

async function readToEnd(watch: AsyncIterable<unknown>): Promise<void> {
  for await (const _ of watch);
}

/**
 * Makes concurrent reads and aborts the first of each verb. Reads must not share results, signals
 * or buffers.
 */
export function readConcurrently(): Step {
  return step(async (scenario, random) => {
    const { backend, population } = scenario;
    const entry = scenario.bodies.fresh(random, scenario.ref(random));
    const { ref, as } = entry;
    scenario.record(
      `apply ${describeReference(ref)}; get and list it concurrently in every format, and abort the first of those calls`,
    );
    await scenario.apply(entry);
    const controller = new AbortController();
    const { signal } = controller;
    const hasSnapshots = snapshots(scenario.capabilities);
    const aborted = Promise.allSettled([
      backend.get(ref, as, { signal }),
      backend.list(ref.kind, undefined, as, { signal }),
      hasSnapshots && backend.snapshot({ signal }),
      scenario.canWatch && backend.watch(ref.kind, undefined, as, { signal }).then(readToEnd),
    ]);
    const reads = [as, ...scenario.bodies.formats(ref.kind)].flatMap((format) => [
      verifyGet(scenario, ref, format),
      verifyList(scenario, ref.kind, undefined, format),
    ]);
    for (const place of population.places.filter(({ kind }) => kind === ref.kind))
      reads.push(
        verifyGet(scenario, { ...place, name: ref.name }, as),
        verifyList(scenario, ref.kind, place.namespace, as),
      );
    if (hasSnapshots)
      reads.push(...[1, 2, 3].map(async () => void (await verifySnapshot(scenario))));
    if (random.chance(0.5)) controller.abort();
    else reads.push(pause(random).then(() => controller.abort()));
    const what = "an aborted read, or a watch aborted while opening (WATCH-023),";
    await Promise.all([scenario.awaitCall(what, aborted), ...reads]);
    await verifyCounts(scenario);
  });
}

/**
 * Reads before and during one write. Each read must show the old or the new state, and must not
 * leave a stale cache entry.
 */
export function readDuringOneWrite({
  verb,
}: {
  readonly verb: "create" | "replace" | "delete" | "restore";
}): Step {
  return step(async (scenario, random) => {
    const { backend, model, bodies } = scenario;
    if (
      verb === "restore" &&
      (!restores(scenario.capabilities) || scenario.capabilities.restore !== "atomic")
    )
      return scenario.skipStep(needs.atomicRestore);
    const ref = scenario.ref(random);
    const key = referenceKey(ref);
    // A long body is slow to read, which lets the write overtake the read.
    const old = bodies.randomEntry(random, ref, random.pick(["small", "small", "large"]));
    const entry = verb === "delete" ? undefined : bodies.fresh(random, ref, old.as);
    const requested = scenario.format(random, ref.kind);
    const format = [old, entry ?? old].every((each) => formatShown(each, requested) === requested)
      ? requested
      : old.as;
    scenario.record(
      `${verb} ${describeReference(ref)} while gets and lists as ${format} are in flight, and read it again`,
    );
    await scenario.apply(old);
    if (verb === "create") await scenario.delete(ref);
    const states = [verb === "create" ? undefined : old, entry].map(
      (each) => new Map(each && [[key, each]]),
    );
    const what = `get during a ${verb} (CONC-001)`;
    const read = async (): Promise<void> => {
      const getting = backend.get(ref, format).then(
        (item) => [item],
        (error: unknown) => (BackendError.is(error, "not_found") ? [] : Promise.reject(error)),
      );
      const others = [
        backend.list(ref.kind, ref.namespace, format),
        ...(snapshots(scenario.capabilities) ? [backend.snapshot()] : []),
      ];
      const [items] = await scenario.awaitCall(what, Promise.all([getting, ...others] as const));
      enforcing("CONC-001", () => assertAmong(scenario, { what, items, isInstant: true }, states));
    };
    const readAgain = (): Promise<unknown> =>
      Promise.all([
        verifyGet(scenario, ref, format),
        verifyList(scenario, ref.kind, ref.namespace, format),
        snapshots(scenario.capabilities) && verifySnapshot(scenario),
      ]);
    const calls: Promise<unknown>[] = random.chance(0.7) ? [awaitedLater(read())] : [];
    const entries = model.entries().set(key, entry ?? old);
    const writing =
      verb === "restore"
        ? scenario.restore({ bytes: snapshotOf(entries.values()), entries, text: "a snapshot" })
        : scenario.write({ ref, entry });
    // Read right after the write only sometimes, because it can hide a stale cache entry from an
    // earlier read.
    calls.push(awaitedLater(random.chance(0.5) ? writing.then(readAgain) : writing));
    for (const pace of random.chance(0.5) ? paces : [])
      calls.push(awaitedLater(pause(random, pace).then(read)));
    await Promise.all(calls);
    await readAgain();
  });
}

/**
 * From this step on, the scenario overwrites every buffer that it has passed to the backend or
 * received from it.
 */
export function overwriteBuffers(): Step {
  return step(async (scenario) => {
    scenario.record(
      "from here on, the caller overwrites each buffer after passing it to the backend or receiving it",
    );
    scenario.overwrites = true;
  });
}

/**
 * Compares each list item with `get`. With semantic fidelity, the model cannot tell whether two
 * reads have the same bytes.
 */
export function compareListWithGet(): Step {
  return step(async ({ backend, bodies, population }) => {
    for (const kind of population.kinds)
      for (const format of bodies.formats(kind))
        for (const item of (await backend.list(kind, undefined, format)).items)
          assertBytes(
            item.body,
            (await backend.get(item.ref, item.format)).body,
            `${describeReference(item.ref)} in a list as ${format}, compared with get`,
          );
  });
}

/**
 * Gets every resource that was ever written, which can be more than a cache's first level holds.
 */
export function getEverything(): Step {
  return step(async (scenario, random) => {
    scenario.record("get every resource that was ever written");
    await verifyGets(scenario, random.some([...new Set(scenario.model.log)], Infinity).map(refOf));
  });
}
