/**
 * Arguments that narrow the suite to a few requirements. They are for tests that ask whether a command works as installed, on a
 * backend that another test judges whole. `npm run soak` narrows nothing.
 */

const isSoak = process.env["SOAK"] === "true";

/** Opening and closing, applies, samples, a reopening and a sudden end. */
const part = "CORE-(00[1-5]|04[0-2]|061|10[02])";

/** For the `conformance` command. */
export const commandPart: readonly string[] = isSoak ? [] : ["--filter", `/${part}/`];

/** For the `conformance` command where every requirement is to be asked: small stores only. */
export const quickLook: readonly string[] = isSoak ? [] : ["--lives=1"];

/** For vitest. */
export const vitestPart: readonly string[] = isSoak ? [] : ["--testNamePattern", part];

/** How the command's last line begins when that part passes. */
export const partVerdict: string = isSoak ? "Conformant" : "Conformant in what was selected";

/** A shell script in which every run of the whole suite is one of that part. */
export function withPart(script: string): string {
  const quoted = commandPart.map((word) => ` '${word}'`).join("");
  return script.replace(/^npx conformance \.\/(?!.*--filter).*$/gm, (command) => command + quoted);
}
