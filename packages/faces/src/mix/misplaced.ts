/**
 * Finds and moves resources that are stored in the wrong part, which happens when the routes
 * change.
 */

import {
  BackendError,
  createAdapterRegistry,
  decodeEnvelope,
  decodeSnapshot,
  type Domain,
  encodeEnvelope,
  formatReference,
  managedBy,
  referenceKey,
  type Resource,
  type ResourceFormat,
  type ResourceRef,
  type Revision,
  type StoreBackend,
  type WriteOptions,
} from "@engenho/sdk";
import { acceptsEnvelopes } from "./draft.ts";
import { entryOf } from "./kinds.ts";
import type { Placement } from "./routing.ts";

interface Misplaced {
  /** The reference under which it is stored. */
  readonly ref: ResourceRef;
  readonly envelope: Uint8Array;
  readonly from: StoreBackend;
  /**
   * The reference that the mix uses. It differs if the resource was stored before a default
   * namespace was set.
   */
  readonly full: ResourceRef;
  readonly to: StoreBackend;
}

/** How many resources an error message lists. */
const maxListed = 10;

/**
 * @throws BackendError `conflict` that lists the misplaced resources, or those that the mix cannot
 *   hold.
 */
export async function refuseMisplaced(placement: Placement, domain: Domain): Promise<void> {
  const found = await findMisplaced(placement, domain);
  if (found.length === 0) return;
  const named = list(
    found.map(({ ref, from, full, to }) => {
      const place = full.namespace === ref.namespace ? "" : `${formatReference(full)} in `;
      return `${formatReference(ref)} is in ${from.name}, not ${place}${to.name}`;
    }),
  );
  const reason = `the routes do not match where resources are stored: ${named}`;
  throw new BackendError("conflict", `${reason}; set misplaced: "move" to move them`, {
    verb: "open",
  });
}

/**
 * Moves each misplaced resource to its part. An interrupted move leaves a copy in both parts, and
 * the next call completes it.
 *
 * @throws BackendError `conflict` if the target has different content, another client writes the
 *   resource, or the mix cannot hold it.
 */
export async function moveMisplaced(placement: Placement, domain: Domain): Promise<void> {
  const keyOf = ({ from, ref }: Misplaced): string =>
    `${placement.parts.indexOf(from)} ${referenceKey(ref)}`;
  const revisions = new Map<string, Revision>();
  const misplaced = await findMisplaced(placement, domain);
  for (const [part, leaving] of Map.groupBy(misplaced, ({ from }) => from))
    await refuseCascade(
      part,
      leaving.map(({ ref }) => ref),
    );
  for (const one of misplaced) {
    const here = await find(one.from, one.ref, bodyFor(one.from, one.ref, one.envelope).format);
    if (here !== undefined) revisions.set(keyOf(one), here.revision);
  }
  if (revisions.size === 0) return;
  // Read the content after the revisions. A concurrent write then fails the conditional delete
  // instead of being lost.
  for (const one of await findMisplaced(placement, domain)) {
    const revision = revisions.get(keyOf(one));
    if (revision !== undefined) await move(one, revision);
  }
}

/**
 * A move ends with a delete. In a system that manages its objects, that can delete other objects
 * too.
 */
async function refuseCascade(part: StoreBackend, removing: readonly ResourceRef[]): Promise<void> {
  const container = removing.find(
    ({ kind }) =>
      (kind === "Namespace" || kind === "CustomResourceDefinition") &&
      managedBy(part.capabilities, kind) === "objects",
  );
  const leaving = new Set(removing.map(referenceKey));
  const staying = (await contentOf(part))
    .map(({ ref }) => ref)
    .filter((ref) => !leaving.has(referenceKey(ref)));
  const ref = container ?? (await part.wouldKeep?.({ removing, staying }))?.[0]?.ref;
  if (ref === undefined) return;
  const problem = `${formatReference(ref)} cannot be moved out of ${part.name}, because deleting it there could delete other objects`;
  const reason = `${problem}: route ${ref.kind} to ${part.name}`;
  throw new BackendError("conflict", reason, { verb: "open", ref });
}

