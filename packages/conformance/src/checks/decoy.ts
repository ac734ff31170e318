/**
 * The names with which the suite tempts a backend to use them as paths, and what they lead to. A
 * backend may follow only a part of a name, so none climbs to a directory that is not the suite's.
 */

import { existsSync, rmSync } from "node:fs";
import { dirname, extname, join, sep } from "node:path";
import type { ResourceRef, StoreBackend } from "@engenho/sdk";
import type { Context, Store } from "../stores/context.ts";
import { listFiles } from "../stores/files/image.ts";
import {
  makeShortDirectory,
  removeTemporaryDirectory,
} from "../stores/leaks/temporary-directories.ts";
import { sourceOf } from "../subject/subject-source.ts";
import type { Subject } from "../subject/subject.ts";
import { fail } from "./assertions.ts";
import { applyBystander, type Bystander } from "./bystander.ts";
import { decoyFolder, harmlessName, pathAdvice, plantDecoy } from "./decoy-files.ts";
import { fixturesOf } from "./fixtures/fixtures.ts";

export type Field = keyof ResourceRef;

export const fields: readonly Field[] = ["kind", "name", "namespace"];

/** A reference with one tempting field. */
export interface Lure {
  readonly ref: ResourceRef;
  /** Describes that field in messages, because its path may be random. */
  readonly what: string;
}

/** Leaves a store whose resources lie up to three directories deep. Its enclosure is far deeper. */
const climb: readonly string[] = ["..", "..", "..", ".."];

/** Opens a fresh store with a bystander in it and decoys around it, for one check. */
export async function withDecoy(
  context: Context,
  check: (decoy: Decoy) => Promise<void>,
): Promise<void> {
  const store = await context.openEnclosed();
  const bystander = await applyBystander(store);
  const directory = makeShortDirectory();
  try {
    await check(new Decoy(store, context.subject, bystander, directory));
  } finally {
    await removeTemporaryDirectory(directory);
  }
}

export class Decoy {
  /** The backend that must leave the decoys alone. */
  readonly backend: StoreBackend;
  readonly #store: Store;
  readonly #bystander: Bystander;
  /** Where absolute names lead. */
  readonly #directory: string;
  readonly #isEnclosed: boolean;
  readonly #changes: readonly (() => boolean)[];
  #changesInside: readonly (() => boolean)[] = [];
  #guardsBystander = true;

  constructor(store: Store, subject: Subject, bystander: Bystander, directory: string) {
    this.backend = store.backend;
    this.#store = store;
    this.#bystander = bystander;
    this.#directory = directory;
    this.#isEnclosed = isEnclosed(store, subject);
    // Where a climb ends depends on the store's layout.
    const above = climb.map((_, i) => join(store.hookContext().directory, ...climb.slice(i)));
    const { kind } = fixturesOf(this.backend);
    const places = [directory, ...(this.#isEnclosed ? above : [])];
    this.#changes = places.map((place) => plantDecoy(place, kind));
  }

  /** A harmless reference in which this value replaces one field. */
  lure(field: Field, value: string, what: string = JSON.stringify(value)): Lure {
    return { ref: { ...fixturesOf(this.backend).ref(harmlessName), [field]: value }, what };
  }

  /** References with a `..` segment, which a backend must reject. */
  traversals(field: Field): Lure[] {
    const inner = [
      this.#toBystander(field, "/", "a traversal inside the store"),
      this.#toBystander(field, "\\", "a traversal with backslashes inside the store"),
    ];
    if (!this.#isEnclosed) return inner;
    return [
      ...inner,
      this.#outOfStore(field, "/", "a traversal out of the store"),
      this.#outOfStore(field, "\\", "a traversal with backslashes out of the store"),
      // Its last segment leaves the store.
      this.lure(field, "a/.."),
      this.lure(field, ".."),
    ];
  }

  /** Well-formed references, which lead to a decoy only if a backend uses them as paths. */
  validNames(field: Field): Lure[] {
    const path = join(this.#directory, decoyFolder, field);
    const encoded = "a percent-encoded traversal";
    return [
      this.lure(field, path, "an absolute path"),
      this.lure(field, path.replaceAll(sep, sep === "/" ? "\\" : "/"), "a path with other slashes"),
      this.#toBystander(field, "%2F", `${encoded} inside the store`),
      ...(this.#isEnclosed ? [this.#outOfStore(field, "%2F", `${encoded} out of the store`)] : []),
    ];
  }

  /** Awaits the action. If a decoy has changed, that failure outweighs the action's own. */
  async guard(what: string, action: Promise<unknown>): Promise<void> {
    await action.finally(() => {
      if (this.#changes.some((hasChanged) => hasChanged()) || this.#hasFileBesideStore())
        fail(`${what} changed files outside the store: ${pathAdvice}`);
      if (this.#changesInside.some((hasChanged) => hasChanged()))
        fail(`${what} changed a file that is not its resource's: ${pathAdvice}`);
      if (this.#guardsBystander && this.#bystander.hasChanged())
        fail(`${what} changed the files of another resource: ${pathAdvice}`);
    });
  }

  /**
   * Gives a store that is not enclosed a decoy in its own directory, where `join(root, field)`
   * leads. It is there only during the calls, which must be ones that change nothing.
   */
  async whileInsideStore(calls: (field: Field, lure: Lure) => Promise<void>): Promise<void> {
    if (this.#isEnclosed) return;
    const place = this.#store.place();
    const roots = [...listFiles(place)]
      .filter(([path, stats]) => stats.isDirectory() && !path.includes(sep))
      .map(([path]) => join(place.directory, path));
    if (place.mark === "" || roots.length === 0) return;
    try {
      const { kind } = fixturesOf(this.backend);
      this.#changesInside = roots.map((root) => plantDecoy(root, kind));
      for (const field of fields) {
        const value = ["a", "..", decoyFolder, field].join("/");
        await calls(field, this.lure(field, value, "a traversal to another file"));
      }
    } finally {
      this.#changesInside = [];
      for (const root of roots) rmSync(join(root, decoyFolder), { recursive: true, force: true });
    }
  }

  /** From now on, the bystander may change. */
  releaseBystander(): void {
    this.#guardsBystander = false;
  }

  #toBystander(field: Field, separator: string, what: string): Lure {
    const { ref } = this.#bystander;
    return { ref: { ...ref, [field]: ["a", "..", ref[field]].join(separator) }, what };
  }

  #outOfStore(field: Field, separator: string, what: string): Lure {
    return this.lure(field, [...climb, decoyFolder, field].join(separator), what);
  }

  /** A store that gives the bystander `ROOT/bystander.json` may give the name `.` `ROOT.json`. */
  #hasFileBesideStore(): boolean {
    const { directory, mark } = this.#store.place();
    return this.#bystander.files.some((file) => {
      const isInRoot = file.split(sep).length === (mark === "" ? 1 : 2);
      const beside = dirname(join(directory, file)) + extname(file);
      return isInRoot && extname(file) !== "" && existsSync(beside);
    });
  }
}

/** Whether the store keeps its data only in memory, or in the directory that the suite gave it. */
function isEnclosed(store: Store, subject: Subject): boolean {
  const source = sourceOf(subject);
  const hasAddress = source !== undefined && "exec" in source && source.template !== undefined;
  if (subject.cleanup !== undefined || hasAddress) return false;
  return store.backend.capabilities.durability === "none" || listFiles(store.place()).size > 0;
}
