/** What `apply`, `get`, `watch` and `delete` need of a kind, whichever system it belongs to. */

import type { ReadManifest } from "../read-files.ts";
import type { Table } from "../table-text.ts";

/** Some objects of a kind. */
export interface Query {
  /** Undefined where the user named none; each kind has its default. */
  readonly namespace?: string | undefined;
  readonly allNamespaces?: boolean;
  readonly name?: string | undefined;
  readonly labels?: string | undefined;
}

export interface KindEvent {
  /** `ADDED`, `MODIFIED`, `DELETED` or `RESET`. */
  readonly type: string;
  /** A {@link Table} of one row, or the object. */
  readonly object: unknown;
  /** The whole event in JSON, with numbers that JavaScript cannot hold. */
  readonly text: string;
}

export interface Kind {
  readonly group: string;
  readonly apiVersion: string;
  readonly kind: string;
  readonly isNamespaced: boolean;
  /** Plural, singular, then short names. */
  readonly names: readonly string[];
  readonly categories: readonly string[];
  apply(
    manifest: ReadManifest,
    namespace: string | undefined,
  ): Promise<"created" | "configured" | "unchanged">;
  /** @throws BackendError `not_found` for a name that is missing. */
  table(query: Query): Promise<Table>;
  /** An object or a list of `items` in JSON, or jobs in HCL. */
  text(query: Query, format: "json" | "hcl"): Promise<string>;
  /** Ends when the signal is aborted. */
  watch(query: Query, form: "table" | "object", signal: AbortSignal): AsyncIterable<KindEvent>;
  /** Finalizers may keep the object for longer. */
  delete(query: Query): Promise<void>;
}

/** `deployment.apps/web` */
export function nameOf({ group, names }: Kind, name: string): string {
  return `${names[1]}${group === "" ? "" : `.${group}`}/${name}`;
}
