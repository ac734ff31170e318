/** Lets a check call the plugin behind a subject. */

import type { StoreLocation } from "@engenho/sdk";
import type { StoreContext, Subject } from "./subject.ts";

export interface Scratch {
  readonly address: string;
  readonly location: StoreLocation;
}

export interface PluginAccess {
  scratchOf(context: StoreContext): Promise<Scratch>;
  /** Parses an address, and opens nothing. */
  locate(address: string, base: string): Promise<StoreLocation>;
  /** The hook that calls `testing.destroy`, if there is one. */
  readonly cleanup?: Subject["cleanup"];
}

/** A registered symbol, because a subject may import another copy of the suite. */
const accessKey = Symbol.for("engenho.conformance.pluginAccess");

/** Marks `open` and not the subject, because a subject that replaces it has other stores. */
export function withPluginAccess(open: Subject["open"], access: PluginAccess): Subject["open"] {
  return Object.assign(open, { [accessKey]: access });
}

export function pluginAccessOf({ open }: Subject): PluginAccess | undefined {
  return Reflect.get(open, accessKey) as PluginAccess | undefined;
}
