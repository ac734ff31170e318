/** Reads a scenario's store and compares the results with its model. */

import {
  referenceKey,
  type Resource,
  type ResourceFormat,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import { assertEqual, isMissing, violate } from "../assertions.ts";
import { eventually } from "../eventually.ts";
import { snapshots } from "../fixtures/snapshot-capabilities.ts";
import { refOf } from "./model.ts";
import type { Random } from "./random.ts";
import { describeReference } from "./references.ts";
import type { Scenario } from "./scenario.ts";
import { formatShown } from "./shows-entry.ts";
import { assertListed, assertSnapshot } from "./states.ts";
import { assertShowsVersion } from "./versions.ts";
import { attribute, enforcing } from "../violations.ts";

/** Switches to a handle, once it shows what was written through the others. */
export async function useHandle(scenario: Scenario, handle: StoreBackend): Promise<void> {
  scenario.backend = handle;
  await catchUp(scenario);
}

/**
 * Waits until the current handle shows other writers' changes. With linearizable reads there is
 * nothing to wait for.
 */
export async function catchUp(scenario: Scenario, limitMs?: number): Promise<void> {
  const { backend, bodies, caughtUpTo, model } = scenario;
  const from = caughtUpTo.get(backend) ?? 0;
  caughtUpTo.set(backend, model.log.length);
  if (!scenario.hasOtherWriters || scenario.capabilities.reads === "linearizable") return;
  for (const key of new Set(model.log.slice(from))) {
    if (model.history(key).at(-1)?.by === backend) continue;
    const ref = refOf(key);
    await eventually(
      backend,
      () => verifyGet(scenario, ref, bodies.fullestFormat(ref.kind)),
      limitMs,
    );
  }
}

/** Gets one resource, which may be missing. */
export async function verifyGet(
  scenario: Scenario,
  ref: ResourceRef,
  format: ResourceFormat,
): Promise<void> {
  const { backend, model } = scenario;
  const present = model.present.get(referenceKey(ref));
  const what = `get ${describeReference(ref)} as ${format}`;
  const call = backend.get(ref, format);
  if (present === undefined) {
    await scenario.assertRejected(
      `${what} (the resource should not exist)`,
      call,
      ["not_found"],
      ref,
    );
  } else if (formatShown(present.entry, format) !== format) {
    await scenario
      .assertRejected(`${what} (it exists, but its body has no ${format} form)`, call, [
        "unsupported_format",
      ])
      .catch((error: unknown) => {
        throw attribute(error, isMissing(error) ? "CORE-051" : "CORE-063");
      });
  } else {
    const read = await enforcing("CORE-051", () =>
      scenario.awaitCall(`${what} (the resource should exist)`, call),
    );
    enforcing("CORE-063", () => assertShowsVersion(scenario, present.entry, format, read, what));
    model.learn(referenceKey(ref), present, read.revision, what);
    scenario.overwriteBody(read);
  }
}

/** Lists one scope, and saves the list's cursor. */
export async function verifyList(
  scenario: Scenario,
  kind: string,
  namespace: string | undefined,
  format: ResourceFormat,
): Promise<void> {
  const { backend, model } = scenario;
  const scope = namespace === undefined ? "" : ` in ${JSON.stringify(namespace)}`;
  const what = `list ${describeReference({ kind, name: "*" })}${scope} as ${format}`;
  const highest = model.positions.get(kind + scope) ?? 0n;
  const { items, cursor, position } = await scenario.awaitLongCall(
    what,
    backend.list(kind, namespace, format),
  );
  if (
    scenario.capabilities.position === true &&
    position !== undefined &&
    scenario.others.length === 0
  ) {
    if (BigInt(position) < highest)
      violate(
        "CORE-079",
        `${what} has position ${position}, but an earlier list had ${highest} (CORE-079)`,
      );
    model.positions.set(kind + scope, BigInt(position));
  }
  const expected = model.listed(kind, namespace);
  assertListed(
    items,
    expected.map(({ entry }) => entry.ref),
    what,
    { contents: "CORE-070", order: "CORE-072" },
  );
  for (const [i, present] of expected.entries()) {
    const item = items[i] as Resource;
    enforcing("CORE-074", () =>
      assertShowsVersion(
        scenario,
        present.entry,
        format,
        item,
        `${what}, item ${describeReference(present.entry.ref)}`,
      ),
    );
    model.learn(referenceKey(item.ref), present, item.revision, what, "CORE-073");
    scenario.overwriteBody(item);
  }
  const { watches } = scenario;
  watches.keep(watches.describeCursor(cursor, { kind, namespace, format }, "of a list"));
}

/** Takes a snapshot and returns it. */
export async function verifySnapshot(scenario: Scenario): Promise<Uint8Array> {
  const body = await scenario.awaitLongCall("snapshot", scenario.backend.snapshot());
  const bytes = new Uint8Array(body);
  scenario.overwriteBody({ body });
  assertSnapshot(scenario, bytes);
  return bytes;
}

/** Checks the counts. Other writers' changes may reach them as late as they reach `get`. */
export async function verifyCounts(scenario: Scenario): Promise<void> {
  if (!scenario.hasOtherWriters) return assertCounts(scenario);
  // The counts need only be current after a read (EXT-001).
  for (const kind of scenario.population.kinds)
    await scenario.awaitCall(
      "list",
      scenario.backend.list(kind, "nowhere", scenario.bodies.fullestFormat(kind)),
    );
  await eventually(scenario.backend, async () => assertCounts(scenario));
}

function assertCounts({ backend, model, watches }: Scenario): void {
  const resources = model.present.size;
  const subscribers = watches.countOf(backend);
  enforcing("CORE-076", () =>
    assertEqual(backend.resourceCount(), resources, "resourceCount (CORE-076)"),
  );
  enforcing("WATCH-026", () =>
    assertEqual(backend.subscriberCount(), subscribers, "subscriberCount (WATCH-026)"),
  );
  const { counts, state } = backend.diagnostics();
  const expected = { ...counts, state: "open", resources, subscribers, damaged: 0 };
  enforcing("CORE-008", () =>
    assertEqual({ ...counts, state }, expected, "diagnostics (CORE-008)"),
  );
}

/**
 * Checks lists, a sample of gets, the counts and every watch. A stress scenario also checks a
 * snapshot.
 */
export async function verifyState(scenario: Scenario, random: Random): Promise<void> {
  const { kinds, namespaces, refs } = scenario.population;
  const present = scenario.model.refs();
  const listKinds = async (): Promise<void> => {
    for (const kind of new Set([...kinds, ...present.map((ref) => ref.kind)]))
      await verifyList(scenario, kind, undefined, scenario.format(random, kind));
  };
  const listNamespaces = async (): Promise<void> => {
    const kind = random.pick(kinds);
    for (const namespace of namespaces)
      await verifyList(scenario, kind, namespace, scenario.format(random, kind));
  };
  const getSome = async (): Promise<void> => {
    for (const [i, ref] of [...random.some(present, 10), ...random.some(refs, 5)].entries()) {
      const format = scenario.format(random, ref.kind);
      await verifyGet(scenario, ref, format);
      // A second read may come from a cache.
      if (i < 3) await verifyGet(scenario, ref, format);
    }
  };
  const checkSnapshot = async (): Promise<void> => {
    if (scenario.isStress && snapshots(scenario.capabilities)) await verifySnapshot(scenario);
  };
  // Shuffled, so that each kind of read is sometimes the first after the previous step.
  const reads = [listKinds, listNamespaces, getSome, checkSnapshot];
  for (const read of random.some(reads, reads.length)) await read();
  await verifyCounts(scenario);
  await scenario.watches.settle();
}
