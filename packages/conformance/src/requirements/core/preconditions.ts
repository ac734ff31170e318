/** CORE 044–046, 053 and 054: writes over one revision only. */

import { BackendError, type Revision } from "@engenho/sdk";
import { fail, rejection } from "../../checkers/assertions.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { fixturesOf } from "../../fixtures/fixtures.ts";
import { conditions, fill, race, scripted, times } from "../../scenarios/index.ts";
import { coreMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";
import { takesConditions } from "../takes-anything.ts";

export const preconditionRequirements: readonly Requirement[] = [
  coreMust({
    id: "CORE-044",
    title:
      "With `ifRevision`, `apply` writes over exactly that revision; over another one, or where there is no resource, it is `conflict`, with the reference, and nothing changes.",
    why: "This is what keeps two clients that read, change and write from losing one change.",
    fix: "Compare and write as one step: one transaction, one conditional call of the system, or one lane per resource.",
    appliesTo: takesConditions("replace"),
    check: conditionalReplace,
  }),
  coreMust({
    id: "CORE-045",
    title:
      'With `ifRevision: "absent"`, `apply` creates; where there is a resource it is `conflict`, with the reference, and nothing changes.',
    why: "Leader election and name claims rest on exactly one creator.",
    fix: "Use the system's own create-if-absent, or check and write in one lane; over a damaged entry it is `conflict` too.",
    appliesTo: takesConditions("create"),
    check: scripted(conditions),
  }),
  coreMust({
    id: "CORE-046",
    title:
      "`ifRevision` is checked before the bytes are compared: identical bytes with a stale revision are `conflict`.",
    why: "A caller whose view is stale must learn it, even if it happens to write what is there.",
    fix: "Check `ifRevision` before the shortcut for identical bytes.",
    appliesTo: takesConditions("replace"),
    check: scripted(conditions),
  }),
  coreMust({
    id: "CORE-053",
    title:
      'Of several applies with `ifRevision: "absent"` at once, exactly one creates; the others are `conflict`.',
    why: "Two winners of one race both believe that they own the resource.",
    fix: "The check for absence and the write must be one step, also between two calls of the same process.",
    appliesTo: takesConditions("create"),
    check: scripted(...times(3, [race, 6])),
  }),
  coreMust({
    id: "CORE-054",
    title: "A counter that several clients raise with `ifRevision` loses no step.",
    why: "A lost step is a lost update: a quota that is overdrawn, an address that is given out twice.",
    fix: "Hold the resource's lane or transaction from the comparison of `ifRevision` to the end of the write.",
    appliesTo: takesConditions("replace"),
    check: scripted(fill, ...times(6, [race, 6])),
  }),
];

async function conditionalReplace(context: CheckContext): Promise<void> {
  await scripted(conditions)(context);
  const { format, body } = fixturesOf(context.backend).manifest({ name: "conditional" });
  await context.backend.apply(format, body);
  // No resource has the empty text for its revision: it is no way to say "whatever is there".
  const empty = await rejection(
    context.backend.apply(format, body, { ifRevision: "" as Revision }),
  );
  if (!(empty?.value instanceof TypeError) && !BackendError.is(empty?.value, "conflict"))
    fail(
      `apply over an empty revision should be "conflict" or a TypeError, ${empty === undefined ? "it resolved" : `it got ${String(empty.value)}`}`,
    );
}
