/**
 * Works out which kinds a mix holds, and the limits of each, from the capabilities of its parts.
 */

import {
  type Capabilities,
  Domain,
  defaultCapabilities,
  type KindDomain,
  managedBy,
  type ResourceFormat,
  type StoreBackend,
} from "@engenho/sdk";
import type { Routing } from "./routing.ts";
import { common, weakest } from "./weakest.ts";

interface MixSettings {
  /** The formats from which the mix can read a reference. */
  readonly readable: readonly ResourceFormat[];
  /** The option of `mix`. */
  readonly defaultNamespace: string | undefined;
}

/** The entry that applies to every kind without an entry of its own. */
const otherKinds = "*";

/**
 * The mix holds a kind if every part that the kind can be routed to holds it.
 *
 * @throws TypeError if the parts contradict each other.
 */
export function kindsOf(routing: Routing, settings: MixSettings): Capabilities["kinds"] {
  const listed = routing.parts.flatMap(({ capabilities: { kinds } }) =>
    kinds === "any" ? [] : kinds.map(({ kind }) => kind),
  );
  if (listed.length === 0) return "any";
  const named = new Set([...routing.namedKinds, ...listed].filter((kind) => kind !== otherKinds));
  const domains = [...named, otherKinds]
    .map((kind) => domainOf(routing, kind, settings))
    .filter((domain) => domain !== undefined);
  if (domains.length === 0) throw new TypeError("no part holds any kind that is routed to it");
  return domains;
}

/** Returns a backend's entry for a kind, or undefined if it does not hold the kind. */
export function entryOf({ capabilities }: StoreBackend, kind: string): KindDomain | undefined {
  const { kinds } = capabilities;
  if (kinds === "any") return { kind };
  const find = (name: string): KindDomain | undefined => kinds.find((entry) => entry.kind === name);
  return find(kind) ?? find(otherKinds);
}

/** The formats in which a backend reads and writes a kind. */
export function formatsOf(backend: StoreBackend, kind: string): readonly ResourceFormat[] {
  return entryOf(backend, kind)?.formats ?? backend.capabilities.formats;
}

/**
 * Combines the entries of the parts that can store the kind. Returns undefined if one of them does
 * not hold it.
 */
function domainOf(routing: Routing, kind: string, settings: MixSettings): KindDomain | undefined {
  const candidates = routing.partsOf(kind);
  if (candidates.some((part) => entryOf(part, kind) === undefined)) return undefined;
  const scope = scopeOf(candidates, kind);
  // Routes by namespace never match a cluster-scoped resource.
  const parts = scope === "cluster" ? [routing.partOf({ kind })] : candidates;
  const entries = parts.map((part) => ({ ...part.capabilities, ...entryOf(part, kind) }));

  const formats = common([settings.readable, ...entries.map((entry) => entry.formats)]);
  if (formats.length === 0)
    throw new TypeError(`the parts that can store ${nameOf(kind)} have no format in common`);
  const defaultNamespace =
    scope === "cluster" ? undefined : defaultNamespaceOf(routing, kind, settings);
  const names = allOf(entries.flatMap((entry) => entry.names ?? []));
  const uses = [...new Set(entries.flatMap((entry) => entry.uses ?? []))];
  const fidelities = entries.map((entry) => entry.fidelity);
  return {
    kind,
    formats,
    fidelity: weakest(["semantic", "bytes"], fidelities),
    maxBodyBytes: Math.min(...entries.map((entry) => entry.maxBodyBytes)),
    preconditions: common(entries.map((entry) => entry.preconditions)),
    ...(scope !== undefined && { scope }),
    ...(defaultNamespace !== undefined && { defaultNamespace }),
    ...(names !== undefined && { names }),
    ...(uses.length > 0 && { uses }),
    ...managementOf(routing, kind, scope),
  };
}

/** A part that declares no scope accepts both, so the parts that declare one decide. */
function scopeOf(parts: readonly StoreBackend[], kind: string): KindDomain["scope"] {
  const scopes = new Set(parts.flatMap((part) => entryOf(part, kind)?.scope ?? []));
  if (scopes.size <= 1) return [...scopes][0];
  const problem = `${nameOf(kind)} is namespaced in one part and cluster-scoped in another`;
  throw new TypeError(`${problem}: route the kind to a single part`);
}

/**
 * The mix fills in the default namespace before routing, so the part that the namespace leads to
 * must store the resource there too. If the parts' defaults differ, the first one for which that
 * holds is used, starting with the mix's own.
 */
function defaultNamespaceOf(
  routing: Routing,
  kind: string,
  { defaultNamespace }: MixSettings,
): string | undefined {
  const general = new Domain(defaultCapabilities, defaultNamespace).reference({ kind, name: "x" });
  const defaultOf = (part: StoreBackend): string | undefined => {
    const entry = entryOf(part, kind);
    const isListed = part.capabilities.kinds !== "any" && entry?.kind === kind;
    return entry?.defaultNamespace ?? (isListed ? undefined : general.namespace);
  };
  const defaults = routing.partsOf(kind).flatMap((part) => defaultOf(part) ?? []);
  const preferred = defaults.filter((namespace) => namespace === defaultNamespace);
  return [...preferred, ...defaults].find((namespace) => {
    const part = routing.partOf({ kind, namespace });
    // An envelope carries the namespace, so the part's own default does not matter.
    return defaultOf(part) === namespace || formatsOf(part, kind).includes("native");
  });
}

/**
 * Passes on who manages the kind's objects, with an exception for each namespace in which that
 * differs.
 */
function managementOf(
  routing: Routing,
  kind: string,
  scope: KindDomain["scope"],
): Pick<KindDomain, "managed" | "managedByNamespace"> {
  const managedIn = (namespace?: string): KindDomain["managed"] =>
    managedBy(routing.partOf({ kind, namespace }).capabilities, kind, namespace);
  const managed = managedIn();
  // A part that is itself a mix has exceptions of its own.
  const inherited = routing.parts.flatMap((part) => entryOf(part, kind)?.managedByNamespace ?? []);
  const namespaces = [...routing.namedNamespaces, ...inherited.map(({ namespace }) => namespace)];
  const managedByNamespace = (scope === "cluster" ? [] : [...new Set(namespaces)])
    .filter((namespace) => managedIn(namespace) !== managed)
    .map((namespace) => {
      const exception = managedIn(namespace);
      return exception === undefined ? { namespace } : { namespace, managed: exception };
    });
  return {
    ...(managed !== undefined && { managed }),
    ...(managedByNamespace.length > 0 && { managedByNamespace }),
  };
}

/** Returns a pattern for the names that match all of the given patterns. */
function allOf(patterns: readonly string[]): string | undefined {
  const [first, ...others] = new Set(patterns);
  if (others.length === 0) return first;
  return `${others.map((pattern) => `(?=(?:${pattern})$)`).join("")}(?:${first})`;
}

function nameOf(kind: string): string {
  return kind === otherKinds ? "an unlisted kind" : kind;
}

/** Goes by the capabilities, so that it also finds a stub inside a face or a wrapper. */
export function isStub({ capabilities }: StoreBackend): boolean {
  return capabilities.verbs.length === 0;
}
