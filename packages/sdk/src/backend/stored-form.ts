/** An internal option for a backend that leaves a credential out of what it stores. */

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
