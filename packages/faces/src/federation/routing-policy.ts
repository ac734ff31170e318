/** Maps namespaces to the members of a federation. */

import { faceError } from "../face-error.ts";

/** Where `apply`, `get` and `delete` go. Members are named by their index. */
export type RoutingPolicy =
  | {
      /** Everything goes to member 0. Lists and watches cover all members. */
      readonly policy: "first";
    }
  | {
      /** Match the exact namespace, or the longest key of `map` that is a prefix of it. */
      readonly policy: "namespace" | "namespace-prefix";
      /** The member of each namespace or prefix. */
      readonly map: Readonly<Record<string, number>>;
      /**
       * The member for everything else, including cluster-scoped resources. Without it they are
       * rejected with `no_route`.
       */
      readonly defaultMember?: number;
    };

/** Returns the index of a namespace's member, or undefined if there is no route. */
export type Router = (namespace: string | undefined) => number | undefined;

/** @throws BackendError `bad_member_index`; TypeError for an unknown policy. */
export function routerOf(routing: RoutingPolicy, memberCount: number): Router {
  if (routing.policy === "first") return () => 0;
  const { policy, map, defaultMember } = routing;
  if (!["namespace", "namespace-prefix"].includes(policy))
    throw new TypeError("policy must be first, namespace or namespace-prefix");
  for (const index of [...Object.values(map), defaultMember ?? 0]) {
    if (Number.isInteger(index) && index >= 0 && index < memberCount) continue;
    const reason = `the routing names member ${index}, but the members are 0 to ${memberCount - 1}`;
    throw faceError("bad_member_index", reason);
  }
  const longestFirst = Object.entries(map).sort(([a], [b]) => b.length - a.length);
  return (namespace) =>
    longestFirst.find(([key]) =>
      policy === "namespace" ? namespace === key : namespace?.startsWith(key),
    )?.[1] ?? defaultMember;
}
