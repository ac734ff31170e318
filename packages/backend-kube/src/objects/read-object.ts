/** What an object in the cluster is to a store: a resource of its own, a damaged one, or none of its concern. */

import { createHash } from "node:crypto";
import { decodeEnvelope, encodeEnvelope, referenceKey } from "@engenho/sdk";
import type { ResourceRef, Revision, StoreChange, StoredEntry } from "@engenho/sdk";
import type { ServedKind } from "../api/served-kinds.ts";
import type { StoreParts } from "../store-parts.ts";
import { appliedManifest, serverMetadata } from "./applied-manifest.ts";
import { isAsApplied } from "./is-as-applied.ts";
import { type KubeObject, referenceOf } from "./kube-object.ts";
import { envelopeKey, revisionKey, storeLabel, unpackEnvelope } from "./marks.ts";

/** Undefined: the object is not the store's. */
type Found = Extract<StoreChange, { type: "put" | "damage" }> | undefined;

/** What a write needs to know of an object. */
export interface KnownObject {
  readonly uid: string;
  /** Its `resourceVersion`: a count of the whole cluster. */
  readonly version: bigint;
  /** Undefined for what cannot be read, or is not the store's. */
  readonly revision: Revision | undefined;
  readonly isOwn: boolean;
  /** Whether it only waits for its finalizers. */
  readonly isEnding: boolean;
}

export function knownOf({ metadata }: KubeObject, found: Found): KnownObject {
  const { uid, resourceVersion, deletionTimestamp } = metadata;
  const revision = found?.type === "put" ? found.entry.revision : undefined;
  const isEnding = deletionTimestamp !== undefined;
  return { uid, version: BigInt(resourceVersion), revision, isOwn: found !== undefined, isEnding };
}

export function readObject(object: KubeObject, kind: ServedKind, parts: StoreParts): Found {
  const { labels = {}, annotations = {} } = object.metadata;
  const { [envelopeKey]: applied, [revisionKey]: revision = "" } = annotations;
  if (labels[storeLabel] !== parts.store || applied === undefined) return undefined;
  const ref = referenceOf(object, kind, parts.prefix);
  try {
    const written = parts.writing.get(revision);
    const envelope = written?.entry.envelope ?? unpackEnvelope(applied);
    // A controller's copy of one of the store's objects has its marks too.
    const { ref: named } = written?.entry ?? decodeEnvelope(envelope);
    if (referenceKey(named) !== referenceKey(ref)) return undefined;
    if (revision === "") throw new Error(`it has no ${revisionKey}`);
    const entry = written?.entry ?? { ref, envelope, revision: revision as Revision };
    const isIntact = isAsApplied(written?.manifest ?? appliedManifest(entry), object);
    return { type: "put", entry: isIntact ? entry : asItIs(object, ref, kind) };
  } catch (error) {
    const where = `${ref.kind} ${ref.namespace === undefined ? "" : `${ref.namespace}/`}${ref.name}`;
    const reason = `its annotation ${envelopeKey} cannot be read: ${(error as Error).message}`;
    const known = { ...ref, namespace: ref.namespace ?? null };
    return { type: "damage", damaged: { where, reason, known } };
  }
}

/**
 * Others have changed what was applied: the object as it is, without what the server and the store have added. Its revision
 * is the same for every handle, and changes with what is shown.
 */
function asItIs(object: KubeObject, ref: ResourceRef, kind: ServedKind): StoredEntry {
  const { status: _, metadata, ...fields } = object;
  const own = Object.entries(metadata).flatMap(([key, value]) => {
    // Owners are of this cluster only.
    if (serverMetadata.test(key) || key === "ownerReferences") return [];
    if (key !== "labels" && key !== "annotations") return [[key, value]];
    const others = Object.entries(value).filter(([name]) => !marks.has(name));
    return others.length === 0 ? [] : [[key, Object.fromEntries(others)]];
  });
  const { name, namespace } = ref;
  const shown = {
    // Lists leave these two out.
    apiVersion: [kind.group, kind.versions[0]].filter(Boolean).join("/"),
    kind: kind.objectKind,
    ...fields,
    metadata: { ...Object.fromEntries(own), name, ...(namespace && { namespace }) },
  };
  const payload = new TextEncoder().encode(JSON.stringify(shown));
  const envelope = encodeEnvelope({ ref, format: "json", payload });
  const times = metadata.managedFields?.map((each) => (each.subresource ? "" : (each.time ?? "")));
  const change = JSON.stringify([metadata.uid, metadata.generation, times?.toSorted().at(-1)]);
  const digest = createHash("sha256").update(change).update(envelope).digest("base64url");
  return { ref, envelope, revision: `live-${digest.slice(0, 22)}` as Revision };
}

const marks: ReadonlySet<string> = new Set([storeLabel, envelopeKey, revisionKey]);
