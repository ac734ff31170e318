/** Tells a part which of its namespaces a list or watch of the mix depends on. */

import type { StoreBackend } from "@engenho/sdk";
import { hintsOf, withHints } from "@engenho/sdk/internal";
import type { Placement } from "./routing.ts";

/**
 * Returns the options for the part. A user who may see only the namespaces that are routed to it
 * still sees the whole mix.
 */
export function forShareOf<Options extends object>(
  part: StoreBackend,
  kind: string,
  placement: Placement,
  options: Options,
): Options {
  const routed = placement.namespacesOf(kind, part);
  if (routed === undefined) return options;
  const { neededNamespaces: needed = routed } = hintsOf(options);
  return withHints(options, { neededNamespaces: needed.filter((one) => routed.includes(one)) });
}
