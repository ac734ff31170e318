/** Collects a driver's warnings. */

/**
 * The distinct warnings in the given lists, as a field to spread into a result. Drivers in
 * JavaScript may pass anything.
 */
export function warningsOf(...lists: readonly unknown[]): { warnings?: readonly string[] } {
  const warnings = lists
    .flatMap((list): readonly unknown[] => (Array.isArray(list) ? list : []))
    .filter((each) => typeof each === "string");
  return warnings.length === 0 ? {} : { warnings: [...new Set(warnings)] };
}