/** The envelope itself, or its payload for a part that does not accept envelopes. */
function bodyFor(
  part: StoreBackend,
  { kind }: ResourceRef,
  envelope: Uint8Array,
): { readonly format: ResourceFormat; readonly body: Uint8Array } {
  if (acceptsEnvelopes(part, kind)) return { format: "native", body: envelope };
  const { format = "yaml", payload } = decodeEnvelope(envelope);
  return { format, body: payload };
}

/** Without an envelope, the part takes the namespace from the manifest or from its own default. */
function checkNamespace(
  part: StoreBackend,
  ref: ResourceRef,
  format: ResourceFormat,
  body: Uint8Array,
): void {
  const declared = createAdapterRegistry().select(format).reference(body).namespace;
  if ((declared ?? entryOf(part, ref.kind)?.defaultNamespace) === ref.namespace) return;
  const reason = `${formatReference(ref)} cannot be moved to ${part.name}: add the namespace to its manifest`;
  throw new BackendError("conflict", reason, { verb: "open", ref });
}

async function move(
  { ref, envelope, from, full, to }: Misplaced,
  revision: Revision,
): Promise<void> {
  const isSameReference = full.namespace === ref.namespace;
  const complete = isSameReference
    ? envelope
    : encodeEnvelope({ ...decodeEnvelope(envelope), ref: full });
  const { format, body } = bodyFor(to, full, complete);
  if (format !== "native") checkNamespace(to, full, format, body);
  const there = await find(to, full, format);
  if (there === undefined) await to.apply(format, body, precondition(to, ref, "create", "absent"));
  else if (!isSame(there.body, body)) {
    const reason = `${formatReference(ref)} exists in both ${from.name} and ${to.name} with different content: delete one of them`;
    throw new BackendError("conflict", reason, { verb: "open", ref });
  } else if (
    to.capabilities.sharing === "shared" &&
    there.revision === revision &&
    isSameReference
  ) {
    // Two addresses of one server look like an interrupted move, and the delete would remove the
    // only copy.
    const reason = `${formatReference(ref)} has the same revision in ${from.name} and ${to.name}: if they are one store, open it once; if not, delete it from the first`;
    throw new BackendError("conflict", reason, { verb: "open", ref });
  }
  await from.delete(ref, precondition(from, ref, "delete", revision));
}

/**
 * Makes a write conditional if the part supports that, so that it cannot overwrite a concurrent
 * change.
 */
function precondition(
  part: StoreBackend,
  { kind }: ResourceRef,
  write: "create" | "delete",
  ifRevision: Revision | "absent",
): WriteOptions {
  const preconditions = entryOf(part, kind)?.preconditions ?? part.capabilities.preconditions;
  return preconditions.includes(write) ? { ifRevision } : {};
}

/**
 * Gets exactly this reference. The part may fill in its own default namespace, which would be a
 * different resource.
 */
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

/**
 * @throws BackendError `conflict` for resources that the mix cannot hold. It would hide them, and a
 *   restore would delete them.
 */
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
  const reason = `the parts contain resources that the mix cannot hold, and a restore would delete them; add a route for them: ${list(hidden)}`;
  throw new BackendError("conflict", reason, { verb: "open" });
}

function list(items: readonly string[]): string {
  const more = items.length > maxListed ? `, and ${items.length - maxListed} more` : "";
  return `${items.slice(0, maxListed).join(", ")}${more}`;
}

/**
 * A part with a corrupt entry or an unreadable kind cannot take a snapshot. The mix must still
 * open, so that it can be repaired.
 */
async function contentOf(part: StoreBackend): Promise<ReturnType<typeof decodeSnapshot>> {
  try {
    return decodeSnapshot(await part.snapshot());
  } catch (error) {
    const { unreadable } = part.diagnostics();
    const hasUnreadableKinds = Array.isArray(unreadable) && unreadable.length > 0;
    if (BackendError.is(error, "corrupt") || hasUnreadableKinds) return [];
    throw error;
  }
}

function isSame(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, index) => byte === b[index]);
}
