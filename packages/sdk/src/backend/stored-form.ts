/** An internal option for a backend that leaves a credential out of what it stores. */

import type { Capabilities } from "../contract/index.ts";
import { equalBytes } from "./cache/bytes.ts";

/**
 * With this key in the options of `createBackend`, a write also counts as unchanged if the store
 * has what the function returns for its envelope. The driver still gets the whole envelope.
 */
export const storedForm: unique symbol = Symbol.for("engenho.backend.storedForm");

/** Returns the envelope that readers would get after this one was written. It must not throw. */
export type StoredForm = (envelope: Uint8Array) => Uint8Array;

/** What such a backend adds to its options. */
export interface StoredFormOption {
  readonly [storedForm]?: StoredForm;
}

/**
 * Lets `areCopies` find the form. It is on the capabilities because wrappers pass those on,
 * and is not enumerable so that they remain plain data.
 */
export function linkToStoredForm(
  capabilities: Capabilities,
  form: StoredForm | undefined,
): Capabilities {
  if (form === undefined) return capabilities;
  return Object.defineProperty({ ...capabilities }, storedForm, { value: form });
}

/** Whether `present` is the wanted envelope, or what a store with this form keeps of it. */
export function isStoredAs(
  form: StoredForm | undefined,
  present: Uint8Array,
  wanted: Uint8Array,
): boolean {
  return equalBytes(present, wanted) || (form !== undefined && equalBytes(present, form(wanted)));
}
