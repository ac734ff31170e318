/**
 * The runtime of this process. It has an entry point of its own and imports nothing, because an old
 * runtime cannot load the rest.
 */

/** Each claims a version of Node, so only its own counts. */
const oldestVersions = { Bun: "1.5", Deno: "2.9.6" };

const other = Object.entries(oldestVersions).find(([each]) => versionOf(each) !== "");
const [name, oldest] = other ?? ["Node", "26"];

/** Such as `Node 26.1.0` or `Bun 1.5.0`. */
export const runtime: string = `${name} ${versionOf(name)}`;

/** Says what to do, if this version is too old. */
export function whyTooOld(): string | undefined {
  // A browser has no version.
  if (versionOf(name) === "" || rankOf(versionOf(name)) >= rankOf(oldest)) return undefined;
  return `${name} ${oldest} or later is required, but this is v${versionOf(name)}: upgrade ${name}`;
}

function versionOf(runtimeName: string): string {
  return globalThis.process?.versions[runtimeName.toLowerCase()] ?? "";
}

function rankOf(version: string): number {
  const [major = 0, minor = 0, patch = 0] = version.split(".").map((part) => parseInt(part, 10));
  return (major * 1_000 + minor) * 1_000 + patch;
}
