/**
 * The layout for disks that ignore letter case, or that refuse the names that Windows refuses.
 *
 * It needs no format version of its own: an envelope identifies its resource, so every release
 * reads a file at any path, and moves it to the canonical one when it is written.
 */

import type { DamagedEntry, ResourceRef } from "@engenho/sdk";
import {
  clusterDirectory,
  encodeSegment,
  envelopeExtension,
  hashedSegment,
  knownReference,
  Layout,
  nameLimit,
  type PlacedFile,
  possiblePaths,
  segmentLimit,
} from "./layout.ts";

/** What a disk cannot do with file names. */
export interface NameRules {
  /** `Web` and `web` name one file. */
  readonly foldsCase: boolean;
  /** A name cannot contain `:`, and cannot be that of a device, such as `aux`. */
  readonly windowsNames: boolean;
}

/** A top-level directory on a disk that ignores case. */
interface KindDirectory {
  /** Its name in paths, which does not change while the store is open. */
  readonly name: string;
  /** The encoded kind that it belongs to. Undefined until that is known. */
  owner: string | undefined;
}

/** Windows reserves these with any extension. */
const deviceName = /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i;

/**
 * Where case is ignored, the index, the journal and a restore still compare paths as strings. So
 * each file has exactly one spelling here:
 *
 * - Capital letters in names and namespaces are percent-encoded. Kubernetes names have none.
 * - Kinds keep their capitals. Of kinds that differ only in case, the first gets the readable
 *   directory, and the others get hashed ones.
 * - A path that is found on the disk is respelled by {@link spell}.
 */
export class RestrictedLayout extends Layout {
  readonly #rules: NameRules;
  /** By their name in lower case. */
  readonly #kinds = new Map<string, KindDirectory>();
  /** These keep their hashed directory, or they would claim the corrupt files of another kind. */
  readonly #hashedKinds = new Set<string>();
  /**
   * Paths of files that do not belong there, such as `Web.envelope` in a store that was copied from
   * another disk. The resource that belongs there, `web`, gets a hashed name instead.
   */
  readonly #occupied = new Set<string>();
  /** The paths of corrupt files as the disk lists them, which may tell their references. */
  readonly #listed = new Map<string, string>();

  constructor(rules: NameRules) {
    super();
    this.#rules = rules;
  }

  override pathOf(ref: ResourceRef): string {
    const directory = this.#claimDirectory(ref.kind);
    const [readable, hashed] = this.#pathsIn(directory, ref);
    return this.#occupied.has(readable) ? hashed : readable;
  }

  override possiblePaths(ref: ResourceRef): readonly string[] {
    const directories = [this.#encode(ref.kind, segmentLimit, false), hashedSegment(ref.kind)];
    const own = directories.flatMap((directory) => this.#pathsIn(directory, ref));
    return [...own, ...possiblePaths(ref)].map((path) => this.#respell(path));
  }

  override knownReference(path: string): DamagedEntry["known"] {
    const listed = this.#listed.get(path) ?? path;
    const { kind, namespace, name } = knownReference(listed);
    const [top = ""] = listed.split("/");
    const owner = this.#rules.foldsCase ? this.#kinds.get(lowerCase(top))?.owner : kind;
    // With an escape, a segment could come from this layout or from the Rust implementation's.
    const isPlain = (text: string | null | undefined): boolean =>
      text !== undefined && text?.includes("%") !== true;
    const known = Object.entries({ kind: kind && owner, namespace, name });
    return Object.fromEntries(known.filter(([, text]) => isPlain(text)));
  }

  override spell(path: string): string {
    const [top = "", below] = path.split("/");
    if (this.#rules.foldsCase && below !== undefined && !this.#kinds.has(lowerCase(top))) {
      // Some disks list every name in lower case, which then says nothing about the kind.
      const owner = top === lowerCase(top) ? undefined : top;
      this.#kinds.set(lowerCase(top), { name: top, owner });
    }
    return this.#respell(path);
  }

  override adoptFile<File extends PlacedFile>(file: File): File {
    const path = this.spell(file.path);
    const directory = this.#claimDirectory(file.ref.kind, !path.startsWith("%-"));
    const [readable] = this.#pathsIn(directory, file.ref);
    if (path !== readable) this.#occupied.add(path);
    return { ...file, path, isStray: path !== readable };
  }

  override adoptDamaged(listed: string): string {
    const path = this.spell(listed);
    this.#listed.set(path, listed);
    if (hasCapitalBelowKind(listed) && path !== listed) this.#occupied.add(path);
    return path;
  }

  #claimDirectory(kind: string, hasReadableFile: boolean = false): string {
    const segment = this.#encode(kind, segmentLimit, false);
    if (!this.#rules.foldsCase) return segment;
    const directory = this.#kinds.get(lowerCase(segment)) ?? { name: segment, owner: undefined };
    if (directory.owner === undefined && !hasReadableFile && this.#kinds.has(hashedSegment(kind)))
      this.#hashedKinds.add(kind);
    if (this.#hashedKinds.has(kind)) return hashedSegment(kind);
    this.#kinds.set(lowerCase(segment), directory);
    directory.owner ??= segment;
    return directory.owner === segment ? directory.name : hashedSegment(kind);
  }

  #pathsIn(directory: string, { namespace, name }: ResourceRef): readonly [string, string] {
    const { foldsCase } = this.#rules;
    const below =
      namespace === undefined ? clusterDirectory : this.#encode(namespace, segmentLimit, foldsCase);
    const pathWith = (segment: string): string =>
      `${directory}/${below}/${segment}${envelopeExtension}`;
    return [pathWith(this.#encode(name, nameLimit, foldsCase)), pathWith(hashedSegment(name))];
  }

  #encode(text: string, limit: number, escapesCapitals: boolean): string {
    let segment = encodeSegment(text, limit);
    if (escapesCapitals)
      segment = segment.replaceAll(/%..|[A-Z]/g, (part) => (part[0] === "%" ? part : escape(part)));
    if (this.#rules.windowsNames) {
      segment = segment.replaceAll(":", escape);
      if (deviceName.test(segment)) segment = segment.replace(/^./, escape);
    }
    return segment.length <= limit ? segment : hashedSegment(text);
  }

  #respell(path: string): string {
    if (!this.#rules.foldsCase) return path;
    const [top = "", ...below] = path.split("/");
    const segments = below.map((segment) =>
      lowerCase(segment).replaceAll(/%[0-9a-f]{2}/g, (code) => code.toUpperCase()),
    );
    const isHashed = top.startsWith("%-");
    const directory = isHashed ? lowerCase(top) : (this.#kinds.get(lowerCase(top))?.name ?? top);
    return [directory, ...segments].join("/");
  }
}

function escape(character: string): string {
  return `%${character.charCodeAt(0).toString(16).toUpperCase()}`;
}

/** Only ASCII letters: disks disagree about the others. */
function lowerCase(text: string): string {
  return text.replaceAll(/[A-Z]+/g, (letters) => letters.toLowerCase());
}

function hasCapitalBelowKind(path: string): boolean {
  return /\/.*[A-Z]/.test(path.replaceAll(/%../g, ""));
}
