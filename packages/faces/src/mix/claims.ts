/** What a store of several parts can truthfully claim. */

import type { Capabilities, KindDomain, ResourceFormat, StoreBackend } from "@engenho/sdk";
import { kindsOf } from "./kinds.ts";
import type { Routing } from "./routing.ts";
import { common, weakest } from "./weakest.ts";

/**
 * The claims that hold for every part, whichever a resource lies in.
 *
 * @param readable The formats that the mix can find references in.
 * @param defaultNamespace As `mix` has it.
 * @throws TypeError where no claim would be true.
 */
export function claimsOf(
  routing: Routing,
  readable: readonly ResourceFormat[],
  defaultNamespace?: string,
): Capabilities {
  const all = routing.parts.map(({ capabilities }) => capabilities);
  const claim = <K extends keyof Capabilities>(key: K): readonly Capabilities[K][] =>
    all.map((one) => one[key]);
  const kinds = kindsOf(routing, { readable, defaultNamespace });
  const instants = instantsOf(routing, kinds);
  const snapshot = weakest(["none", "per-kind", "consistent"], [...claim("snapshot"), instants]);
  const restore = claim("restore").includes("none") ? "none" : "resumable";
  const formats = claim("formats").map((list) => list.filter((one) => readable.includes(one)));
  const isAny = kinds === "any";
  const claims: Capabilities = {
    contract: 1,
    verbs: common(claim("verbs")).filter(
      (verb) =>
        !(verb === "snapshot" && snapshot === "none") &&
        !(verb === "restore" && restore === "none"),
    ),
    durability: weakest(["none", "process", "power-loss"], claim("durability")),
    fidelity: weakest(["semantic", "bytes"], claim("fidelity")),
    snapshot,
    // Of one part alone it would be the part's own; parts are restored one by one.
    restore: routing.parts.length === 1 ? (claim("restore")[0] ?? restore) : restore,
    preconditions: common(claim("preconditions")),
    resume: claim("resume").every(Boolean),
    // A part that is not written to by others has nothing to show of them.
    externalWrites: claim("externalWrites").some(Boolean),
    sharing: sharingOf(claim("sharing")),
    reads:
      instants === "none"
        ? "read-your-writes"
        : weakest(["read-your-writes", "linearizable"], claim("reads")),
    // A kind that takes less than others says so itself.
    formats: isAny ? common(formats) : [...new Set(formats.flat())],
    maxBodyBytes: (isAny ? Math.min : Math.max)(...claim("maxBodyBytes")),
    kinds,
    ...(claim("selection").every(Boolean) && { selection: true }),
  };
  if (claims.formats.length === 0) throw new TypeError("the parts have no format in common");
  return Object.freeze(claims);
}

/**
 * What can be read at one instant. The mix holds its own writes while it reads several parts; one part that others write to is
 * read at some instant within that, at which the rest stands still. Of two such parts there is no common instant.
 */
function instantsOf(routing: Routing, kinds: Capabilities["kinds"]): Capabilities["snapshot"] {
  const areSeveralLive = (parts: readonly StoreBackend[]): boolean =>
    parts.filter(({ capabilities }) => capabilities.externalWrites).length > 1;
  if (!areSeveralLive(routing.parts)) return "consistent";
  const listed = kinds === "any" ? [] : kinds.map(({ kind }: KindDomain) => kind);
  const places = [
    routing.partsOfOtherKinds,
    ...[...routing.namedKinds, ...listed].map((kind) => routing.partsOf(kind)),
  ];
  return places.some(areSeveralLive) ? "none" : "per-kind";
}

/** An exclusive part keeps others out of the whole. */
function sharingOf(sharing: readonly Capabilities["sharing"][]): Capabilities["sharing"] {
  if (sharing.includes("exclusive")) return "exclusive";
  if (sharing.includes("shared") && sharing.includes("private")) {
    const reason = "two handles of the mix would see half of what the other one writes";
    throw new TypeError(`a part that is shared beside one that is private: ${reason}`);
  }
  return sharing.includes("shared") ? "shared" : "private";
}
