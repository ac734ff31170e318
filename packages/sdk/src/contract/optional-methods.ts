/** The one list of a StoreBackend's optional methods, for code that passes them on. */

import type { StoreBackend } from "./store-backend.ts";

/** The name of a method that a StoreBackend may lack. */
export type OptionalMethod = {
  [Name in keyof StoreBackend]-?: undefined extends StoreBackend[Name] ? Name : never;
}[keyof StoreBackend];

/** A record, so that a new optional method does not compile until it is listed. */
const listed: Record<OptionalMethod, true> = {
  live: true,
  logs: true,
  validate: true,
  kinds: true,
  apiResources: true,
  wouldKeep: true,
  validateRestore: true,
};

/** The names of all optional methods. */
export const optionalMethods = Object.keys(listed) as readonly OptionalMethod[];
