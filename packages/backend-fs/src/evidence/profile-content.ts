/** The schema of a profile file: its fields, their order and their allowed values. */

import type { PlatformAdmission } from "./admission.ts";
import type { HostEvidence, StorePathEvidence } from "./platform-evidence.ts";
import { longestName } from "./probes.ts";

/**
 * What a profile records: all probe results and derived guarantees, without the time of the probe.
 */
export interface PlatformProfile {
  readonly host: HostEvidence;
  readonly storePath: StorePathEvidence;
  readonly admission: PlatformAdmission;
}

/** The version of the profile schema. */
export const schemaVersion = 1;

/** The allowed values of a field: one of a list, any non-empty string, or a byte count. */
type Values = readonly string[] | "text" | "bytes";

/** The sections and fields of a profile, in the order used for the checksum. */
const sections = {
  host: { platform: "text", monotonicClock: ["process-local"] },
  storePath: {
    filesystem: "text",
    storage: ["disk", "memory", "network", "unknown"],
    fileSync: ["accepted", "refused"],
    directorySync: ["accepted", "refused"],
    renameOver: ["replaces", "refused"],
    noFollow: ["refuses-links", "follows-links", "no-links"],
    hardLinks: ["made", "refused"],
    positionalReads: ["exact", "wrong"],
    fileTimes: ["microseconds", "coarse"],
    nameBytes: "bytes",
    letterCase: ["distinct", "folded"],
    unicode: ["distinct", "folded", "refused"],
  },
  admission: {
    durability: ["power-loss", "process"],
    persistence: ["assured", "unverified", "not-promised"],
    replacement: ["rename"],
    links: ["refused", "absent"],
  },
} as const satisfies {
  readonly [Part in keyof PlatformProfile]: {
    readonly [Field in keyof PlatformProfile[Part]]: Values;
  };
};

type Section = keyof typeof sections;
const sectionNames = Object.keys(sections) as Section[];

type FileSection = Readonly<Record<string, unknown>>;
/** The parsed content of a profile file, without its fingerprint. */
export interface FileContent {
  readonly schema_version: number;
  readonly [section: string]: unknown;
}

/** Converts a profile to the file's snake_case names and field order. */
export function toContent(profile: PlatformProfile): FileContent {
  const content: Record<string, unknown> = {};
  for (const section of sectionNames) {
    const values: Readonly<Record<string, unknown>> = { ...profile[section] };
    const fields = Object.keys(sections[section]).map((field) => [snakeCase(field), values[field]]);
    content[snakeCase(section)] = Object.fromEntries(fields);
  }
  return { schema_version: schemaVersion, ...content };
}

/** The inverse of {@link toContent}. The content must already be validated. */
export function fromContent(content: FileContent): PlatformProfile {
  const profile: Record<string, unknown> = {};
  for (const section of sectionNames) {
    const values = content[snakeCase(section)] as FileSection;
    const fields = Object.keys(sections[section]).map((field) => [field, values[snakeCase(field)]]);
    profile[section] = Object.fromEntries(fields);
  }
  return profile as unknown as PlatformProfile;
}

/**
 * The fields that could not be probed, and those derived from them. A profile file cannot hold
 * their values.
 */
export function untriedFields(found: PlatformProfile): readonly string[] {
  const content = toContent(found);
  return sectionNames.flatMap((section) => {
    const values = content[snakeCase(section)] as FileSection;
    return Object.entries<Values>(sections[section])
      .map(([field, allowed]) => [snakeCase(field), allowed] as const)
      .filter(([field, allowed]) => !isAllowed(values[field], allowed))
      .map(([field]) => `${snakeCase(section)}.${field}`);
  });
}

/** Describes the first missing, unknown or invalid field, if any. */
export function findInvalidField(content: Readonly<Record<string, unknown>>): string | undefined {
  const known = new Set(["schema_version", ...sectionNames.map(snakeCase)]);
  const unknownSection = Object.keys(content).find((key) => !known.has(key));
  if (unknownSection !== undefined)
    return `it has the unknown field ${formatValue(unknownSection)}`;
  for (const section of sectionNames) {
    const name = snakeCase(section);
    const values = content[name];
    if (!isObject(values)) return `${name} is missing or not an object`;
    const fields: Readonly<Record<string, Values>> = sections[section];
    const names = new Map(
      Object.entries(fields).map(([field, allowed]) => [snakeCase(field), allowed]),
    );
    const unknownField = Object.keys(values).find((key) => !names.has(key));
    if (unknownField !== undefined)
      return `it has the unknown field ${formatValue(`${name}.${unknownField}`)}`;
    for (const [field, allowed] of names) {
      if (!isAllowed(values[field], allowed))
        return `${name}.${field} is ${formatValue(values[field])}`;
    }
  }
  return undefined;
}

function isAllowed(value: unknown, allowed: Values): boolean {
  if (allowed === "bytes")
    return Number.isInteger(value) && Number(value) >= 0 && Number(value) <= longestName;
  if (typeof value !== "string") return false;
  return allowed === "text" ? value !== "" : allowed.includes(value);
}

/** Flattens a profile to `section.field` keys. */
export function flat(content: FileContent): Readonly<Record<string, unknown>> {
  const fields = sectionNames
    .map(snakeCase)
    .flatMap((section) =>
      Object.entries(content[section] as FileSection).map(([field, value]) => [
        `${section}.${field}`,
        value,
      ]),
    );
  return Object.fromEntries(fields) as Readonly<Record<string, unknown>>;
}

/** Whether a value is a JSON object, not an array or null. */
export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function snakeCase(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

/** Formats a value for an error message. */
export function formatValue(value: unknown): string {
  return value === undefined ? "missing" : JSON.stringify(value).slice(0, 80);
}
