/** Builds a mix from its parts without reading or writing them. */

import { createAdapterRegistry, Domain, type FormatAdapter, type StoreBackend } from "@engenho/sdk";
import { capabilitiesOf } from "./capabilities.ts";
import { isStub } from "./kinds.ts";
import { MixedBackend } from "./mixed-backend.ts";
import type { AroundRestore } from "./restore.ts";
import { type Route, Routing } from "./routing.ts";
import { separatedKinds } from "./separated-kinds.ts";

interface AssemblyOptions {
  readonly name?: string;
  readonly routes: readonly Route[];
  readonly otherwise: StoreBackend;
  readonly retired?: readonly StoreBackend[];
  readonly defaultNamespace?: string;
  readonly adapters?: readonly FormatAdapter[];
  readonly aroundRestore?: AroundRestore;
}

/** A mix whose parts may still hold misplaced resources. */
export interface Assembly {
  readonly store: MixedBackend;
  readonly routing: Routing;
  readonly domain: Domain;
  /** Stores that are no longer parts, so that everything in them is misplaced. */
  readonly retired: readonly StoreBackend[];
}

/** @throws TypeError for an unreachable route, a stub, or parts that contradict each other. */
export function assemble(options: AssemblyOptions): Assembly {
  const { name = "mix", retired = [], defaultNamespace, aroundRestore } = options;
  const adapters = createAdapterRegistry(options.adapters);
  const routing = new Routing(options.routes, options.otherwise);
  if (retired.some((part) => routing.parts.includes(part)))
    throw new TypeError("a retired store is still in use: remove it from the routes and otherwise");
  const stub = routing.parts.find(isStub);
  if (stub !== undefined)
    throw new TypeError(`${stub.name} is a stub, which a mix cannot use: give it a real backend`);
  const capabilities = capabilitiesOf(routing, adapters.formats, defaultNamespace);
  const store = new MixedBackend({
    name,
    placement: routing,
    capabilities,
    adapters,
    defaultNamespace,
    routeProblems: separatedKinds(routing),
    aroundRestore,
  });
  return { store, routing, domain: new Domain(capabilities, defaultNamespace), retired };
}
