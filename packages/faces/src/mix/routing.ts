/** Decides which part of a mix stores a resource. */

import { createHash } from "node:crypto";
import type { ResourceRef, StoreBackend } from "@engenho/sdk";

/** Sends some kinds or namespaces to one backend. */
export interface Route {
  /**
   * Kinds as references spell them: `Job`, or `Widget.example.com` for a custom resource. Default:
   * every kind.
   */
  readonly kinds?: readonly string[];
  /**
   * Exact namespace names. Cluster-scoped resources never match them. Default: all namespaces and
   * cluster-scoped resources.
   */
  readonly namespaces?: readonly string[];
  /** The backend that stores the matching resources. */
  readonly backend: StoreBackend;
}

/** How resources are distributed over the parts of a mix. */
export interface Placement {
  /** Each backend once, in the order of the routes. */
  readonly parts: readonly StoreBackend[];
  /** Identifies the routes. Cursors include it, so a cursor from other routes is recognised. */
  readonly fingerprint: string;
  /** The kinds and namespaces that the routes name. */
  readonly names: { readonly kinds: readonly string[]; readonly namespaces: readonly string[] };
  /** The part that stores a resource. */
  partOf(ref: Pick<ResourceRef, "kind" | "namespace"> | ResourceRef): StoreBackend;
  /** The parts that can store resources of a kind, in one namespace if it is given. */
  partsOf(kind: string, namespace?: string): readonly StoreBackend[];
  /** The namespaces in which a part stores a kind. Undefined if it gets the unnamed ones. */
  namespacesOf(kind: string, part: StoreBackend): readonly string[] | undefined;
}

/** A placeholder for any kind or namespace that no route names. It is not valid in a reference. */
const unnamed = "\0";

interface Rule {
  readonly kinds: ReadonlySet<string> | undefined;
  readonly namespaces: ReadonlySet<string> | undefined;
  readonly backend: StoreBackend;
}

/** The first matching route wins. Resources that match none go to `otherwise`. */
export class Routing implements Placement {
  readonly parts: readonly StoreBackend[];
  readonly otherwise: StoreBackend;
  readonly fingerprint: string;
  /** Every kind that a route names. */
  readonly namedKinds: readonly string[];
  /** Every namespace that a route names. */
  readonly namedNamespaces: readonly string[];
  readonly #rules: readonly Rule[];

  /** @throws TypeError for a route that no resource can reach. */
  constructor(routes: readonly Route[], otherwise: StoreBackend) {
    this.#rules = [...routes, { backend: otherwise }].map((route: Route) => ({
      kinds: route.kinds && new Set(route.kinds),
      namespaces: route.namespaces && new Set(route.namespaces),
      backend: route.backend,
    }));
    this.parts = [...new Set(this.#rules.map(({ backend }) => backend))];
    this.otherwise = otherwise;
    this.namedKinds = [...new Set(routes.flatMap(({ kinds = [] }) => kinds))];
    this.namedNamespaces = [...new Set(routes.flatMap(({ namespaces = [] }) => namespaces))];
    for (const [index, rule] of this.#rules.entries()) {
      if (this.#isReachable(rule)) continue;
      const subject = index < routes.length ? `routes[${index}]` : "otherwise";
      const isEmpty = rule.kinds?.size === 0 || rule.namespaces?.size === 0;
      const reason = isEmpty
        ? "its list of kinds or namespaces is empty"
        : "earlier routes match everything that it would match";
      throw new TypeError(`${subject} is never reached: ${reason}`);
    }
    this.fingerprint = this.#fingerprint();
  }

  get names(): Placement["names"] {
    return { kinds: this.namedKinds, namespaces: this.namedNamespaces };
  }

  partOf(ref: { readonly kind: string; readonly namespace?: string | undefined }): StoreBackend {
    return this.#match(ref.kind, ref.namespace).backend;
  }

  partsOf(kind: string, namespace?: string): readonly StoreBackend[] {
    if (namespace !== undefined) return [this.#match(kind, namespace).backend];
    const namespaces = [undefined, unnamed, ...this.namedNamespaces];
    const reached = new Set(namespaces.map((one) => this.#match(kind, one).backend));
    return this.parts.filter((part) => reached.has(part));
  }

  namespacesOf(kind: string, part: StoreBackend): readonly string[] | undefined {
    if (this.#match(kind, unnamed).backend === part) return undefined;
    return this.namedNamespaces.filter((one) => this.#match(kind, one).backend === part);
  }

  /** The parts that can store resources of any kind in this namespace. */
  partsInNamespace(namespace: string): readonly StoreBackend[] {
    return [unnamed, ...this.namedKinds].map((kind) => this.#match(kind, namespace).backend);
  }

  /** The parts that can store a kind that no route names. */
  get partsOfOtherKinds(): readonly StoreBackend[] {
    return this.partsOf(unnamed);
  }

  #match(kind: string, namespace: string | undefined): Rule {
    const matches = ({ kinds, namespaces }: Rule): boolean =>
      (kinds === undefined || kinds.has(kind)) &&
      (namespaces === undefined || (namespace !== undefined && namespaces.has(namespace)));
    // The last rule matches everything.
    return this.#rules.find(matches) as Rule;
  }

  #isReachable(rule: Rule): boolean {
    const kinds = [...(rule.kinds ?? [unnamed, ...this.namedKinds])];
    const namespaces = [...(rule.namespaces ?? [undefined, unnamed, ...this.namedNamespaces])];
    return kinds.some((kind) => namespaces.some((one) => this.#match(kind, one) === rule));
  }

  #fingerprint(): string {
    const rules = this.#rules.map(({ kinds, namespaces, backend }) => [
      kinds && [...kinds].sort(),
      namespaces && [...namespaces].sort(),
      this.parts.indexOf(backend),
      backend.name,
    ]);
    return createHash("sha256").update(JSON.stringify(rules)).digest("base64url").slice(0, 12);
  }
}
