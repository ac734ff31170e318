/** CORE-044 to CORE-046, CORE-053 and CORE-054: conditional writes. */

import { BackendError, type Revision } from "@engenho/sdk";
import { fail, rejection } from "../../checks/assertions.ts";
import { fixturesOf } from "../../checks/fixtures/fixtures.ts";
import {
  applyAll,
  incrementCounter,
  optional,
  raceOnRevision,
  repeat,
  scenario,
  tryPreconditions,
} from "../../checks/scenarios/index.ts";
import type { Context } from "../../stores/context.ts";
import { coreMust, inSection } from "../chapters.ts";
import { supportsPreconditions } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";

export const preconditionRequirements: readonly Requirement[] = inSection("apply", [
  coreMust({
    id: "CORE-044",
    title:
      "`apply` with `ifRevision` succeeds only if the resource has that revision. If the revision differs or the resource is missing, it rejects with `conflict`, includes the reference, and changes nothing.",
    why: "This prevents lost updates when two clients read, modify and write a resource.",
    fix: "Compare and write atomically: in one transaction, in one conditional call to the system, or under a per-resource lock.",
    appliesTo: supportsPreconditions("replace"),
    cost: "basic",
    check: conditionalReplace,
  }),
  coreMust({
    id: "CORE-045",
    title:
      '`apply` with `ifRevision: "absent"` only creates. If the resource exists, it rejects with `conflict`, includes the reference, and changes nothing.',
    why: "Leader election and name reservations depend on there being exactly one creator.",
    fix: "Use the system's create-if-absent operation, or check and write under a per-resource lock. A corrupt entry counts as existing.",
    appliesTo: supportsPreconditions("create"),
    check: scenario(tryPreconditions({ violate: ["create"] })),
  }),
  coreMust({
    id: "CORE-046",
    title:
      "`ifRevision` is checked before bodies are compared: applying identical bytes with a stale revision is a `conflict`.",
    why: "A caller must learn that its view is stale, even if it writes what is already stored.",
    fix: "Check `ifRevision` before the shortcut for identical bytes.",
    appliesTo: supportsPreconditions("replace"),
    reliesOn: ["CORE-044"],
    check: scenario(tryPreconditions({ violate: ["unchanged"] })),
  }),
  coreMust({
    id: "CORE-053",
    title:
      'Of several concurrent applies with `ifRevision: "absent"`, exactly one creates the resource. The others reject with `conflict`.',
    why: "If two callers win the race, both believe that they own the resource.",
    fix: "Make the existence check and the write atomic, also between calls in the same process.",
    appliesTo: supportsPreconditions("create"),
    reliesOn: ["CORE-045"],
    check: scenario(...repeat(3, raceOnRevision({ writers: 6 }))),
  }),
  coreMust({
    id: "CORE-054",
    title:
      "When several clients increment a counter by reading it and writing it with `ifRevision`, no increment is lost.",
    why: "A lost update can overdraw a quota or assign one address twice.",
    fix: "Hold the resource's lock or transaction from the `ifRevision` comparison until the write completes.",
    appliesTo: supportsPreconditions("replace"),
    reliesOn: ["CORE-044"],
    check: scenario(
      applyAll(),
      ...repeat(6, optional(raceOnRevision({ writers: 6 }))),
      incrementCounter({ clients: 4 }),
    ),
  }),
]);

async function conditionalReplace(context: Context): Promise<void> {
  await scenario(tryPreconditions({ violate: ["replace"] }))(context);
  const { format, body } = fixturesOf(context.backend).manifest({ name: "conditional" });
  await context.backend.apply(format, body);
  // An empty string is not a revision, and must not be treated as "no precondition".
  const empty = await rejection(
    context.backend.apply(format, body, { ifRevision: "" as Revision }),
  );
  if (!(empty?.value instanceof TypeError) && !BackendError.is(empty?.value, "conflict"))
    fail(
      `apply with an empty ifRevision should reject with "conflict" or a TypeError, but ${empty === undefined ? "it resolved" : `got ${String(empty.value)}`}`,
    );
}
