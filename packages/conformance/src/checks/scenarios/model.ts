/**
 * The expected contents of a store: a map that receives the same writes, and the history of each
 * resource.
 */

import {
  compareReferences,
  encodeSnapshot,
  type ResourceRef,
  type Revision,
  type StoreBackend,
} from "@engenho/sdk";
import { violate } from "../assertions.ts";
import type { Entry } from "./bodies.ts";
import { describeReference } from "./references.ts";

/** One change of a resource. */
export interface Change {
  /** Undefined for a delete. */
  readonly entry: Entry | undefined;
  /** Undefined until a call or an event has shown it. */
  revision: Revision | undefined;
  /**
   * `made`: the change happened, and watches must deliver it. `unsure`: it may have happened.
   * `renewed`: the content is the same, but a restore or reopen may have given it a new revision.
   */
  readonly how: "made" | "unsure" | "renewed";
  /** The handle that made the change; undefined for a restore or another client. */
  by: StoreBackend | undefined;
  /** Whether the suite corrupted the resource. The model then treats it as missing. */
  readonly isCorruption: boolean;
  /** Its index among all changes of the store. */
  readonly at: number;
  /** The number of the trace line that it belongs to. */
  readonly step: number;
}

/** Optional details of a change. */
type About = Partial<Pick<Change, "revision" | "how" | "by" | "isCorruption">>;

/** The latest change of an existing resource. */
export type Present = Change & { readonly entry: Entry };

/** The model that a store's results are compared with. */
export class Model {
  /** The existing resources, by key. */
  readonly present: Map<string, Present> = new Map();
  /** The key of every change, in order. */
  readonly log: string[] = [];
  /** The number of the current trace line. */
  step = 0;
  /** The highest position that each list scope has reported. */
  readonly positions: Map<string, bigint> = new Map();
  readonly #histories = new Map<string, Change[]>();

  /** Every change of a resource, oldest first. */
  history(key: string): readonly Change[] {
    return this.#histories.get(key) ?? [];
  }

  /** Records a write. Without an entry it is a delete. */
  write(key: string, entry: Entry | undefined, about: About = {}): void {
    const { revision, how = "made", by, isCorruption = false } = about;
    const change: Change = {
      entry,
      revision: undefined,
      how,
      by,
      isCorruption,
      at: this.log.length,
      step: this.step,
    };
    this.#histories.getOrInsert(key, []).push(change);
    this.log.push(key);
    if (revision !== undefined) this.learn(key, change, revision, "the write");
    if (how === "unsure") return;
    if (entry === undefined) this.present.delete(key);
    else this.present.set(key, change as Present);
  }

  /** Replaces all resources with these. */
  restore(entries: ReadonlyMap<string, Entry>): void {
    for (const key of [...this.present.keys()]) if (!entries.has(key)) this.write(key, undefined);
    for (const [key, entry] of entries) {
      const isSame = sameBytes(this.present.get(key)?.entry, entry);
      this.write(key, entry, { how: isSame ? "renewed" : "made" });
    }
  }

  /** Records a reopen, after which revisions may differ. */
  renew(): void {
    for (const [key, { entry }] of this.present) this.write(key, entry, { how: "renewed" });
  }

  /**
   * Records the revision that a call reported for a change. Fails if it contradicts an earlier
   * report or was used before. `source` names that call or event, and `rule` is the requirement
   * that makes it agree with the others.
   */
  learn(key: string, change: Change, revision: Revision, source: string, rule = "CORE-040"): void {
    if (change.revision === revision) return;
    const what = describeReference((change.entry as Entry).ref);
    if (change.revision !== undefined)
      violate(
        rule,
        `${source}: ${what} has revision ${revision}, but an earlier result reported ${change.revision} for the same write (${rule})`,
      );
    if (typeof revision !== "string" || revision === "")
      violate(
        "CORE-040",
        `${what} has revision ${typeof revision === "bigint" ? "of type bigint" : JSON.stringify(revision)}; expected a non-empty string (CORE-040)`,
      );
    const history = this.history(key);
    const index = history.lastIndexOf(change);
    // A renewed change may keep the revision of the last real change.
    const built = history.findLastIndex(({ how }, i) => i <= index && how !== "renewed");
    const isNew = history.every(
      (each, i) => each.revision !== revision || (i >= built && i < index),
    );
    if (!isNew)
      violate(
        "CORE-043",
        `${what} was changed but has revision ${revision}, which it already had before the change (CORE-043)`,
      );
    change.revision = revision;
  }

  /** Revisions that a resource no longer has. */
  staleRevisions(key: string): readonly Revision[] {
    const present = this.present.get(key);
    // Until a call shows the current revision, any of them might be the current one.
    if (present !== undefined && present.revision === undefined) return [];
    const known = this.history(key).flatMap(({ revision }) => revision ?? []);
    return [...new Set(known)].filter((revision) => revision !== present?.revision);
  }

  /** The expected items of a list, in order. */
  listed(kind: string, namespace?: string): readonly Present[] {
    return [...this.present.values()]
      .filter(
        ({ entry: { ref } }) =>
          ref.kind === kind && (namespace === undefined || ref.namespace === namespace),
      )
      .sort((a, b) => compareReferences(a.entry.ref, b.entry.ref));
  }

  /**
   * For each resource, the index in its history of its last change before the store's change number
   * `at`.
   */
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

/** Encodes these entries as a snapshot. */
export function snapshotOf(entries: Iterable<Entry>): Uint8Array {
  return encodeSnapshot([...entries]);
}

/** Whether applying `next` over `there` is `unchanged`. */
export function sameBytes(existing: Entry | undefined, next: Entry): boolean {
  return existing !== undefined && Buffer.compare(existing.envelope, next.envelope) === 0;
}

/** The common prefix of the keys of a kind, or of one of its namespaces. */
export function keyPrefix(kind: string, namespace?: string): string {
  return namespace === undefined ? `${kind}\0` : `${kind}\0${namespace}\0`;
}

/** The inverse of `referenceKey`. */
export function refOf(key: string): ResourceRef {
  const [kind = "", namespace = "", name = ""] = key.split("\0");
  return namespace === "" ? { kind, name } : { kind, name, namespace };
}
