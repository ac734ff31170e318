/** DUR-025: opening a store whose change history was discarded. */

import {
  applyAll,
  compactHistory,
  deleteMany,
  deleteOne,
  reopenAndVerify,
  rewriteOne,
  scenarioNeeding,
  waitForReloadsToEnd,
  writeToAnotherStore,
} from "../../checks/scenarios/index.ts";
import { durabilityMust, inSection } from "../chapters.ts";
import { hasHook } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";

export const compactionRequirements: readonly Requirement[] = inSection("corruption", [
  durabilityMust({
    id: "DUR-025",
    title:
      "After the system discards its change history, a store opens with every resource and issues no earlier revision again, even if the last change was a delete. An idle handle then stops reloading.",
    why: "Systems trim their history all the time, and the next restart must not depend on what was in it.",
    fix: "Read the position from a counter of its own. The newest resource and the newest record can both be gone. `changes` must be able to start at the position that `load` returns, so return the present position of the system, and not that of the last write to the store.",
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
      writeToAnotherStore(),
      compactHistory(),
      reopenAndVerify(),
      waitForReloadsToEnd(),
      rewriteOne({ times: 3 }),
    ),
  }),
]);
