/** DUR: what repairs a resource that cannot be read. */

import { assertRejects, assertResolves } from "../../harness/assertions.ts";
import type { CheckContext } from "../../harness/check-context.ts";
import { fixturesOf } from "../../harness/fixtures.ts";
import { assertManifestKept } from "../../harness/kept-fields.ts";
import { restores } from "../../harness/snapshot-claims.ts";
import { apply, damage, scriptedWith } from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { takesConditions } from "../takes-anything.ts";
import { assertGetCorrupt, assertReadable, openDamaged } from "./damaged-store.ts";
import { durabilityMust } from "./must.ts";

export const durabilityRepairRequirements: readonly Requirement[] = [
  durabilityMust({
    id: "DUR-017",
    title:
      "`apply` repairs a resource that cannot be read: it is as applied from then on, and everything can be read.",
    why: "The manifest is usually still in somebody's repository, and applying it again is what anybody would try first.",
    fix: "Write over whatever is there, without reading it first, and forget the damage when it is written.",
    check: applyRepairs,
  }),
  durabilityMust({
    id: "DUR-018",
    title:
      '`apply` with `ifRevision: "absent"` over a resource that cannot be read is `conflict`: something is there.',
    why: "Create-only is how clients make sure that they overwrite nothing.",
    fix: "Let damage count as something that is there wherever a precondition is checked.",
    check: createIsConflict,
    appliesTo: takesConditions("create"),
  }),
  durabilityMust({
    id: "DUR-019",
    title:
      "`delete` repairs a resource that cannot be read: it is gone from then on, and everything can be read.",
    why: "What cannot be read and cannot be deleted either makes lists `corrupt` for ever.",
    fix: "Remove by key or path without reading, and answer `not_found` only where there is nothing.",
    check: scriptedWith("damage", apply, damage("delete")),
  }),
  durabilityMust({
    id: "DUR-020",
    title:
      "A restore repairs every resource that cannot be read, those that the snapshot lacks too: the store holds what the snapshot has, and everything can be read.",
    why: "A backup is restored when much is damaged, not only one resource.",
    fix: "Take damaged entries for managed ones: what the snapshot lacks is removed, what it has is written over.",
    check: scriptedWith("damage", apply, damage("restore")),
    appliesTo: restores,
  }),
];

/** Also with the bytes that were applied before, which must not count as unchanged. */
async function applyRepairs(context: CheckContext): Promise<void> {
  for (const isNew of [false, true]) {
    const store = await openDamaged(context);
    const { ref } = store.damaged;
    const other = fixturesOf(context.backend).manifest({ name: ref.name, value: "new" });
    const { format, body } = isNew ? other : store.damaged;
    const what = `an apply of ${isNew ? "another body" : "the same body"}`;
    await assertResolves(store.backend.apply(format, body), `${what} over a damaged resource`);
    const after = `a damaged resource after ${what}`;
    const read = await assertResolves(store.backend.get(ref, format), `get of ${after}`);
    assertManifestKept(store.backend, { format, body }, read, after);
    await assertReadable(context, store, [ref.name, "well"], `${what} repaired it`);
  }
}

async function createIsConflict(context: CheckContext): Promise<void> {
  const store = await openDamaged(context);
  const { format, body, ref } = store.damaged;
  const what = "apply with absent over a damaged resource";
  await assertRejects(
    store.backend.apply(format, body, { ifRevision: "absent" }),
    "conflict",
    what,
    { outcome: "none", ref },
  );
  await assertGetCorrupt(store);
}
