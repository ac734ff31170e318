/**
 * Profiles: checksummed JSON files that record the probe results and guarantees that a root must
 * have.
 */

import { realpath } from "node:fs/promises";
import { crc32 } from "node:zlib";
import { BackendError } from "@engenho/sdk";
import { fsError, isResourceExhaustion } from "../fs-error.ts";
import { readRegularFile } from "../read-regular-file.ts";
import { admissionOf, obstacles, type PlatformAdmission } from "./admission.ts";
import { storageOf } from "./filesystem-types.ts";
import type { PlatformEvidence } from "./platform-evidence.ts";
import {
  type FileContent,
  findInvalidField,
  flat,
  toContent,
  isObject,
  fromContent,
  type PlatformProfile,
  formatValue,
  schemaVersion,
  untriedFields,
} from "./profile-content.ts";

const maxBytes = 64 * 1024;

/** Builds a profile from probe results and the guarantees derived from them. */
export function profileOf(
  evidence: PlatformEvidence,
  admission: PlatformAdmission,
): PlatformProfile {
  return { host: evidence.host, storePath: evidence.storePath, admission };
}

/**
 * Serialises a profile.
 *
 * @throws BackendError `no_space` if a fact could not be probed because the disk is full.
 */
export function encodeProfile(profile: PlatformProfile): string {
  const content = toContent(profile);
  const fault = findInvalidField(content);
  if (fault !== undefined)
    throw new BackendError(
      "no_space",
      `cannot create a profile on a full disk (${fault}); free some space and retry`,
    );
  const fingerprint_crc32 = fingerprintOf(content);
  return `${JSON.stringify({ ...content, fingerprint_crc32 }, null, 2)}\n`;
}

/**
 * Reads and validates a profile.
 *
 * @throws BackendError `profile_invalid` if it is missing, unreadable, corrupt, inconsistent or of
 *   another version; `unavailable` if the process is out of file descriptors or memory.
 */
export async function readProfile(path: string): Promise<PlatformProfile> {
  let bytes: Uint8Array;
  try {
    // Follow symbolic links, which mounted configuration often uses, but never block on a FIFO.
    ({ bytes } = await readRegularFile(await realpath(path), maxBytes));
  } catch (error) {
    const failure = fsError(error, `read the profile ${path}`);
    if (isResourceExhaustion(error)) throw failure;
    throw new BackendError("profile_invalid", failure.reason, { cause: error });
  }
  let text: string;
  let content: unknown;
  try {
    text = new TextDecoder("utf-8", { fatal: true }).decode(bytes);
    content = JSON.parse(text);
  } catch (error) {
    throw invalid(path, "it is not JSON", error);
  }
  const fault = fileFault(content) ?? duplicateKey(text, content);
  if (fault !== undefined) throw invalid(path, fault);
  return fromContent(content as FileContent);
}

/** A field whose current value differs from the profile. Both values are formatted for display. */
export interface ProfileDifference {
  readonly field: string;
  readonly pinned: string;
  readonly found: string;
}

/** Lists the fields in which two profiles differ. Fields that could not be probed are ignored. */
export function differencesBetween(
  pinned: PlatformProfile,
  found: PlatformProfile,
): readonly ProfileDifference[] {
  const wanted = flat(toContent(pinned));
  const seen = flat(toContent(found));
  const untried = new Set(untriedFields(found));
  return Object.keys(wanted)
    .filter((field) => wanted[field] !== seen[field] && !untried.has(field))
    .map((field) => ({
      field,
      pinned: formatValue(wanted[field]),
      found: formatValue(seen[field]),
    }));
}

/** @throws BackendError `profile_mismatch`, listing every field that differs. */
export function compareProfiles(
  path: string,
  root: string,
  pinned: PlatformProfile,
  found: PlatformProfile,
): void {
  const differences = differencesBetween(pinned, found).map(
    (difference) => `${difference.field} is ${difference.found}, expected ${difference.pinned}`,
  );
  if (differences.length === 0) return;
  throw new BackendError(
    "profile_mismatch",
    `${root} does not match the profile ${path}: ${differences.join("; ")}`,
  );
}

function fileFault(content: unknown): string | undefined {
  if (!isObject(content)) return "it is not a JSON object";
  const { schema_version, fingerprint_crc32, ...rest } = content;
  if (schema_version !== schemaVersion)
    return `its schema_version is ${formatValue(schema_version)}; this release reads ${schemaVersion}`;
  const fault = findInvalidField(rest);
  if (fault !== undefined) return fault;
  const profile = fromContent(content as FileContent);
  if (fingerprint_crc32 !== fingerprintOf(toContent(profile)))
    return "its fingerprint_crc32 does not match its content";
  return contradictionIn(profile);
}

/**
 * JSON.parse keeps only the last of two duplicate keys, so compare the key counts of the text and
 * the result.
 */
function duplicateKey(text: string, content: unknown): string | undefined {
  if (membersIn(text) === membersIn(JSON.stringify(content))) return undefined;
  return "it has a duplicate key";
}

/** Counts the object keys in a JSON text. */
function membersIn(json: string): number {
  const strings = json.matchAll(/"(?:[^"\\]|\\.)*"(?<colon>\s*:)?/g);
  return [...strings].filter(({ groups }) => groups?.["colon"] !== undefined).length;
}

/** Checks that the derived fields of a profile agree with its probe results. */
function contradictionIn({ storePath, admission }: PlatformProfile): string | undefined {
  if (storePath.storage !== storageOf(storePath.filesystem))
    return `it is inconsistent: the storage of ${storePath.filesystem} is not ${formatValue(storePath.storage)}`;
  const [obstacle] = obstacles(storePath, admission.durability);
  if (obstacle !== undefined) return `it is inconsistent: it admits a filesystem that ${obstacle}`;
  const follows = admissionOf(storePath, admission.durability);
  const fields = Object.keys(follows) as (keyof PlatformAdmission)[];
  const field = fields.find((name) => follows[name] !== admission[name]);
  if (field === undefined) return undefined;
  return `it is inconsistent: admission.${field} is ${formatValue(admission[field])}, expected ${formatValue(follows[field])}`;
}

/** IEEE CRC-32 of the compact JSON, with fields in declared order and without the fingerprint. */
function fingerprintOf(content: FileContent): number {
  return crc32(JSON.stringify(content));
}

function invalid(path: string, reason: string, cause?: unknown): BackendError {
  return new BackendError("profile_invalid", `the profile ${path} is invalid: ${reason}`, {
    cause,
  });
}
