/**
 * Tracks the last known state of each resource file, and derives store changes from new
 * observations.
 */

import { join } from "node:path";
import { referenceKey, type ResourceRef, type StoreChange } from "@engenho/sdk";
import { damagedFile } from "../found-entries.ts";
import type { ReadFailure } from "../fs-error.ts";
import type { FoundTree } from "../load-tree.ts";
import { revisionOf } from "../revision-clock.ts";
import type { StoreIndex } from "../store-index.ts";

/** The mtime and size by which a changed file is detected. */
export interface FileStamp {
  /** In microseconds. */
  readonly modified: number;
  readonly size: number;
}

/** The observed content of a file. */
export type Observation = FileStamp &
  (
    | { readonly type: "resource"; readonly ref: ResourceRef; readonly envelope: Uint8Array }
    | ({ readonly type: "damage" } & ReadFailure)
  );

interface KnownFile extends FileStamp {
  /** Undefined if the file is corrupt. */
  readonly ref: ResourceRef | undefined;
}

/** The resulting store changes, or undefined if only a full reload can determine them. */
type Changes = readonly StoreChange[] | undefined;

/** The known files by path. Keeps the driver's index up to date. */
export class KnownFiles {
  readonly #root: string;
  readonly #index: StoreIndex;
  readonly #files = new Map<string, KnownFile>();

  constructor(root: string, index: StoreIndex) {
    this.#root = root;
    this.#index = index;
  }

  /** The spelling of a path from the disk under which its file is known. */
  spell(path: string): string {
    return this.#index.layout.spell(path);
  }

  paths(): Iterable<string> {
    return this.#files.keys();
  }

  /** Replaces the state with a freshly loaded tree. The index must already reflect that tree. */
  replaceAll({ files, damaged }: FoundTree): void {
    this.#files.clear();
    for (const { path, ref, modified, envelope } of files) {
      this.set(path, ref, { modified, size: envelope.length });
    }
    for (const { path } of damaged) this.#files.set(path, { ref: undefined, ...unknownStamp });
  }

  /** Records a file that this store wrote. */
  set(path: string, ref: ResourceRef, { modified, size }: FileStamp): void {
    this.#files.set(path, { ref, modified, size });
  }

  delete(path: string): void {
    this.#files.delete(path);
  }

  clear(): void {
    this.#files.clear();
  }

  /** The references of all files that are not corrupt. */
  references(): readonly ResourceRef[] {
    return [...this.#files.values()].flatMap(({ ref }) => (ref === undefined ? [] : [ref]));
  }

  /** The absolute paths of corrupt files, as used in `DamagedEntry.where`. */
  damagedPaths(): readonly string[] {
    return [...this.#files].flatMap(([path, { ref }]) =>
      ref === undefined ? [join(this.#root, path)] : [],
    );
  }

  /** Forgets a file's stamp, so that the next scan reads it again. */
  invalidate(path: string): void {
    const file = this.#files.get(path);
    if (file !== undefined) this.#files.set(path, { ref: file.ref, ...unknownStamp });
  }

  /** Whether a file's stamp is unchanged. */
  isUnchanged(path: string, { modified, size }: FileStamp): boolean {
    const file = this.#files.get(path);
    return file !== undefined && file.modified === modified && file.size === size;
  }

  /**
   * Records an observation of a path and returns the resulting changes. Undefined means that the
   * file is gone.
   */
  take(path: string, observation: Observation | undefined): Changes {
    const before = this.#files.get(path);
    if (before === undefined && observation === undefined) return [];
    this.#files.delete(path);
    this.#index.delete(path);
    if (observation === undefined) return this.#gone(before);
    if (observation.type === "damage") return this.#damaged(path, before, observation);
    return this.#holds(path, before, observation);
  }

  #gone(before: KnownFile | undefined): Changes {
    // Reload if the file was corrupt, since its reference is unknown, or if another file holds the
    // same resource.
    if (before?.ref === undefined || this.#index.pathsOf(before.ref).length > 0) return undefined;
    return [{ type: "remove", ref: before.ref }];
  }

  #damaged(
    path: string,
    before: KnownFile | undefined,
    { modified, size, reason, denied }: Observation & { readonly type: "damage" },
  ): Changes {
    this.#files.set(path, { ref: undefined, modified, size });
    this.#index.setDamaged(path);
    if (before?.ref !== undefined && !this.#index.layout.mayHold(path, before.ref))
      return undefined;
    const damaged = damagedFile(this.#root, this.#index.layout, { path, reason, denied });
    return [{ type: "damage", damaged }];
  }

  #holds(
    path: string,
    before: KnownFile | undefined,
    { ref, envelope, modified, size }: Observation & { readonly type: "resource" },
  ): Changes {
    const isElsewhere = this.#index.pathsOf(ref).length > 0;
    this.set(path, ref, { modified, size });
    this.#index.setFound(path, ref);
    if (isElsewhere) return undefined;
    const revision = revisionOf(modified, envelope);
    const put: StoreChange = { type: "put", entry: { ref, envelope, revision } };
    if (before === undefined) return [put];
    if (before.ref === undefined)
      return this.#index.layout.isPlaceOf(path, ref) ? [put] : undefined;
    if (referenceKey(before.ref) === referenceKey(ref)) return [put];
    if (this.#index.pathsOf(before.ref).length > 0) return undefined;
    return [{ type: "remove", ref: before.ref }, put];
  }
}

const unknownStamp: FileStamp = { modified: -1, size: -1 };
