/** What a store has to hold: a map that was given the same writes, and the history of each resource. */

import {
  compareReferences,
  encodeSnapshot,
  type ResourceRef,
  type Revision,
  type StoreBackend,
} from "@engenho/sdk";
import { fail } from "../checkers/assertions.ts";
import { tellReference } from "./references.ts";
import type { Entry } from "./drafts.ts";

/** One change of a resource. */
export interface Change {
  /** Undefined where it was deleted. */
  readonly entry: Entry | undefined;
  /** Undefined until a call or an event has shown it. */
  revision: Revision | undefined;
  /**
   * `made`: it has happened, and watches tell of it. `unsure`: it may have happened. `renewed`: nothing has changed, but the
   * store was restored or opened anew, and may have given another revision.
   */
  readonly how: "made" | "unsure" | "renewed";
  /** The handle that made it; undefined where it was a restore, or another client. */
  by: StoreBackend | undefined;
  /** Its place among the changes of the whole store. */
  readonly at: number;
  /** The line of the story that it belongs to. */
  readonly step: number;
}

/** What is known of a change beside the resource. */
type About = Partial<Pick<Change, "revision" | "how" | "by">>;

/** What is there, of one resource. */
export type Present = Change & { readonly entry: Entry };

/** The reference solution. */
export class Model {
  /** Those that are there. */
  readonly present: Map<string, Present> = new Map();
  /** The key of every change, in their order. */
  readonly log: string[] = [];
  /** The line that the story is at. */
  step = 0;
  /** The highest that each list has had. */
  readonly positions: Map<string, bigint> = new Map();
  readonly #histories = new Map<string, Change[]>();

  /** Every change of a resource, the latest last. */
  history(key: string): readonly Change[] {
    return this.#histories.get(key) ?? [];
  }

  /** Notes a write that has taken effect; without an entry it is a deletion. */
  write(key: string, entry: Entry | undefined, { revision, how = "made", by }: About = {}): void {
    const change: Change = {
      entry,
      revision: undefined,
      how,
      by,
      at: this.log.length,
      step: this.step,
    };
    const history = this.#histories.get(key) ?? [];
    this.#histories.set(key, history);
    history.push(change);
    this.log.push(key);
    if (revision !== undefined) this.learn(key, change, revision);
    if (how === "unsure") return;
    if (entry === undefined) this.present.delete(key);
    else this.present.set(key, change as Present);
  }

  /** Everything is replaced by this. */
  restore(entries: ReadonlyMap<string, Entry>): void {
    for (const key of [...this.present.keys()]) if (!entries.has(key)) this.write(key, undefined);
    for (const [key, entry] of entries) {
      const isSame = sameBytes(this.present.get(key)?.entry, entry);
      this.write(key, entry, { how: isSame ? "renewed" : "made" });
    }
  }

  /** The store was opened anew. */
  renew(): void {
    for (const [key, { entry }] of this.present) this.write(key, entry, { how: "renewed" });
  }

  /** Compares the revision of a change with what is known of it. */
  learn(key: string, change: Change, revision: Revision): void {
    if (change.revision === revision) return;
    const what = tellReference((change.entry as Entry).ref);
    if (change.revision !== undefined)
      fail(`${what} has the revision ${revision}, which was ${change.revision} (CORE-040)`);
    if (typeof revision !== "string" || revision === "")
      fail(`${what} has the revision ${JSON.stringify(revision)} (CORE-040)`);
    const history = this.history(key);
    const index = history.lastIndexOf(change);
    // One that was only renewed may have kept the revision of its last change.
    const made = history.findLastIndex(({ how }, i) => i <= index && how !== "renewed");
    const isNew = history.every(
      (each, i) => each.revision !== revision || (i >= made && i < index),
    );
    if (!isNew)
      fail(`${what} has changed, and has the revision ${revision} that it had before (CORE-043)`);
    change.revision = revision;
  }

  /** Revisions that a resource no longer has. */
  staleRevisions(key: string): readonly Revision[] {
    const present = this.present.get(key);
    // Until it is told, each of them may be the present one.
    if (present !== undefined && present.revision === undefined) return [];
    const known = this.history(key).flatMap(({ revision }) => revision ?? []);
    return [...new Set(known)].filter((revision) => revision !== present?.revision);
  }

  /** What a list of a kind has, in its order. */
  listed(kind: string, namespace?: string): readonly Present[] {
    return [...this.present.values()]
      .filter(
        ({ entry: { ref } }) =>
          ref.kind === kind && (namespace === undefined || ref.namespace === namespace),
      )
      .sort((a, b) => compareReferences(a.entry.ref, b.entry.ref));
  }

  /** Of each resource, the place of the last change before this one of the store. */
  placesBefore(at: number): Map<string, number> {
    const places = [...this.#histories].map(
      ([key, history]) => [key, history.findLastIndex((change) => change.at < at)] as const,
    );
    return new Map(places.filter(([, place]) => place >= 0));
  }

  entries(): Map<string, Entry> {
    return new Map([...this.present].map(([key, { entry }]) => [key, entry]));
  }

  refs(): ResourceRef[] {
    return [...this.present.values()].map(({ entry }) => entry.ref);
  }
}

/** The bytes of a snapshot of these. */
export function snapshotOf(entries: Iterable<Entry>): Uint8Array {
  return encodeSnapshot([...entries]);
}

/** Whether an apply of the second over the first changes nothing. */
export function sameBytes(there: Entry | undefined, next: Entry): boolean {
  return there !== undefined && Buffer.compare(there.envelope, next.envelope) === 0;
}

/** What the keys of a kind begin with, or those in one of its namespaces. */
export function keyPrefix(kind: string, namespace?: string): string {
  return namespace === undefined ? `${kind}\0` : `${kind}\0${namespace}\0`;
}

/** What a key is made of. */
export function refOf(key: string): ResourceRef {
  const [kind = "", namespace = "", name = ""] = key.split("\0");
  return namespace === "" ? { kind, name } : { kind, name, namespace };
}
