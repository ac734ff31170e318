/**
 * Mixes that spread resources over their parts by name. The suite mostly uses one namespace, so
 * ordinary routes would not split it.
 */

import {
  createAdapterRegistry,
  createInMemoryBackend,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import { capabilitiesOf } from "../src/mix/capabilities.ts";
import { MixedBackend } from "../src/mix/mixed-backend.ts";
import { type Placement, Routing } from "../src/mix/routing.ts";

/** Every list, watch and snapshot of the result has to join all parts. */
function scatter(parts: readonly StoreBackend[]): StoreBackend {
  const [otherwise, ...others] = parts;
  if (otherwise === undefined) throw new TypeError("there is no part");
  // These routes only derive the capabilities: any kind can be in any part.
  const routing = new Routing(
    others.map((backend, index) => ({ namespaces: [`part-${index}`], backend })),
    otherwise,
  );
  const placement: Placement = {
    parts,
    fingerprint: "by name",
    names: { kinds: [], namespaces: [] },
    partOf: ({ name }: ResourceRef) =>
      parts[
        [...name].reduce((sum, letter) => sum + (letter.codePointAt(0) ?? 0), 0) % parts.length
      ] as StoreBackend,
    partsOf: () => parts,
    namespacesOf: () => undefined,
  };
  const adapters = createAdapterRegistry();
  const capabilities = capabilitiesOf(routing, adapters.formats);
  return new MixedBackend({ name: "scattered", placement, capabilities, adapters });
}

/** Spreads resources over `count` in-memory stores. */
export async function scatterInMemory(count: number): Promise<StoreBackend> {
  return scatter(await Promise.all(Array.from({ length: count }, () => createInMemoryBackend())));
}
