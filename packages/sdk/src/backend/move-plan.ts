/** Tells a driver that the resources of a `RemovalPlan` leave for another store. */

import type { RemovalPlan } from "../contract/index.ts";

/** A symbol passes through wrappers that copy the plan, and other backends ignore it. */
const moving = Symbol.for("engenho.movePlan");

/**
 * Marks the plan of a move. A restore's user wants the resources gone. A move's user does not, so
 * the driver must also keep those whose removal would destroy data outside their manifests.
 */
export function asMovePlan(plan: RemovalPlan): RemovalPlan {
  return Object.assign({ [moving]: true }, plan);
}

/** Whether the plan comes from `asMovePlan`. */
export function isMovePlan(plan: RemovalPlan): boolean {
  return moving in plan;
}
