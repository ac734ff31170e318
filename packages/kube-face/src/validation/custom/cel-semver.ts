/** Kubernetes' CEL functions for semantic versions, whose numbers have 64 bits. */

import { type CelFunc, celFunc, CelScalar, type CelValue } from "@bufbuild/cel";
import { OpaqueType } from "./cel-opaque.ts";

const { BOOL, DYN, STRING } = CelScalar;

type Part = bigint | string;

/** Build metadata is left out, because it does not count in comparisons. */
interface Version {
  readonly major: bigint;
  readonly minor: bigint;
  readonly patch: bigint;
  readonly prerelease: readonly Part[];
}

const syntax = /^(\d+)\.(\d+)\.(\d+)(?:-([\da-z.-]+))?(?:\+([\da-z.-]+))?$/i;

function isNumber(part: string): boolean {
  return /^\d+$/.test(part);
}

function isValidPart(part: string): boolean {
  if (!isNumber(part)) return part !== "";
  return /^(?:0|[1-9]\d{0,19})$/.test(part) && BigInt(part) < 2n ** 64n;
}

/** Removes a `v` and leading zeros, and adds a missing minor and patch. */
function normalize(text: string): string {
  const [major = "", minor = "0", patch = "0", ...rest] = text.replace(/^v/, "").split(".");
  const withoutZeros = (part: string): string =>
    part.length > 1 ? part.replace(/^0+/, "").replace(/^(?!\d)/, "0") : part;
  return [major, minor, [patch, ...rest].join(".")].map(withoutZeros).join(".");
}

/** Returns undefined if the text is not a version. */
function parseVersion(text: string, normalizes: boolean): Version | undefined {
  const match = syntax.exec(normalizes ? normalize(text) : text);
  const [, major = "", minor = "", patch = "", prerelease, build] = match ?? [];
  const parts = prerelease?.split(".") ?? [];
  if (![major, minor, patch, ...parts].every(isValidPart)) return undefined;
  if (build?.split(".").includes("") === true) return undefined;
  return {
    major: BigInt(major),
    minor: BigInt(minor),
    patch: BigInt(patch),
    prerelease: parts.map((part) => (isNumber(part) ? BigInt(part) : part)),
  };
}

/** A number comes before a word, and a list before a longer one that starts with it. */
function compareParts(left: readonly Part[], right: readonly Part[]): number {
  for (const [index, part] of left.entries()) {
    const other = right[index];
    if (other === undefined) break;
    if (typeof part !== typeof other) return typeof part === "bigint" ? -1 : 1;
    if (part !== other) return part < other ? -1 : 1;
  }
  return left.length - right.length;
}

function numbersOf({ major, minor, patch }: Version): readonly Part[] {
  return [major, minor, patch];
}

function compare(left: Version, right: Version): number {
  const byNumbers = compareParts(numbersOf(left), numbersOf(right));
  if (byNumbers !== 0) return byNumbers;
  const byPrerelease = compareParts(left.prerelease, right.prerelease);
  // A release comes after its prereleases.
  const hasRelease = left.prerelease.length === 0 || right.prerelease.length === 0;
  return hasRelease ? -byPrerelease : byPrerelease;
}

const versions = new OpaqueType<Version>("kubernetes.Semver", {
  identify: (version) => [...numbersOf(version), ...version.prerelease],
  compare,
});

function toVersion(text: string, normalizes = false): CelValue {
  const version = parseVersion(text, normalizes);
  if (version === undefined) throw new Error("not a semantic version such as 1.2.3");
  return versions.wrap(version);
}

function isVersion(text: string, normalizes = false): boolean {
  return parseVersion(text, normalizes) !== undefined;
}

export const semverFunctions: readonly CelFunc[] = [
  celFunc("semver", [STRING], DYN, toVersion),
  celFunc("semver", [STRING, BOOL], DYN, toVersion),
  celFunc("isSemver", [STRING], BOOL, isVersion),
  celFunc("isSemver", [STRING, BOOL], BOOL, isVersion),
  ...versions.getters({
    major: ({ major }) => BigInt.asIntN(64, major),
    minor: ({ minor }) => BigInt.asIntN(64, minor),
    patch: ({ patch }) => BigInt.asIntN(64, patch),
  }),
];
