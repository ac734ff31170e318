/** Keeps machine-specific paths out of the repository. */

/** The paths of this checkout and of the user's home directory. */
export interface Machine {
  readonly checkout: string;
  readonly home: string;
}

/** Matches the usual locations of home directories, including the user name. */
const HOMES = String.raw`/(?:root|(?:home|Users)/\w[\w.-]*)/|[A-Za-z]:\\Users\\`;

/** A path must start a word, so that `https://example.org/home/x/` does not match. */
const BEFORE = String.raw`(?<![\w./:\\-])`;

/** One line for each line of the file that names a home directory or this checkout. */
export function machinePathProblems(
  path: string,
  text: string,
  machine: Machine,
): readonly string[] {
  const own = [machine.checkout, machine.home]
    .filter(isSpecific)
    .map((directory) => RegExp.escape(directory));
  const pattern = new RegExp(`${BEFORE}(?:${[...own, HOMES].join("|")})`);
  return text.split("\n").flatMap((line, index) => {
    const found = pattern.exec(line)?.[0];
    return found === undefined ? [] : [`${path}:${index + 1}: path of one machine, ${found}`];
  });
}

/** Whether a path is specific enough to forbid: `/srv/me/engenho` is, and `/app` is not. */
function isSpecific(directory: string): boolean {
  return directory.split("/").length > 2;
}
