/** DUR-025: opening a store whose change history was discarded. */

import {
  applyAll,
  compactHistory,
  deleteMany,
  deleteOne,
  reopenAndVerify,
  rewriteOne,
  scenarioNeeding,
} from "../../checks/scenarios/index.ts";
import { durabilityMust } from "../chapters.ts";
import { hasHook } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";

export const compactionRequirements: readonly Requirement[] = [
  durabilityMust({
    id: "DUR-025",
    title:
      "After the system discards its change history, a store opens with every resource and issues no earlier revision again, even if the last change was a delete.",
    why: "Systems trim their history all the time, and the next restart must not depend on what was in it.",
    fix: "Read the position from a counter of its own. The newest resource and the newest record can both be gone.",
    appliesTo: hasHook("compact"),
    cost: "basic",
    check: scenarioNeeding(
      "reopen",
      applyAll(),
      rewriteOne({ times: 3 }),
      deleteOne(),
      compactHistory(),
      reopenAndVerify(),
      rewriteOne({ times: 3 }),
      deleteMany({ count: 100 }),
      compactHistory(),
      reopenAndVerify(),
      rewriteOne({ times: 3 }),
    ),
  }),
];
