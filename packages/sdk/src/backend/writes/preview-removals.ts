/** Asks the driver about the resources that a restore would remove. */

import { referenceKey } from "../../reference/index.ts";
import type { Driver } from "../driver.ts";
import type { StoreState } from "../store-state.ts";
import { withoutEffect } from "../without-effect.ts";
import type { RestoreChecker } from "./restore-checker.ts";
import type { RestorePlan } from "./restore-plan.ts";

/** Reports the warnings of `Driver.previewRemove` through the checker. */
export async function previewRemovals(
  plan: RestorePlan,
  checker: RestoreChecker,
  driver: Driver,
  state: StoreState,
): Promise<void> {
  if (driver.previewRemove === undefined) return;
  const staying = new Set(checker.entries.map(({ ref }) => referenceKey(ref)));
  try {
    for (const ref of await state.references()) {
      if (staying.has(referenceKey(ref)) || plan.isUnseen(ref) || plan.isSkipped(ref)) continue;
      await driver.previewRemove(ref, (warning) => checker.warn(ref, [warning]));
    }
  } catch (error) {
    throw withoutEffect(error);
  }
}
