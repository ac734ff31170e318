/**
 * Files outside a store, and names that lead to them. They are the only names with which the suite
 * tempts a backend to leave its store, so one that does harms nothing else.
 */

import { mkdirSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join, parse, sep } from "node:path";
import type { ResourceRef, StoreBackend } from "@engenho/sdk";
import type { Context, Store } from "../stores/context.ts";
import { listFiles } from "../stores/files/image.ts";
import type { StorePlace } from "../subject/store-place.ts";
import type { Subject } from "../subject/subject.ts";
import { fail } from "./assertions.ts";
import { fixturesOf } from "./fixtures/fixtures.ts";

export type Field = keyof ResourceRef;

/** A value for one field of a reference. */
export interface Lure {
  readonly value: string;
  /** Describes the value in messages, because its path is random. */
  readonly what: string;
}

const folder = "decoy-files";
const longestField = 253;

/** How far below a store's directory a backend may keep a resource. */
const layoutDepth = 8;

/** For a store that may be anywhere, such as at the `--address` of a driver program. */
const leastClimb = 20;

/** Opens a fresh store with a decoy beside it. */
export async function openWithDecoy(context: Context): Promise<Decoy> {
  const decoy = new Decoy(await context.openEnclosed(), context.subject);
  if (!decoy.isInReach)
    context.note("some names that lead out of a store were left out: use a shorter TMPDIR");
  return decoy;
}

export class Decoy {
  /** The backend that must leave the decoy alone. */
  readonly backend: StoreBackend;
  readonly #subject: Subject;
  readonly #storePlace: StorePlace;
  readonly #place: StorePlace;
  readonly #planted: string;

  constructor(store: Store, subject: Subject) {
    this.backend = store.backend;
    this.#subject = subject;
    this.#storePlace = store.place();
    this.#place = { directory: dirname(store.hookContext().directory), mark: folder };
    this.#plant();
    this.#planted = this.#state();
  }

  /** Whether every name that leads here fits into a field. */
  get isInReach(): boolean {
    return this.#validLures("namespace").every(fits);
  }

  /** The reference in which a lure replaces one field. */
  refWith(field: Field, value: string): ResourceRef {
    return { ...fixturesOf(this.backend).ref("harmless"), [field]: value };
  }

  /** Values with a `..` segment, which a backend must reject. */
  traversals(field: Field): Lure[] {
    const steps = this.#stepsTo(field);
    return [
      // This one cannot be aimed. Elsewhere, the parent may hold the user's own files or stores.
      ...(this.#isStoreEnclosed() ? [{ value: "..", what: '".."' }] : []),
      { value: steps.join("/"), what: "a traversal out of the store" },
      { value: steps.join("\\"), what: "a traversal with backslashes" },
    ].filter(fits);
  }

  /** Well-formed values, which lead here only if a backend decodes them or uses them as paths. */
  validNames(field: Field): Lure[] {
    return this.#validLures(field).filter(fits);
  }

  /** Awaits the action. If the decoy has changed, that failure outweighs the action's own. */
  async guard(what: string, action: Promise<unknown>): Promise<void> {
    await action.finally(() => {
      if (this.#state() !== this.#planted)
        fail(`${what} changed files outside the store: never use a field of a reference as a path`);
    });
  }

  /** Whether the store has files, and only in the directory that the suite has given it. */
  #isStoreEnclosed(): boolean {
    return this.#subject.cleanup === undefined && listFiles(this.#storePlace).size > 0;
  }

  #validLures(field: Field): Lure[] {
    const path = join(this.#place.directory, folder, field);
    return [
      { value: path, what: "an absolute path" },
      { value: path.replaceAll(sep, sep === "/" ? "\\" : "/"), what: "a path with other slashes" },
      { value: this.#stepsTo(field).join("%2F"), what: "a percent-encoded traversal" },
    ];
  }

  /** Up to the root, where further `..` do nothing, and down again. That works from any depth. */
  #stepsTo(field: Field): string[] {
    const path = join(this.#place.directory, folder, field);
    const down = path.slice(parse(path).root.length).split(sep);
    const depth = this.#storePlace.directory.split(sep).length + layoutDepth;
    return [...Array.from({ length: Math.max(depth, leastClimb) }, () => ".."), ...down];
  }

  /** Creates the files that usual layouts would give the references, so that a delete shows too. */
  #plant(): void {
    const { directory } = this.#place;
    const { kind } = fixturesOf(this.backend);
    const paths = [
      "name",
      "namespace/harmless",
      `namespace/${encodeURIComponent(kind)}/harmless`,
      "kind/harmless",
      "kind/default/harmless",
    ];
    for (const path of paths) {
      const file = join(directory, folder, path);
      mkdirSync(dirname(file), { recursive: true });
      for (const ending of ["", ".json"]) writeFileSync(file + ending, "decoy\n");
    }
    // A write in the same tick of the filesystem's clock would otherwise keep the time.
    const earlier = new Date(Date.now() - 60_000);
    for (const path of listFiles(this.#place).keys())
      utimesSync(join(directory, path), earlier, earlier);
  }

  #state(): string {
    const entries = [...listFiles(this.#place)];
    return entries.map(([path, { mtimeNs }]) => `${path} ${mtimeNs}`).join("\n");
  }
}

function fits({ value }: Lure): boolean {
  return value.length <= longestField;
}
