/** Identifies an unexpected body as another version of its resource. */

import { referenceKey, type Resource, type ResourceFormat, type StoreBackend } from "@engenho/sdk";
import { show, violate } from "../assertions.ts";
import type { Entry } from "./bodies.ts";
import { assertShows, showsEntry } from "./shows-entry.ts";
import type { WatchHost } from "./watch-host.ts";

type Store = Pick<WatchHost, "backend" | "bodies" | "model">;

interface Source {
  readonly backend?: StoreBackend;
  /** The requirement that another version violates. */
  readonly rule?: string;
}

/**
 * Like `assertShows`. If the read shows another version, the message names it instead of comparing
 * bytes.
 */
export function assertShowsVersion(
  store: Store,
  entry: Entry,
  format: ResourceFormat,
  read: Resource,
  what: string,
  { backend = store.backend, rule = "CORE-051" }: Source = {},
): void {
  try {
    assertShows(backend, entry, format, read, what);
  } catch (error) {
    // With the right body in the wrong format, the original message is the precise one.
    const other = showsEntry(backend, entry, read.format, read, what)
      ? undefined
      : describeVersion(store, read, entry);
    if (other === undefined) throw error;
    violate(rule, `${what}: expected the body (${entry.text}), got ${other}`);
  }
}

/** Describes where an unexpected body came from. */
export function describeOrigin(store: Store, read: Resource): string {
  return describeVersion(store, read) ?? describeUnknownBody(store, read);
}

function describeVersion(
  { backend, bodies, model }: Store,
  read: Resource,
  expected?: Entry,
): string | undefined {
  const isShown = (entry: Entry | undefined): boolean =>
    entry !== undefined && showsEntry(backend, entry, read.format, read, "");
  const history = model.history(referenceKey(read.ref));
  const at = history.findLastIndex(({ entry, how }) => how !== "renewed" && isShown(entry));
  const change = history[at];
  if (change === undefined) {
    const entry = bodies.generatedFor(read.ref).find(isShown);
    if (entry === undefined) return undefined;
    return `the body (${entry.text}) of a write or restore that was rejected or had not been acknowledged`;
  }
  const isNewer = history.slice(at).every(({ entry }) => entry !== expected);
  const age = expected === undefined ? "" : isNewer ? "newer " : "older ";
  return `the ${age}body from step ${change.step} (${change.entry?.text})`;
}

function describeUnknownBody({ bodies }: Store, { ref, body }: Resource): string {
  const start = `a body of ${body.length} bytes that was never written to it`;
  const sharedLength = (bytes: Uint8Array): number => {
    const at = body.findIndex((byte, i) => byte !== bytes[i]);
    return at < 0 ? body.length : at;
  };
  const [closest] = bodies
    .generatedFor(ref)
    .flatMap((entry) => [entry.envelope, entry.payload].map((bytes) => ({ entry, bytes })))
    .toSorted((a, b) => sharedLength(b.bytes) - sharedLength(a.bytes));
  const shared = closest === undefined ? 0 : sharedLength(closest.bytes);
  if (closest === undefined || shared === 0) return `${start}: ${showText(body)}`;
  const rest = shared === body.length ? "ends" : `has ${showText(body.subarray(shared))}`;
  return `${start}: it has the first ${shared} of the ${closest.bytes.length} bytes of (${closest.entry.text}), and then ${rest}`;
}

/** Field names and values are legible even inside CBOR. */
function showText(bytes: Uint8Array): string {
  return show(
    Buffer.from(bytes.subarray(0, 150))
      .toString("latin1")
      .replaceAll(/[^ -~]/g, "·"),
  );
}
