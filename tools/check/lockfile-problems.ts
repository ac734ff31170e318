/**
 * Checks that the lockfile installs anywhere: from each user's own registry, and on each platform.
 */

const ADDRESS = /\bhttps?:\/\/\S+/;

/** A package with binaries for Linux, and the start of the name that its siblings share. */
const LINUX_BUILD = /^ {2}'?(\S+?)linux-x64\S*@\d/gm;

const OTHER_PLATFORMS = ["linux-arm64", "darwin-arm64", "darwin-x64", "win32-x64"];

/** One line for each problem of pnpm-lock.yaml. */
export function lockfileProblems(text: string): readonly string[] {
  return [...addressProblems(text), ...platformProblems(text)];
}

function addressProblems(text: string): readonly string[] {
  return text.split("\n").flatMap((line, index) => {
    const address = ADDRESS.exec(line)?.[0];
    return address === undefined
      ? []
      : [`pnpm-lock.yaml:${index + 1}: download address ${address}; the lockfile must have none`];
  });
}

/** pnpm silently leaves out an optional package that the registry does not have yet. */
function platformProblems(text: string): readonly string[] {
  const families = new Set([...text.matchAll(LINUX_BUILD)].map(([, family]) => family));
  return [...families]
    .flatMap((family) => OTHER_PLATFORMS.map((platform) => `${family}${platform}`))
    .filter((name) => !text.includes(name))
    .map((name) => `pnpm-lock.yaml: ${name} is missing; resolve the package that needs it again`);
}
