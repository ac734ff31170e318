/** Finds the files of a test store. The suite changes only files that it has given to the store. */

import { dirname, isAbsolute, resolve } from "node:path";
import { storeName } from "./store-name.ts";
import type { StoreContext, Subject } from "./subject.ts";

/** The entries of a directory whose names contain `mark`, and everything below them. */
export interface StorePlace {
  readonly directory: string;
  readonly mark: string;
}

/** A symbol, so that it survives `{ ...subject }` without being a hook. */
export const scratchDirectory: unique symbol = Symbol.for("engenho.conformance.scratchDirectory");

/** Like {@link scratchDirectory}, for the address and key of a scratch store with a fixed name. */
export const scratchAddress: unique symbol = Symbol.for("engenho.conformance.scratchAddress");

/** A subject made from a plugin, whose scratch stores lie next to its address. */
export interface PlacedSubject extends Subject {
  readonly [scratchDirectory]?: string | undefined;
  readonly [scratchAddress]?: string;
}

export function scratchAddressOf(subject: PlacedSubject): string | undefined {
  return subject[scratchAddress];
}

export function placeOf(subject: PlacedSubject, context: StoreContext): StorePlace {
  const directory = subject[scratchDirectory];
  if (directory === undefined) return { directory: context.directory, mark: "" };
  return { directory, mark: storeName(context) };
}

/**
 * The directory that holds the scratch store with this name. A key may be any text, so it counts
 * only if it is an absolute path.
 */
export function directoryOf(key: string, address: string, name: string): string | undefined {
  const [inKey = "", inAddress = ""] = [key, address].map((text) =>
    text.replace(/^(?:[a-z][a-z0-9+.-]+:)+/, ""),
  );
  const path = isAbsolute(inKey) && inKey.includes(name) ? inKey : inAddress;
  if (!path.includes(name)) return undefined;
  return dirname(resolve(path.slice(0, path.indexOf(name)) + name));
}
