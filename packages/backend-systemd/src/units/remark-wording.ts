/**
 * Words systemd's remarks on a unit without any part of a value, which may be a secret. systemd
 * quotes values anywhere in a message, and may split, unescape or expand them first, so they cannot
 * be cut out.
 */

const lineProblems: readonly (readonly [pattern: RegExp, problem: string])[] = [
  [/^Unknown (key|lvalue)/, "systemd does not know this setting, and ignores it"],
  [/^Unknown section/, "systemd does not know this section, and ignores it"],
  [/^Assignment outside of section/, "systemd ignores a setting before the first section"],
  [/^Missing ('='|key name)/, "systemd ignores a line that is not of the form Key=value"],
  [/^Failed to resolve/, "systemd cannot resolve a specifier: write %% for a percent sign"],
  [/^Invalid environment assignment/, "systemd ignores a word that is not of the form NAME=value"],
  [/^(Invalid syntax|Unbalanced quoting)/, "systemd cannot read its quotes or backslashes"],
  [/^Ignoring unknown escape/, "systemd does not know one of its backslash escapes"],
  [/^Failed to add dependency/, "systemd ignores a word that is not a full unit name"],
  [/not absolute|an absolute path/, "systemd needs an absolute path"],
  [/deprecated|obsolete|legacy|will be removed/, "systemd no longer recommends this"],
  [/not safe|unsafe/, "systemd considers this unsafe"],
];

const advice = "systemd-analyze verify prints the details";

/** The settings that systemd 258 removed, and those that replace them. */
const replacements: ReadonlyMap<string | undefined, string> = new Map([
  ["BlockIOAccounting", "IOAccounting"],
  ["BlockIODeviceWeight", "IODeviceWeight"],
  ["BlockIOReadBandwidth", "IOReadBandwidthMax"],
  ["BlockIOWeight", "IOWeight"],
  ["BlockIOWriteBandwidth", "IOWriteBandwidthMax"],
  ["CPUShares", "CPUWeight"],
  ["MemoryLimit", "MemoryMax"],
  ["StartupBlockIOWeight", "StartupIOWeight"],
  ["StartupCPUShares", "StartupCPUWeight"],
]);

/** Whether the remark is about a setting that only earlier versions of systemd have. */
export function isRemoval(message: string): boolean {
  return /^Support for option \w+= has been removed/.test(message);
}

/** Returns the end of a sentence that names the setting's replacement, or an empty string. */
export function replacementAdvice(key: string | undefined): string {
  const replacement = replacements.get(key);
  return replacement === undefined ? "" : `: use ${replacement}`;
}

/** @param key The setting in that line, if it has one. */
export function lineProblem(message: string, key: string | undefined): string {
  if (isRemoval(message))
    return `systemd has removed this setting, so it has no effect${replacementAdvice(key)}`;
  const known = lineProblems.find(([pattern]) => pattern.test(message));
  if (known === undefined) return `systemd does not accept this value: ${advice}`;
  return `${known[1]}${replacementAdvice(key)}`;
}

/**
 * The results of systemd's checks of a whole unit are fixed sentences, except those with a colon,
 * quotes or a path.
 */
export function unitProblem(message: string): string {
  const isFixed = /^[^:"/]*\. (Refusing|Ignoring)\.$/.test(message);
  return isFixed ? `systemd reports: ${message}` : `systemd does not accept a setting: ${advice}`;
}
