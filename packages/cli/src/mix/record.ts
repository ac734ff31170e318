/** The record in which each part remembers its mix. docs/formats.md describes it. */

import { BackendError } from "@engenho/sdk";

const version = 1;

export interface RecordedPart {
  /** Random, so that a part can be renamed or copied to another server. */
  readonly id: string;
  /** As the cluster file spells it, without secrets. */
  readonly address: string;
  /** The `key` of its location. */
  readonly key: string;
  /** If false, the part is recognised by its key or address. */
  readonly hasRecord: boolean;
}

export interface RecordedRoute {
  readonly kinds?: readonly string[];
  readonly namespaces?: readonly string[];
  /** The part's id, or null for a part whose loss the mix accepts. */
  readonly part: string | null;
}

/** The whole mix. The parts are written one by one, so their copies can differ after a crash. */
export interface Layout {
  /** The copy with the highest generation counts. */
  readonly generation: number;
  /**
   * A generation that every part has reached since resources last changed their place. A store with
   * a lower one is an old copy of a part.
   */
  readonly oldest: number;
  /** False from such a change until `oldest` has been raised. */
  readonly isSettled: boolean;
  /** Identifies the host, cluster file and face that wrote it. */
  readonly writer: string;
  /** Whether the parts had resources before they had records. */
  readonly isAdopted: boolean;
  readonly parts: readonly RecordedPart[];
  /** The last one stands for `otherwise`. */
  readonly routes: readonly RecordedRoute[];
  /** The routes before the last change, and its time in Unix milliseconds. */
  readonly previous: { readonly routes: readonly RecordedRoute[]; readonly until: number } | null;
  readonly unfinished: "move" | "restore" | null;
}

/** A part's place in one mix. */
export interface Membership {
  readonly mix: string;
  /** The part's own id, or null if the layout does not list it. */
  readonly part: string | null;
  /** Null until every new part has its id. */
  readonly layout: Layout | null;
}

export function encodeRecord(mixes: readonly Membership[]): Uint8Array {
  const head = { apiVersion: "engenho.dev/v1", kind: "MixRecord", metadata: { name: "mix" } };
  return Buffer.from(`${JSON.stringify({ ...head, version, mixes }, null, 2)}\n`);
}

/**
 * Returns undefined for a damaged record.
 *
 * @throws BackendError `unsupported` for a record of a later release.
 */
export function decodeRecord(body: Uint8Array, address: string): readonly Membership[] | undefined {
  let record: { readonly version?: unknown; readonly mixes?: unknown } | null;
  try {
    record = JSON.parse(new TextDecoder().decode(body));
  } catch {
    return undefined;
  }
  if (typeof record?.version === "number" && record.version > version) {
    const problem = `${address} has a mix record of version ${record.version}, and this release reads version ${version}`;
    throw new BackendError("unsupported", `${problem}: upgrade engenho`, { verb: "open" });
  }
  const mixes = record?.version === version ? record.mixes : undefined;
  return Array.isArray(mixes) && mixes.every(isMembership) ? mixes : undefined;
}

function isMembership(value: Partial<Membership> | null): value is Membership {
  if (typeof value?.mix !== "string" || value.part === undefined) return false;
  const { layout } = value;
  if (layout === null) return true;
  return (
    typeof layout?.generation === "number" &&
    Array.isArray(layout.routes) &&
    Array.isArray(layout.parts) &&
    layout.parts.every(isRecordedPart)
  );
}

function isRecordedPart(value: Partial<RecordedPart> | null): boolean {
  return [value?.id, value?.address, value?.key].every((field) => typeof field === "string");
}
