/**
 * Arguments that limit the suite to a few requirements, for tests that only check that an installed
 * command works. The soak runs every requirement instead, at the size of `--quick`, because there
 * are dozens of such runs.
 */

const isSoak = process.env["SOAK"] === "true";
const seed = `--seed=${process.env["SEED"]}`;

/** Covers open, close, apply, samples, reopening and one crash. */
const part = "CORE-(00[1-5]|04[0-2]|061|10[02])";

/** For the `conformance` command. */
export const commandPart: readonly string[] = partWith();

/** @param more Patterns of the ids for which a test exists. */
export function partWith(...more: readonly string[]): readonly string[] {
  return isSoak ? ["--quick", seed] : ["--filter", `/${[part, ...more].join("|")}/`];
}

/** For the `conformance` command: only small stores, and in the soak at most the default size. */
export const quickMode: readonly string[] = isSoak ? ["--no-full", seed] : ["--scenario-seconds=1"];

/** For vitest. It includes the requirement that the manual adds. */
export const vitestPart: readonly string[] = isSoak ? [] : ["--testNamePattern", `${part}|MINE-`];

/** How the command's last line starts when those requirements pass. */
export const partVerdict: string = isSoak ? "Conformant" : "Conformant in what was selected";

/**
 * Rewrites a shell script so that each run of the whole suite runs only those requirements. A smoke
 * run of a module stays whole, because README shows what it prints.
 */
export function withPart(script: string): string {
  const quoted = commandPart.map((word) => ` '${word}'`).join("");
  return script.replace(
    /^npx conformance (?:\.\/(?!.*--smoke)|\w+:|--exec )(?!.*--filter)[^#\n]*/gm,
    (command) => command.trimEnd() + quoted + " ",
  );
}
