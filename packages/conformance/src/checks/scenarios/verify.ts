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
import { readTogether } from "./read-together.ts";
import { describeReference } from "./references.ts";
import type { Scenario } from "./scenario.ts";
import { formatShown } from "./shows-entry.ts";
import { assertListed, assertSnapshot } from "./states.ts";
import { assertShowsVersion } from "./versions.ts";
import type { SavedCursor } from "./open-watch.ts";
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
    ).catch((error: unknown) => {
      // The caller may try again.
      caughtUpTo.set(backend, from);
      throw error;
    });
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

/** Gets several resources in their fullest formats. */
export async function verifyGets(scenario: Scenario, refs: readonly ResourceRef[]): Promise<void> {
  await readTogether(scenario, refs, (ref) =>
    verifyGet(scenario, ref, scenario.bodies.fullestFormat(ref.kind)),
  );
}

/** Lists one scope, and saves the list's cursor. */
export async function verifyList(
  scenario: Scenario,
  kind: string,
  namespace: string | undefined,
  format: ResourceFormat,
): Promise<void> {
  scenario.watches.keep(await compareList(scenario, kind, namespace, format));
}

/** Lists several scopes, and saves their cursors in that order. */
export async function verifyLists(
  scenario: Scenario,
  scopes: readonly Omit<ResourceRef, "name">[],
  format: ResourceFormat,
): Promise<void> {
  const cursors = await readTogether(scenario, scopes, ({ kind, namespace }) =>
    compareList(scenario, kind, namespace, format),
  );
  for (const cursor of cursors) scenario.watches.keep(cursor);
}

async function compareList(
  scenario: Scenario,
  kind: string,
  namespace: string | undefined,
  format: ResourceFormat,
): Promise<SavedCursor> {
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
  return scenario.watches.describeCursor(cursor, { kind, namespace, format }, "of a list");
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
  await readTogether(scenario, scenario.population.kinds, (kind) =>
    scenario.awaitCall(
      "list",
      scenario.backend.list(kind, "nowhere", scenario.bodies.fullestFormat(kind)),
    ),
  );
  await verifyCountsAfterReads(scenario);
}

async function verifyCountsAfterReads(scenario: Scenario): Promise<void> {
  if (!scenario.hasOtherWriters) return assertCounts(scenario);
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

/** Checks the reads, the counts and every watch. */
export async function verifyState(scenario: Scenario, random: Random): Promise<void> {
  await verifyReads(scenario, random);
  await scenario.watches.settle();
}

/** Checks lists, a sample of gets and the counts. A stress scenario also checks a snapshot. */
export async function verifyReads(scenario: Scenario, random: Random): Promise<void> {
  const cursors = await readTogether(scenario, planReads(scenario, random), (read) => read());
  for (const cursor of cursors) if (cursor !== undefined) scenario.watches.keep(cursor);
  await verifyCountsAfterReads(scenario);
}

/** Compares one read with the model. A list returns its cursor. */
type Read = () => Promise<SavedCursor | undefined>;

/** Makes every random choice in advance, so that none depends on the order of the replies. */
function planReads(scenario: Scenario, random: Random): Read[] {
  const { kinds, namespaces, refs } = scenario.population;
  const present = scenario.model.refs();
  const list = (kind: string, namespace?: string): Read => {
    const format = scenario.format(random, kind);
    return () => compareList(scenario, kind, namespace, format);
  };
  const get = (ref: ResourceRef, index: number): Read => {
    const format = scenario.format(random, ref.kind);
    return async () => {
      await verifyGet(scenario, ref, format);
      // A second read may come from a cache.
      if (index < 3) await verifyGet(scenario, ref, format);
      return undefined;
    };
  };
  const snapshot: Read = async () => void (await verifySnapshot(scenario));
  const plans: (() => Read[])[] = [
    () => [...new Set([...kinds, ...present.map((ref) => ref.kind)])].map((kind) => list(kind)),
    () => {
      const kind = random.pick(kinds);
      return namespaces.map((namespace) => list(kind, namespace));
    },
    () => [...random.some(present, 10), ...random.some(refs, 5)].map(get),
    () => (scenario.isStress && snapshots(scenario.capabilities) ? [snapshot] : []),
  ];
  // Shuffled, so that each kind of read is sometimes the first after the previous step.
  return random.some(plans, plans.length).flatMap((plan) => plan());
}
