/** Finds what lies elsewhere than the routes say, as after a change of the routes. */

import {
  BackendError,
  decodeEnvelope,
  decodeSnapshot,
  type Domain,
  encodeEnvelope,
  formatReference,
  referenceKey,
  type Resource,
  type ResourceFormat,
  type ResourceRef,
  type Revision,
  type StoreBackend,
  type WriteOptions,
} from "@engenho/sdk";
import { takesEnvelopes } from "./draft.ts";
import { entryOf } from "./kinds.ts";
import type { Placement } from "./routing.ts";

interface Misplaced {
  /** As it is stored. */
  readonly ref: ResourceRef;
  readonly envelope: Uint8Array;
  readonly from: StoreBackend;
  /** As the mix addresses it: it may have been stored before there was a default namespace. */
  readonly full: ResourceRef;
  readonly to: StoreBackend;
}

/** How many an error names. */
const mostNamed = 10;

/** @throws BackendError `conflict` naming what is misplaced, or what the mix does not hold. */
export async function refuseMisplaced(placement: Placement, domain: Domain): Promise<void> {
  const found = await findMisplaced(placement, domain);
  if (found.length === 0) return;
  const named = list(
    found.map(({ ref, from, full, to }) => {
      const place = full.namespace === ref.namespace ? "" : `${formatReference(full)} in `;
      return `${formatReference(ref)} is in ${from.name}, not ${place}${to.name}`;
    }),
  );
  const reason = `the routes lead elsewhere than to what is stored: ${named}`;
  throw new BackendError("conflict", `${reason}; misplaced: "move" moves it`, { verb: "open" });
}

/**
 * Moves it to where the routes say. A move that was interrupted has left a resource in both places, and is finished.
 *
 * @throws BackendError `conflict` where another resource is in the way, others write to it meanwhile, or the mix does not hold it.
 */
export async function moveMisplaced(placement: Placement, domain: Domain): Promise<void> {
  const keyOf = ({ from, ref }: Misplaced): string =>
    `${placement.parts.indexOf(from)} ${referenceKey(ref)}`;
  const revisions = new Map<string, Revision>();
  for (const one of await findMisplaced(placement, domain)) {
    const isNative = takesEnvelopes(one.from, one.ref.kind);
    const format = isNative ? "native" : (decodeEnvelope(one.envelope).format ?? "yaml");
    const here = await find(one.from, one.ref, format);
    if (here !== undefined) revisions.set(keyOf(one), here.revision);
  }
  if (revisions.size === 0) return;
  // Read again behind the revisions: what others write after this is not what was moved, and is not deleted.
  for (const one of await findMisplaced(placement, domain)) {
    const revision = revisions.get(keyOf(one));
    if (revision !== undefined) await move(one, revision);
  }
}

async function move(
  { ref, envelope, from, full, to }: Misplaced,
  revision: Revision,
): Promise<void> {
  const isSameReference = full.namespace === ref.namespace;
  const body = isSameReference
    ? envelope
    : encodeEnvelope({ ...decodeEnvelope(envelope), ref: full });
  const there = await find(to, full, "native");
  if (there === undefined) await to.apply("native", body, onlyOver(to, ref, "create", "absent"));
  else if (!isSame(there.body, body)) {
    const reason = `${formatReference(ref)} is in ${from.name} and, with other content, in ${to.name}: delete one of them`;
    throw new BackendError("conflict", reason, { verb: "open", ref });
  } else if (
    to.capabilities.sharing === "shared" &&
    there.revision === revision &&
    isSameReference
  ) {
    // Two addresses of one server look like an interrupted move, and the delete would take the only copy.
    const reason = `${formatReference(ref)} has the same revision in ${from.name} and ${to.name}: if they are one store, open it once; if not, delete it from the first`;
    throw new BackendError("conflict", reason, { verb: "open", ref });
  }
  await from.delete(ref, onlyOver(from, ref, "delete", revision));
}

/** Keeps a write from going over what others have written, where the part can. */
function onlyOver(
  part: StoreBackend,
  { kind }: ResourceRef,
  write: "create" | "delete",
  ifRevision: Revision | "absent",
): WriteOptions {
  const preconditions = entryOf(part, kind)?.preconditions ?? part.capabilities.preconditions;
  return preconditions.includes(write) ? { ifRevision } : {};
}

/** What a part has under exactly this reference: it may put in a default namespace of its own. */
async function find(
  part: StoreBackend,
  ref: ResourceRef,
  format: ResourceFormat,
): Promise<Resource | undefined> {
  try {
    const found = await part.get(ref, format);
    return found.ref.namespace === ref.namespace ? found : undefined;
  } catch (error) {
    if (BackendError.is(error, "not_found")) return undefined;
    throw error;
  }
}

/** @throws BackendError `conflict` for what the mix would not show, and delete in a restore. */
async function findMisplaced(placement: Placement, domain: Domain): Promise<readonly Misplaced[]> {
  const found: Misplaced[] = [];
  const hidden: string[] = [];
  for (const from of placement.parts) {
    if (from.resourceCount() === 0 || !from.capabilities.verbs.includes("snapshot")) continue;
    for (const { ref, envelope } of await contentOf(from)) {
      try {
        const full = domain.reference(ref);
        const to = placement.partOf(full);
        if (to !== from || full.namespace !== ref.namespace)
          found.push({ ref, envelope, from, full, to });
      } catch (error) {
        if (!BackendError.is(error, "invalid_reference")) throw error;
        hidden.push(`${formatReference(ref)} is in ${from.name}, but ${error.reason}`);
      }
    }
  }
  if (hidden.length === 0) return found;
  const reason = `the mix does not hold all that is stored, and a restore would delete it: ${list(hidden)}`;
  throw new BackendError("conflict", reason, { verb: "open" });
}

function list(items: readonly string[]): string {
  const more = items.length > mostNamed ? `, and ${items.length - mostNamed} more` : "";
  return `${items.slice(0, mostNamed).join(", ")}${more}`;
}

/** A part with a damaged entry gives no snapshot, and has to open, so that the entry can be repaired. */
async function contentOf(part: StoreBackend): Promise<ReturnType<typeof decodeSnapshot>> {
  try {
    return decodeSnapshot(await part.snapshot());
  } catch (error) {
    if (BackendError.is(error, "corrupt")) return [];
    throw error;
  }
}

function isSame(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, index) => byte === b[index]);
}
