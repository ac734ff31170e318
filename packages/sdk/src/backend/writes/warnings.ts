/** Collects the warnings that a driver's methods return. */

/**
 * The distinct warnings in the given results, as a field to spread into a result. Drivers that predate warnings may
 * return anything, so other values are ignored.
 */
export function warningsOf(...results: readonly unknown[]): { warnings?: readonly string[] } {
  const warnings = results.flatMap((result) => {
    if (typeof result !== "object" || result === null || !("warnings" in result)) return [];
    const listed: readonly unknown[] = Array.isArray(result.warnings) ? result.warnings : [];
    return listed.filter((each) => typeof each === "string");
  });
  return warnings.length === 0 ? {} : { warnings: [...new Set(warnings)] };
}
