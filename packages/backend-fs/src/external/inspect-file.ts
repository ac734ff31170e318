/** Reads the current state of one path without following symbolic links. */

import { lstat } from "node:fs/promises";
import { posix } from "node:path";
import { checkReference, decodeEnvelope } from "@engenho/sdk";
import type { DurableTree } from "../durable-tree.ts";
import { modifiedOf } from "../file-operations.ts";
import { errnoOf } from "../errno.ts";
import { fsError, isResourceExhaustion, readFailure } from "../fs-error.ts";
import { maxFileBytes, isForeignIfUnreadable } from "../load-tree.ts";
import { readRegularFile } from "../read-regular-file.ts";
import type { FileStamp, Observation } from "./known-files.ts";

/**
 * Returns the file's content, `unchanged` if its stamp is the known one, or undefined if there is
 * no file.
 *
 * @throws The system error if the process is out of file descriptors or memory.
 */
export async function inspectFile(
  tree: DurableTree,
  path: string,
  isUnchanged: (stamp: FileStamp) => boolean,
): Promise<Observation | "unchanged" | undefined> {
  let stamp: FileStamp = { modified: 0, size: 0 };
  try {
    if (!(await tree.hasDirectory(posix.dirname(path)))) return undefined;
    const found = await lstat(tree.absolute(path), { bigint: true });
    if (!found.isFile()) return undefined;
    stamp = { modified: modifiedOf(found), size: Number(found.size) };
    if (isUnchanged(stamp)) return "unchanged";
    const { bytes: envelope, modified } = await readRegularFile(tree.absolute(path), maxFileBytes);
    stamp = { modified, size: envelope.length };
    const ref = checkReference(decodeEnvelope(envelope).ref);
    return { type: "resource", ref, envelope, ...stamp };
  } catch (error) {
    if (isResourceExhaustion(error)) throw error;
    // The file is gone, or it or a parent directory was replaced by a symbolic link or another kind
    // of file.
    if (["ENOENT", "ELOOP", "ENOTDIR"].includes(errnoOf(error) ?? "")) return undefined;
    const failure = fsError(error, "read it");
    if (failure.code === "conflict" || isForeignIfUnreadable(path)) return undefined;
    return { type: "damage", ...readFailure(failure), ...stamp };
  }
}
