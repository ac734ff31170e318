/**
 * Records one use of the filesystem backend: the files before, what it read and wrote, and the
 * files after.
 */

import { BackendError, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import type { FileTree } from "./file-tree.ts";
import {
  loadBytes,
  payloadBytes,
  type StoredBytes,
  type StoredPayload,
  storeBytes,
} from "./stored-bytes.ts";

/** A change of a store. */
export type Operation =
  | { readonly apply: StoredPayload; readonly format: string }
  | { readonly delete: ResourceRef }
  | { readonly restore: StoredBytes };

/** The result of reading one resource in one format: its body, or the error code. */
export interface Sight {
  readonly ref: ResourceRef;
  readonly format: string;
  readonly body?: StoredBytes;
  readonly code?: string;
}

/** The record of one handle, from open to close. */
export interface Stage {
  readonly id: string;
  /** The files that it found. */
  readonly before: FileTree;
  /** The error code if the store could not be opened. The fields below are then empty. */
  readonly refused?: string;
  /** What it read. */
  readonly sees: readonly Sight[];
  readonly resourceCount: number;
  /** The writes that it made. All of them succeeded. */
  readonly operations: readonly Operation[];
  /** The files that it left. */
  readonly after: FileTree;
  /** Its final snapshot. Absent if a resource was corrupt. */
  readonly snapshot?: StoredBytes;
}

/** Makes the changes, in order. */
export async function performOperations(
  backend: StoreBackend,
  operations: readonly Operation[],
): Promise<void> {
  for (const operation of operations) {
    if ("apply" in operation) {
      await backend.apply(operation.format, payloadBytes(operation.apply));
    } else if ("delete" in operation) await backend.delete(operation.delete);
    else await backend.restore(loadBytes(operation.restore));
  }
}

/** Reads one resource. */
export async function lookAt(
  backend: StoreBackend,
  { ref, format }: Pick<Sight, "ref" | "format">,
): Promise<Sight> {
  try {
    return { ref, format, body: storeBytes((await backend.get(ref, format)).body) };
  } catch (error) {
    if (!BackendError.is(error)) throw error;
    return { ref, format, code: error.code };
  }
}

/** The contents of packages/backend-fs/test/vectors/rust-roots.json. */
export interface StageVectors {
  readonly about: string;
  /** The Rust crate that the vectors were made with. */
  readonly crate: string;
  readonly stages: readonly Stage[];
}
