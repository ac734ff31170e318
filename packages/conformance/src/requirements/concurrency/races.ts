/** CONC: writes that want the same revision. */

import { fill, race, scripted, times } from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { takesConditions } from "../takes-anything.ts";
import { concurrencyMust } from "./must.ts";

export const concurrencyRaceRequirements: readonly Requirement[] = [
  concurrencyMust({
    id: "CONC-004",
    title:
      "Of several applies and deletes over one revision at once, exactly one takes effect; the others are `conflict`, a delete of what is deleted `not_found`.",
    why: "One client is told that it has deleted what another is told to have replaced.",
    fix: "Compare the revision and write in one step, under the lock or in the statement that also changes it.",
    check: scripted(fill, ...times(8, [race, 4])),
    appliesTo: takesConditions("replace", "delete"),
  }),
];
