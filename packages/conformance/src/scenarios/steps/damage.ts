/** Steps about resources that cannot be read. */

import { type ApplyResult, referenceKey, type Revision } from "@engenho/sdk";
import { assertEqual, assertRejects, rejection } from "../../checkers/assertions.ts";
import { fixturesOf } from "../../fixtures/fixtures.ts";
import { restores, snapshots } from "../../fixtures/snapshot-claims.ts";
import type { Damage } from "../../runner/subject.ts";
import { recordWatch } from "../../checkers/watch-recorder.ts";
import { over } from "../conditions.ts";
import type { Entry } from "../drafts.ts";
import type { Life } from "../life.ts";
import { snapshotOf } from "../model.ts";
import { tellReference } from "../references.ts";
import { assertLeft } from "../states.ts";
import type { Act } from "./act.ts";
import { reopen } from "./ends.ts";
import { restart } from "./openings.ts";
import { rollBack, unload } from "./snapshots.ts";
import { follow } from "./watches.ts";
import { write } from "./writes.ts";

/** Asks something of a store in which this resource is damaged. */
type Probe = (life: Life, entry: Entry) => Promise<unknown>;

const named = ({ ref }: Entry): string => `the damaged ${tellReference(ref)}`;

export const getDamaged: Probe = (life, entry) =>
  life.refused(
    `get of ${named(entry)} (DUR-013)`,
    life.backend.get(entry.ref, entry.as),
    ["corrupt"],
    entry.ref,
  );

export const listDamaged: Probe = async (life, entry) => {
  const { backend } = life;
  const { kind, namespace, name } = entry.ref;
  const refused = (verb: string, call: Promise<unknown>): Promise<unknown> =>
    assertRejects(call, "corrupt", `${verb} with ${named(entry)} (DUR-014)`, { mentions: name });
  for (const place of [namespace, undefined]) {
    await refused("list", backend.list(kind, place, entry.as));
    if (life.canWatch) await refused("watch", readWatch(backend, kind, place, entry.as));
  }
  if (snapshots(life.claims)) await refused("snapshot", backend.snapshot());
};

async function readWatch(...request: Parameters<typeof recordWatch>): Promise<void> {
  const recorder = await recordWatch(...request);
  try {
    await recorder.initialState("a watch of a damaged store");
  } finally {
    await recorder.watch.close();
  }
}

export const listElsewhere: Probe = async (life, { ref }) => {
  for (const { kind, namespace = "elsewhere" } of life.population.places) {
    if (kind === ref.kind && namespace === ref.namespace) continue;
    const request = [kind, namespace, life.drafts.fullest(kind)] as const;
    await life.list(...request);
    if (life.canWatch)
      await life.answer("a watch of another place", readWatch(life.backend, ...request));
  }
};

export const createDamaged: Probe = async (life, entry) => {
  if (!life.takes("create", entry.ref)) return;
  await life.apply(
    entry,
    over("absent", false, ' over its damaged self with ifRevision "absent" (DUR-018)'),
  );
  for (const [verb, body] of [
    ["replace", entry],
    ["delete", undefined],
  ] as const) {
    if (!life.takes(verb, entry.ref)) continue;
    const call = life.issue({ ref: entry.ref, entry: body }, { ifRevision: "never" as Revision });
    await life.refused(`${verb} of ${named(entry)} over no revision`, call, [
      "conflict",
      "corrupt",
    ]);
  }
  await getDamaged(life, entry);
};

/** Some resources are damaged: only those cannot be read, each until something repairs it. A broad life has every probe. */
export const damage =
  (
    repair: "apply" | "delete" | "restore",
    probes: readonly Probe[] = [],
    harm: Exclude<keyof Damage, "outdate"> = "truncate",
  ): Act =>
  async (life, random, size) => {
    const { model, drafts, population } = life;
    if (!life.isDurable || !life.isAlone || !life.context.subject.damage?.[harm]) return;
    if (repair === "restore" && !restores(life.claims)) return;
    // Names of their own, as a subject may damage everything of a name; and a plain place, which a path can tell.
    const { kind } = fixturesOf(life.backend);
    const place =
      life.isBroad && random.chance(0.5) && population.isOdd
        ? { kind }
        : { kind, namespace: "default" };
    // More than an error names, and one whose name a store has to escape.
    const more = size > 1 ? [..."abcdefghijk", population.isOdd ? "a:b c" : "l"] : [];
    const [first, ...rest] = ["unlucky", "hapless", ...more.map((each) => `ill-${each}`)].map(
      (name) => drafts.fresh(random, { ...place, name: `${name}-${model.log.length}` }),
    ) as [Entry, ...Entry[]];
    life.say(
      `apply ${tellReference(first.ref)} twice and ${rest.length} more; close the store, ${harm} them, and open it`,
    );
    for (const entry of [drafts.fresh(random, first.ref), first, ...rest]) await life.apply(entry);
    await write(life, random, 1);
    await life.close();
    await life.instance.damage(harm, first.ref);
    // A subject may fail to find a further one: behind the first, or by an odd name.
    for (const { ref } of rest) await rejection(life.instance.damage(harm, ref));
    await life.openAnew();
    const harmed = [first];
    for (const each of rest) if (await rejection(life.get(each.ref, each.as))) harmed.push(each);
    for (const { ref } of harmed) model.write(referenceKey(ref), undefined);
    if (life.isBroad) for (const each of harmed) await getDamaged(life, each);
    life.isOriginal = false;
    // What rewrites the store must not drop what it cannot read.
    await write(life, random, size);
    await restart(life, random, 1);
    const counted = (damaged: number): void =>
      assertEqual(
        [life.backend.resourceCount(), life.backend.diagnostics().counts.damaged],
        [model.present.size, damaged],
        "resources and damaged entries (DUR-016)",
      );
    const mend = async (entry: Entry): Promise<void> => {
      const what = `${repair} of ${named(entry)} (DUR-017, DUR-019)`;
      life.say(what);
      const result = await life.answer(
        what,
        life.issue({ ref: entry.ref, entry: repair === "apply" ? entry : undefined }),
      );
      if (repair === "apply")
        model.write(referenceKey(entry.ref), entry, { revision: (result as ApplyResult).revision });
    };
    if (repair === "restore" && size > 1) {
      await unload(life, random, Infinity);
      await rollBack(life, random, 1);
    } else if (repair === "restore") {
      life.say(`restore a snapshot that has ${first.ref.name} as it was, and lacks the others`);
      const entries = model.entries().set(referenceKey(first.ref), first);
      await life.restore({ bytes: snapshotOf(entries.values()), entries, text: "a damaged store" });
    } else {
      if (probes.length === 0) counted(harmed.length);
      for (const { ref } of harmed.slice(1)) await mend(drafts.fresh(random, ref));
      for (const probe of life.isBroad ? [createDamaged, getDamaged, listDamaged] : probes)
        await probe(life, first);
      counted(1);
      // The bytes that were applied before must not count as unchanged.
      await mend(first);
    }
    assertEqual(life.backend.diagnostics().damaged, [], "damaged in diagnostics after the repair");
    await follow(life, random, 1);
    await life.compare(random);
    await assertLeft(life, "after the repair");
    await reopen(life, random, 1);
  };
