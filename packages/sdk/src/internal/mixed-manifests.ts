/** How the command gives the suite the manifests of a mix, which depend on its address. */

import type { PluginTesting } from "../plugin/index.ts";

export type ManifestHook = NonNullable<PluginTesting["manifest"]>;

/** A symbol, so that it is no hook for other plugins. */
export const manifestAt: unique symbol = Symbol.for("engenho.manifestAt");

export interface MixTesting extends PluginTesting {
  /**
   * Resolves to undefined if no part has a `manifest` hook.
   *
   * @param fallback The suite's own manifests, for the other parts.
   */
  [manifestAt]?(address: string, fallback: ManifestHook): Promise<ManifestHook | undefined>;
}
