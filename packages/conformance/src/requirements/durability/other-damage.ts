/** DUR: damage that a subject can do beside cutting a resource short. */

import { assertRejects } from "../../harness/assertions.ts";
import type { CheckContext } from "../../harness/check-context.ts";
import { fixturesOf } from "../../harness/fixtures.ts";
import { damage, getDamaged, listDamaged, scriptedWith } from "../../harness/lives/index.ts";
import type { Damage } from "../../harness/subject.ts";
import { durabilityMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";

/** Nobody claims that a store can be damaged in these ways: a subject without the means owes nothing. */
const offers =
  (way: keyof Damage): NonNullable<Requirement["appliesTo"]> =>
  (_, subject) =>
    subject.damage?.[way] !== undefined;

export const durabilityOtherDamageRequirements: readonly Requirement[] = [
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
];

async function unknownVersionsStayClosed(context: CheckContext): Promise<void> {
  const { format, body } = fixturesOf(context.backend).manifest({ name: "kept" });
  await context.backend.apply(format, body);
  await context.outdate();
  for (const time of ["", " a second time"])
    await assertRejects(
      context.openAgain(),
      ["unsupported", "corrupt"],
      `opening a store of an unknown version${time}`,
    );
}
