/**
 * Shortens runs of the conformance suite that repeat what a shipped backend's own run covers, such
 * as those of examples and other platforms.
 */

const lastDigits = ["147", "258", "0369"];

/**
 * Arguments of the `conformance` command that select about a third of the requirements. `SEED`
 * decides which third. The soak gets no arguments, and so runs them all.
 *
 * @param always Ids, or patterns of ids, that are selected too.
 */
export function suiteShare(...always: readonly string[]): readonly string[] {
  if (process.env["SOAK"] === "true") return [];
  const digits = lastDigits[Number(process.env["SEED"] ?? 0) % lastDigits.length];
  const patterns = [`[A-Z]+-\\d+[${digits}]`, ...always];
  return ["--filter", `/^(${patterns.join("|")})$/`];
}
