/** The collections of a store, which grow as the cluster defines kinds. */

import { BackendError, type ResourceRef } from "@engenho/sdk";
import { discovery, madeByControllers, mayBeCustom, type ServedKind } from "./api/served-kinds.ts";
import { Source } from "./source.ts";
import type { StoreParts } from "./store-parts.ts";

export class Sources {
  readonly #parts: StoreParts;
  readonly #served: ReturnType<typeof discovery>;
  /** By kind and namespace. None is ever dropped: the discovery of a starting server may lack kinds that have objects. */
  readonly #sources = new Map<string, Source>();
  /** The store's kinds, if they cannot change: all are named and built in. */
  #fixed: readonly ServedKind[] | undefined;

  constructor(parts: StoreParts) {
    this.#parts = parts;
    this.#served = discovery(parts.client);
  }

  get all(): Source[] {
    return [...this.#sources.values()];
  }

  /** Asks which of the store's kinds the server has now, and follows the new ones. */
  async discover(signal?: AbortSignal): Promise<readonly ServedKind[]> {
    if (this.#fixed !== undefined) return this.#fixed;
    const { kinds, namespaces } = this.#parts;
    const held = (await this.#served(signal)).filter(
      ({ kind, isNamespaced }) =>
        kinds?.includes(kind) ?? (!madeByControllers.test(kind) && (isNamespaced || !namespaces)),
    );
    for (const kind of held)
      for (const namespace of (kind.isNamespaced && namespaces) || [undefined]) {
        const key = `${kind.kind}/${namespace ?? ""}`;
        const source = this.#sources.get(key) ?? new Source(kind, namespace, this.#parts);
        source.kind = kind;
        this.#sources.set(key, source);
        void source.follow();
      }
    if (held.length === kinds?.length && !held.some(({ group }) => mayBeCustom(group)))
      this.#fixed = held;
    return held;
  }

  /** @throws BackendError `invalid_reference` for a kind or namespace that the store does not hold. */
  async of({ kind, namespace }: ResourceRef): Promise<Source> {
    const { namespaces } = this.#parts;
    if (namespace !== undefined && namespaces?.includes(namespace) === false)
      refuse("namespace", `the store looks at the namespaces ${namespaces.join(", ")} only`);
    const find = (): Source | undefined =>
      this.#sources.get(`${kind}/`) ?? this.#sources.get(`${kind}/${namespace ?? namespaces?.[0]}`);
    if (!find()?.version) await this.discover();
    const source = find() ?? refuse("kind", `the cluster has no ${kind}, or kinds has to name it`);
    // Core knows the scopes of the kinds that were there when the store was opened.
    if (source.kind.isNamespaced === (namespace !== undefined)) return source;
    return refuse("namespace", `${kind} ${namespace ? "has no" : "needs a"} namespace`);
  }
}

function refuse(field: string, reason: string): never {
  throw new BackendError("invalid_reference", reason, { field });
}
