/** Lets the suite test a mix in which some parts accept only their own plugin's manifests. */

import {
  createAdapterRegistry,
  type KindDomain,
  type ResourceFormat,
  type ResourceRef,
  type StoreBackend,
  wrapBackend,
} from "@engenho/sdk";
import type { ManifestHook } from "@engenho/sdk/internal";
import type { PartPlan, StorePlan } from "../cluster-file/read-cluster-file.ts";
import { defaultNamespace } from "../stores/open-options.ts";
import { distinctParts, selectorOf } from "./parts.ts";
import { routeOf } from "./rules/layout.ts";

const adapters = createAdapterRegistry();

/** No resource has an empty name. */
const noNames = "^$";

/** Each manifest comes from the hook of the part that will store it. */
export function manifestsOf(plan: StorePlan, fallback: ManifestHook): ManifestHook | undefined {
  if (distinctParts(plan).every(({ source }) => source.testing?.manifest === undefined))
    return undefined;
  const routes = plan.routes.map((route) => ({ ...selectorOf(route), store: route.store }));
  const hookFor = (ref: ResourceRef | undefined): ManifestHook => {
    const route = ref && routeOf(routes, { ...ref, namespace: ref.namespace ?? defaultNamespace });
    return (route?.store ?? plan.otherwise).source.testing?.manifest ?? fallback;
  };
  return {
    write: (request) => hookFor(request).write(request),
    read: (format, body) => hookFor(referenceIn(format, body)).read(format, body),
  };
}

/**
 * Makes a part's scratch store declare only what the suite can write to it through the mix:
 *
 * - The mix cannot route a format in which it finds no reference, such as Nomad's JSON.
 * - A scratch store may lack a kind of its route, as that of Kubernetes lacks Secrets. Without an
 *   entry of its own, the suite would take the kind for one that `otherwise` holds.
 */
export function withWritableKinds(
  store: StoreBackend,
  part: PartPlan,
  { routes }: StorePlan,
): StoreBackend {
  const { capabilities } = store;
  const { kinds: held } = capabilities;
  const hook = part.source.testing?.manifest;
  if (hook === undefined || held === "any" || routes.length === 0) return store;
  const routable = ({ kind, formats = capabilities.formats }: KindDomain): ResourceFormat[] =>
    formats.filter((format) => format === "native" || isRoutable(hook, kind, format));
  const routed = routes
    .filter((route) => route.store.value === part.value)
    .flatMap((route) => selectorOf(route).kinds ?? []);
  const lacking = [...new Set(routed)]
    .filter((kind) => held.every((one) => one.kind !== kind && one.kind !== "*"))
    // If the hook does not know the kind either, the route is wrong, and the suite may say so.
    .filter((kind) => routable({ kind }).some((format) => format !== "native"));
  const kinds = [
    ...held.map((one) => (one.kind === "*" ? one : { ...one, formats: routable(one) })),
    ...lacking.map((kind) => ({ kind, names: noNames })),
  ];
  return wrapBackend(store, { capabilities: { ...capabilities, kinds } });
}

function isRoutable(hook: ManifestHook, kind: string, format: ResourceFormat): boolean {
  try {
    const body = hook.write({ kind, name: "a", namespace: defaultNamespace, format, value: "1" });
    return referenceIn(format, Buffer.from(body))?.kind === kind;
  } catch {
    // A hook need not write other kinds than those of its store.
    return false;
  }
}

function referenceIn(format: ResourceFormat, body: Uint8Array): ResourceRef | undefined {
  try {
    return adapters.select(format).reference(body);
  } catch {
    return undefined;
  }
}
