/** Finds the key and the value of a stored resource, whichever program wrote it. */

import {
  BackendError,
  createAdapterRegistry,
  decodeEnvelope,
  detectFormat,
  type Envelope,
  type Resource,
  type ResourceRef,
  referenceKey,
  type StoreBackend,
  transcode,
} from "@engenho/sdk";
import type { KeyValue } from "../protocol/messages.ts";
import { completeManifest } from "./complete-manifest.ts";
import type { Layout } from "./layout.ts";
import { decodeKey } from "./stored-key.ts";

/** A resource as a key. */
export interface FoundKey extends KeyValue {
  /** Whether another program wrote it. Its revisions are then 0. */
  readonly isAdopted: boolean;
  /**
   * The format to declare when the key is written. It is needed if the reference has another scope
   * than the object, because the SDK would then not recognize the value as that resource's
   * manifest.
   */
  readonly format: Envelope["format"];
}

const adapters = createAdapterRegistry();

/** Returns the resource as an envelope, or undefined if it does not exist. */
export async function findResource(
  store: StoreBackend,
  ref: ResourceRef,
): Promise<Resource | undefined> {
  try {
    return await store.get(ref, "native");
  } catch (error) {
    if (BackendError.is(error, "not_found")) return undefined;
    throw error;
  }
}

/** Returns undefined for a resource that kube-apiserver cannot use. */
export function readResource({ ref, body }: Resource, layout: Layout): FoundKey | undefined {
  const envelope = decodeEnvelope(body);
  const own = decodeKey(body, envelope.payload);
  if (own !== undefined) return { ...own, isAdopted: false, format: envelope.format };
  const key = layout.keyOf(ref);
  const objectRef = key === undefined ? undefined : layout.objectRef(key);
  if (key === undefined || objectRef === undefined) return undefined;
  const value = adoptedValue(envelope, objectRef);
  if (value === undefined) return undefined;
  const format = referenceKey(objectRef) === referenceKey(ref) ? undefined : "json";
  return {
    key,
    createRevision: 0,
    modRevision: 0,
    version: 1,
    value,
    lease: 0,
    isAdopted: true,
    format,
  };
}

function adoptedValue(envelope: Envelope, objectRef: ResourceRef): Uint8Array | undefined {
  const { ref, payload } = envelope;
  const inNamespace = (declared: ResourceRef): ResourceRef => ({ ...ref, ...declared });
  const format = envelope.format ?? detectFormat(payload, ref, adapters, inNamespace);
  if (format !== "json" && format !== "yaml") return undefined;
  try {
    const json = format === "json" ? payload : transcode(payload, format, "json", adapters, ref);
    return completeManifest(json, objectRef);
  } catch (error) {
    if (BackendError.is(error, "unsupported_format")) return undefined;
    throw error;
  }
}
