/** Finds routes that separate a kind from the kinds that its system needs to run it. */

import type { KindDomain, StoreBackend } from "@engenho/sdk";
import type { Routing } from "./routing.ts";

/**
 * Returns one line, with the fix, for each kind that a part receives without all the kinds that it
 * `uses`.
 */
export function separatedKinds(routing: Routing): readonly string[] {
  return routing.parts.flatMap((part) => {
    const { kinds } = part.capabilities;
    return kinds === "any" ? [] : kinds.flatMap((domain) => problemOf(routing, part, domain) ?? []);
  });
}

function problemOf(
  routing: Routing,
  part: StoreBackend,
  { kind, uses = [] }: KindDomain,
): string | undefined {
  const missingIn = (namespace: string | undefined): readonly string[] =>
    routing.partOf({ kind, namespace }) === part
      ? uses.filter((used) => routing.partOf({ kind: used, namespace }) !== part)
      : [];
  // A reference without a namespace is routed like one in a namespace that no route names.
  const isGeneral = missingIn(undefined).length > 0;
  const namespaces = routing.namedNamespaces.filter((one) => missingIn(one).length > 0);
  const missing = new Set([undefined, ...namespaces].flatMap(missingIn));
  if (missing.size === 0) return undefined;
  const where = isGeneral ? "" : ` in ${namespaces.join(", ")}`;
  const problem = `a ${kind}${where} goes to ${part.name}, which cannot read a ${[...missing].join(" or ")} from another store`;
  return `${problem}: route them together, with kinds: [${[kind, ...uses].join(", ")}]`;
}
