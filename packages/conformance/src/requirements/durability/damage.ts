/** DUR: resources and stores that cannot be read, and what repairs them. */

import { applyNamed } from "../../fixtures/apply-manifests.ts";
import { assertRejects } from "../../checkers/assertions.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import {
  apply,
  createDamaged,
  damage,
  fill,
  getDamaged,
  listDamaged,
  listElsewhere,
  scriptedWith,
} from "../../scenarios/index.ts";
import { restores } from "../../fixtures/snapshot-claims.ts";
import type { Damage } from "../../runner/subject.ts";
import { durabilityMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";
import { takesConditions } from "../takes-anything.ts";

/** Nobody claims that a store can be damaged in these ways: a subject without the means owes nothing. */
const offers =
  (way: keyof Damage): NonNullable<Requirement["appliesTo"]> =>
  (_, subject) =>
    subject.damage?.[way] !== undefined;

export const durabilityDamageRequirements: readonly Requirement[] = [
  durabilityMust({
    id: "DUR-021",
    title:
      "A resource that is there and that the system does not let the store read is as one that cannot be read: `corrupt` and never missing, and an apply repairs it.",
    why: "After a `chmod` too many a store that takes EACCES for ENOENT looks empty, and is filled anew.",
    fix: "Only the system's own word for missing (ENOENT, no row) is missing.",
    check: scriptedWith("reopen", damage("apply", [getDamaged, listDamaged], "block")),
    appliesTo: offers("block"),
  }),
  durabilityMust({
    id: "DUR-022",
    title:
      "Where a store keeps checksums, a resource that has changed since it was written is `corrupt`, and none of its bytes are returned.",
    why: "A flipped bit in a number is a manifest that nobody has written, and it still parses.",
    fix: "Compare the checksum at every reading before anything is made of the bytes.",
    check: scriptedWith("reopen", damage("apply", [getDamaged, listDamaged], "alter")),
    appliesTo: offers("alter"),
  }),
  durabilityMust({
    id: "DUR-023",
    title: "A store of a version that the backend does not know is not opened.",
    why: "An older release that writes into a newer layout destroys it, one file after the other.",
    fix: "Read the version before anything else, and refuse what is not known by name.",
    check: unknownVersionsStayClosed,
    appliesTo: offers("outdate"),
  }),
  durabilityMust({
    id: "DUR-012",
    title:
      "A store in which a resource cannot be read opens, and `get`, `apply` and `delete` of every other resource work.",
    why: "One bad sector must not take a thousand resources with it.",
    fix: "Collect what cannot be read while loading, as `damaged` of a Driver's `load`, and go on.",
    check: scriptedWith("damage", fill, damage("apply")),
  }),
  durabilityMust({
    id: "DUR-013",
    title:
      "`get` of a resource that cannot be read is `corrupt`, with its reference; it is never `not_found`.",
    why: "A controller that is told `not_found` creates the resource anew, over what could still have been rescued.",
    fix: "Answer `not_found` for what is not there only; every other trouble of reading is `corrupt`, with the reference.",
    check: scriptedWith("damage", damage("apply", [getDamaged])),
  }),
  durabilityMust({
    id: "DUR-014",
    title:
      "A list, a watch and a snapshot that would include a resource that cannot be read are `corrupt` and name it; none of them leaves it out.",
    why: "Whoever compares a list with what should be there deletes what the list has left out; a backup without it is none.",
    fix: "Refuse the whole list, and say in the message which entry it is: its name, its path, its key.",
    check: scriptedWith("damage", damage("apply", [listDamaged])),
  }),
  {
    level: "SHOULD",
    profile: "durability",
    id: "DUR-015",
    title:
      "Lists and watches of another kind or another namespace than that of a resource that cannot be read work.",
    why: "The fewer verbs one damaged resource takes away, the longer the rest goes on.",
    fix: "Learn kind and namespace from the place (the path, the key), and say in `known` what the place tells.",
    check: scriptedWith("damage", damage("apply", [listElsewhere])),
    appliesTo: ({ durability }) => durability !== "none",
  },
  durabilityMust({
    id: "DUR-016",
    title:
      "`diagnostics` counts a resource that cannot be read as damaged; `resourceCount` counts those that can.",
    why: "An operator learns of damage from the numbers before a client stumbles over it.",
    fix: "Count what `load` could not read apart from what it could.",
    check: scriptedWith("damage", apply, damage("apply")),
  }),
  durabilityMust({
    id: "DUR-017",
    title:
      "`apply` repairs a resource that cannot be read: it is as applied from then on, and everything can be read.",
    why: "The manifest is usually still in somebody's repository, and applying it again is what anybody would try first.",
    fix: "Write over whatever is there, without reading it first, and forget the damage when it is written.",
    check: scriptedWith("damage", damage("apply")),
  }),
  durabilityMust({
    id: "DUR-018",
    title:
      '`apply` with `ifRevision: "absent"` over a resource that cannot be read is `conflict`: something is there.',
    why: "Create-only is how clients make sure that they overwrite nothing.",
    fix: "Let damage count as something that is there wherever a precondition is checked.",
    check: scriptedWith("damage", damage("apply", [createDamaged])),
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

async function unknownVersionsStayClosed(context: CheckContext): Promise<void> {
  await applyNamed(context.backend, "kept");
  await context.outdate();
  for (const time of ["", " a second time"])
    await assertRejects(
      context.openAgain(),
      ["unsupported", "corrupt"],
      `opening a store of an unknown version${time}`,
    );
}
