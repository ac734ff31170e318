/** Compares a resource in two stores, either of which may leave a credential out of it. */

import { equalBytes } from "../backend/cache/bytes.ts";
import {
  isStoredAs,
  type StoredForm,
  storedForm,
  type StoredFormOption,
} from "../backend/stored-form.ts";
import type { ResourceRef, StoreBackend } from "../contract/index.ts";
import { capabilitiesFor } from "./mix-parts.ts";

/** A resource's envelope, and the store that has it. One from a file has no store. */
export interface HeldEnvelope {
  readonly envelope: Uint8Array;
  readonly store?: Pick<StoreBackend, "capabilities"> | undefined;
}

/** Whether one of the two has what its store would keep of the other. */
export function areCopies(ref: ResourceRef, one: HeldEnvelope, other: HeldEnvelope): boolean {
  if (equalBytes(one.envelope, other.envelope)) return true;
  const formOf = ({ store }: HeldEnvelope): StoredForm | undefined =>
    store && (capabilitiesFor(store, ref) as StoredFormOption)[storedForm];
  return (
    isStoredAs(formOf(one), one.envelope, other.envelope) ||
    isStoredAs(formOf(other), other.envelope, one.envelope)
  );
}
