/** Reads and writes `{root}/_meta.json`, which holds `format_version` and `face_name`. */

import { join } from "node:path";
import { BackendError } from "@engenho/sdk";
import type { DurableTree } from "./durable-tree.ts";
import { latestTime, storableTime } from "./file-operations.ts";
import { errnoOf } from "./errno.ts";
import { fsError } from "./fs-error.ts";
import { missingAttributes } from "./git-attributes.ts";
import { metaFile } from "./internal-directories.ts";
import { readRegularFile } from "./read-regular-file.ts";

/** The layout version that this release reads and writes. */
const formatVersion = 1;
const maxBytes = 64 * 1024;

/** The metadata that the store uses. Other keys in the file are preserved. */
export interface StoreMeta {
  readonly faceName: string;
  /** The file's mtime in microseconds. Undefined for a new store. */
  readonly modified?: number;
}

/**
 * Reads the metadata file, or returns undefined if there is none.
 *
 * @throws BackendError `corrupt` if it is invalid, `unsupported` for another format version, or
 *   `conflict` if it is not a regular file.
 */
export async function readMeta(root: string): Promise<StoreMeta | undefined> {
  const path = join(root, metaFile);
  let bytes: Uint8Array;
  let modified: number;
  try {
    ({ bytes, modified } = await readRegularFile(path, maxBytes));
  } catch (error) {
    if (errnoOf(error) === "ENOENT") return undefined;
    if (BackendError.is(error, "too_large")) throw damaged(path, error.reason);
    throw fsError(error, `read ${path}`);
  }
  return { ...parseMeta(bytes, path), modified };
}

/**
 * Checks at open that the file's mtime can be set, which every write needs, by setting it to its
 * current value.
 *
 * @throws BackendError `permission_denied` if the file belongs to another user.
 */
export async function checkMetaOwnership(
  tree: DurableTree,
  { modified = 0 }: StoreMeta,
): Promise<void> {
  const time = storableTime(modified <= latestTime ? modified : Date.now() * 1000);
  try {
    await tree.setModified(metaFile, time, { syncs: false });
  } catch (error) {
    if (!BackendError.is(error, "permission_denied")) throw error;
    const advice =
      "the store must set its modification time, so chown it to the user that opens the store";
    const path = tree.absolute(metaFile);
    throw new BackendError("permission_denied", `${path} belongs to another user: ${advice}`, {
      outcome: "none",
      cause: error,
    });
  }
}

/** Durably writes the metadata file of a new store, and its `.gitattributes`. */
export async function writeMeta(tree: DurableTree, { faceName }: StoreMeta): Promise<void> {
  const content = { format_version: formatVersion, face_name: faceName };
  const bytes = new TextEncoder().encode(`${JSON.stringify(content, null, 2)}\n`);
  // Not in _tmp, which may be a foreign directory until the store exists.
  const temporary = `${metaFile}.tmp`;
  if (await tree.hasFile(temporary)) await tree.removeFiles([temporary]);
  await tree.createFiles([
    { path: temporary, bytes, purpose: metaFile },
    ...(await missingAttributes(tree)),
  ]);
  await tree.moveFile(temporary, metaFile);
}

function parseMeta(bytes: Uint8Array, path: string): StoreMeta {
  let meta: unknown;
  try {
    meta = JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes));
  } catch (error) {
    throw damaged(path, "it is not JSON", error);
  }
  if (typeof meta !== "object" || meta === null) throw damaged(path, "it is not a JSON object");
  const version = "format_version" in meta ? meta.format_version : undefined;
  if (!Number.isSafeInteger(version)) throw damaged(path, "it has no integer format_version");
  if (version !== formatVersion) {
    const versions = `format version ${String(version)}; this release reads ${formatVersion}`;
    throw new BackendError("unsupported", `${path} has ${versions}`);
  }
  const faceName = "face_name" in meta ? meta.face_name : undefined;
  if (typeof faceName !== "string") throw damaged(path, "it has no face_name");
  return { faceName };
}

function damaged(path: string, reason: string, cause?: unknown): BackendError {
  return new BackendError("corrupt", `${path} is corrupt: ${reason}`, { cause });
}
