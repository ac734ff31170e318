/** Decides from a backend's capabilities whether it can store a resource. */

import type { Capabilities, KindDomain } from "@engenho/sdk";
import type { Manifest } from "../checks/fixtures/fixtures.ts";
import {
  domainOf,
  acceptsClusterScope,
  acceptsName,
} from "../checks/fixtures/kind-capabilities.ts";

/**
 * Returns the reason that it cannot, phrased to follow the backend's name, or undefined if it can.
 */
export function refusal(capabilities: Capabilities, manifest: Manifest): string | undefined {
  const { kinds, formats, maxBodyBytes } = capabilities;
  const domain = domainOf(kinds, manifest.ref.kind);
  if (kinds !== "any" && domain === undefined)
    return `does not store the kind ${manifest.ref.kind}`;
  if (!(domain?.formats ?? formats).includes(manifest.format))
    return `does not accept ${manifest.format}`;
  if (manifest.body.length > (domain?.maxBodyBytes ?? maxBodyBytes))
    return "does not accept bodies this large";
  const reason = domain === undefined ? undefined : outsideDomain(domain, manifest);
  const { kind, namespace } = manifest.ref;
  // The backend would store it under a different reference than the other backend does.
  const getsNamespace = namespace === undefined && !acceptsClusterScope(capabilities, kind);
  return reason ?? (getsNamespace ? `gives ${kind} a default namespace` : undefined);
}

function outsideDomain(domain: KindDomain, { ref }: Manifest): string | undefined {
  const { scope } = domain;
  const { kind } = ref;
  if (scope === "cluster" && ref.namespace !== undefined)
    return `stores ${kind} without namespaces`;
  if (scope === "namespaced" && ref.namespace === undefined)
    return `stores ${kind} in namespaces only`;
  return acceptsName(domain, ref.name) ? undefined : `restricts the names of ${kind}`;
}
