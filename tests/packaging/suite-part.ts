/**
 * Arguments that narrow the suite to its core profile. They are for tests that ask whether a command works as installed, on a
 * backend that another test judges whole. `npm run soak` narrows nothing.
 */

const isSoak = process.env["SOAK"] === "true";

/** For the `conformance` command. */
export const commandPart: readonly string[] = isSoak ? [] : ["--profile", "core"];

/** For vitest. */
export const vitestPart: readonly string[] = isSoak ? [] : ["--testNamePattern", "CORE-"];

/** How the command's last line begins when that part passes. */
export const partVerdict: string = isSoak ? "Conformant" : "Conformant in what was selected";
