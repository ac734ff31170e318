/** Refuses old runtimes. It imports nothing, because they cannot load the rest of the suite. */

/** Each claims a version of Node, so only its own counts. */
const oldestVersions = { Bun: "1.5", Deno: "2.9.6" };

/** Says what is needed, if this version of Node, Bun or Deno is too old. */
export function whyTooOld(): string | undefined {
  const other = Object.entries(oldestVersions).find(([name]) => versionOf(name) !== "");
  const [name, oldest] = other ?? ["Node", "26"];
  if (rankOf(versionOf(name)) >= rankOf(oldest)) return undefined;
  return `this is ${name} ${versionOf(name)}; ${oldest} or newer is needed`;
}

function versionOf(name: string): string {
  return process.versions[name.toLowerCase()] ?? "";
}

function rankOf(version: string): number {
  const [major = 0, minor = 0, patch = 0] = version.split(".").map((part) => parseInt(part, 10));
  return (major * 1_000 + minor) * 1_000 + patch;
}
