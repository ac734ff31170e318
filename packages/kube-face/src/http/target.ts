/** Finds the kind, object and subresource that a URL path refers to. */

import { apiVersionOf, type Kind } from "../kinds/kind.ts";
import { badRequest } from "./api-error.ts";
import { isTrue } from "./exchange.ts";

interface Location {
  /** Undefined for all namespaces, and for a cluster-scoped kind. */
  readonly namespace: string | undefined;
  /** Undefined for the collection. */
  readonly name: string | undefined;
  readonly subresource: string | undefined;
  /** Whether the path has the deprecated `/watch/` prefix. */
  readonly isWatch: boolean;
}

export interface ResourcePath extends Location {
  readonly apiVersion: string;
  readonly plural: string;
}

export interface Target extends Location {
  readonly kind: Kind;
}

const namespaceSubresources = new Set(["status", "finalize"]);

/** Returns undefined if the path is not that of a resource. @throws ApiError */
export function parsePath(path: string): ResourcePath | undefined {
  const [, core, grouped, rest] =
    /^\/(?:api\/([^/]+)|apis\/([^/]+\/[^/]+))\/(.+)$/.exec(path) ?? [];
  const apiVersion = core ?? grouped;
  if (apiVersion === undefined || rest === undefined) return undefined;
  const steps = rest.split("/").map(decode);
  const hasWatchPrefix = steps[0] === "watch" && steps.length > 1;
  if (hasWatchPrefix) steps.shift();
  const isInNamespace =
    steps[0] === "namespaces" && steps.length > 2 && !namespaceSubresources.has(steps[2] ?? "");
  const namespace = isInNamespace ? steps.splice(0, 2)[1] : undefined;
  const [plural = "", name, subresource] = steps;
  if (steps.length > 3) return undefined;
  return { apiVersion, plural, namespace, name, subresource, isWatch: hasWatchPrefix };
}

export function targetOf(path: ResourcePath, kinds: readonly Kind[]): Target | undefined {
  const { apiVersion, plural, ...location } = path;
  const kind = kinds.find((one) => one.plural === plural && apiVersionOf(one) === apiVersion);
  if (kind === undefined || (!kind.isNamespaced && path.namespace !== undefined)) return undefined;
  return { kind, ...location };
}

export function isWatch(target: Target, query: URLSearchParams): boolean {
  return target.isWatch || isTrue(query, "watch");
}

/** Such a path can be read, but not written. */
export function spansNamespaces({ kind, namespace }: Target): boolean {
  return kind.isNamespaced && namespace === undefined;
}

function decode(step: string): string {
  try {
    return decodeURIComponent(step);
  } catch {
    throw badRequest("the request path contains an invalid percent-escape");
  }
}
