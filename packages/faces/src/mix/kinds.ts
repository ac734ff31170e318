/** Which kinds a store of several parts holds, and what it takes of each. */

import {
  type Capabilities,
  Domain,
  defaultCapabilities,
  type KindDomain,
  type ResourceFormat,
  type StoreBackend,
} from "@engenho/sdk";
import type { Routing } from "./routing.ts";
import { common, weakest } from "./weakest.ts";

/** What is known of the parts together. */
interface Whole {
  /** The formats that the mix can find references in. */
  readonly readable: readonly ResourceFormat[];
  /** As `mix` has it. */
  readonly defaultNamespace: string | undefined;
}

/** The entry for every kind that has none of its own. */
const otherKinds = "*";

/**
 * A kind is held if every part that it can lie in holds it.
 *
 * @throws TypeError where no claim would be true.
 */
export function kindsOf(routing: Routing, whole: Whole): Capabilities["kinds"] {
  const held = routing.parts.flatMap(({ capabilities: { kinds } }) =>
    kinds === "any" ? [] : kinds.map(({ kind }) => kind),
  );
  if (held.length === 0) return "any";
  const named = new Set([...routing.namedKinds, ...held].filter((kind) => kind !== otherKinds));
  const domains = [
    ...[...named].map((kind) => domainOf(routing.partsOf(kind), kind, whole)),
    domainOf(routing.partsOfOtherKinds, otherKinds, whole),
  ].filter((domain) => domain !== undefined);
  if (domains.length === 0) throw new TypeError("no part holds a kind that is routed to it");
  return domains;
}

/** What a backend takes of a kind; undefined if it does not hold it. */
export function entryOf({ capabilities }: StoreBackend, kind: string): KindDomain | undefined {
  const { kinds } = capabilities;
  if (kinds === "any") return { kind };
  const of = (name: string): KindDomain | undefined => kinds.find((entry) => entry.kind === name);
  return of(kind) ?? of(otherKinds);
}

/** What every part takes that can hold the kind; undefined if one of them does not hold it. */
function domainOf(
  parts: readonly StoreBackend[],
  kind: string,
  { readable, defaultNamespace }: Whole,
): KindDomain | undefined {
  const usual = usualNamespace(kind, defaultNamespace);
  const domains: (KindDomain &
    Required<Pick<KindDomain, "formats" | "fidelity" | "maxBodyBytes" | "preconditions">>)[] = [];
  for (const part of parts) {
    const entry = entryOf(part, kind);
    if (entry === undefined) return undefined;
    const { formats, fidelity, maxBodyBytes, preconditions } = part.capabilities;
    const place = entry.kind === kind && part.capabilities.kinds !== "any" ? {} : usual;
    domains.push({ formats, fidelity, maxBodyBytes, preconditions, ...place, ...entry, kind });
  }
  for (const field of ["scope", "defaultNamespace", "names"] as const)
    if (new Set(domains.map((domain) => domain[field])).size > 1)
      throw new TypeError(`the parts that ${nameOf(kind)} can lie in differ in "${field}"`);
  const formats = common([readable, ...domains.map((domain) => domain.formats)]);
  if (formats.length === 0)
    throw new TypeError(`the parts that ${nameOf(kind)} can lie in have no format in common`);
  const fidelity = weakest(
    ["semantic", "bytes"],
    domains.map((domain) => domain.fidelity),
  );
  const maxBodyBytes = Math.min(...domains.map((domain) => domain.maxBodyBytes));
  const preconditions = common(domains.map((domain) => domain.preconditions));
  return { ...domains[0], kind, formats, fidelity, maxBodyBytes, preconditions };
}

/** Where a kind is that names no namespace, if any kind is taken: an entry of a list says so itself. */
function usualNamespace(
  kind: string,
  defaultNamespace: string | undefined,
): Pick<KindDomain, "defaultNamespace"> {
  const { namespace } = new Domain(defaultCapabilities, defaultNamespace).reference({
    kind,
    name: "any",
  });
  return namespace === undefined ? {} : { defaultNamespace: namespace };
}

function nameOf(kind: string): string {
  return kind === otherKinds ? "a kind" : kind;
}
