/** The collections that a store watches. New ones are added as the cluster gets new kinds. */

import { BackendError, type ResourceRef } from "@engenho/sdk";
import { Discovery } from "./api/discovery.ts";
import { mayBeCustom, type ServedKind } from "./api/served-kinds.ts";
import type { KnownObject } from "./objects/read-object.ts";
import { Source } from "./source.ts";
import type { StoreParts } from "./store-parts.ts";

/** Several collections may report the same stall. Their watches are reopened at most this often. */
const reopenEveryMs = 500;

export class Sources {
  readonly discovery: Discovery;
  readonly #parts: StoreParts;
  /**
   * By kind and namespace. None is ever dropped, because a starting server's discovery may omit
   * kinds that have objects.
   */
  readonly #sources = new Map<string, Source>();
  /** The store's kinds if they cannot change, which is when `kinds` names only built-in ones. */
  #fixed: readonly ServedKind[] | undefined;
  #reopenedAt = -Infinity;

  constructor(parts: StoreParts) {
    this.#parts = parts;
    this.discovery = new Discovery(parts.client);
  }

  get all(): Source[] {
    return [...this.#sources.values()];
  }

  /** Queries which of the store's kinds the server has now, and starts to follow the new ones. */
  async discover(signal?: AbortSignal): Promise<readonly ServedKind[]> {
    if (this.#fixed !== undefined) return this.#fixed;
    const { kinds, namespaces } = this.#parts;
    const { storable } = await this.discovery.refresh(signal);
    const held = storable.filter((kind) => this.#holds(kind));
    for (const kind of held) {
      const places = kind.isNamespaced && namespaces !== undefined ? namespaces : [undefined];
      for (const namespace of places) this.#sourceFor(kind, namespace).follow();
    }
    if (held.length === kinds?.length && !held.some(({ group }) => mayBeCustom(group)))
      this.#fixed = held;
    return held;
  }

  /**
   * The collection that holds a resource.
   *
   * @throws BackendError `invalid_reference` for a kind or namespace that the store does not hold,
   *   or the error that makes the collection unreadable. An object written there could never be
   *   read back.
   */
  async of({ kind, namespace }: ResourceRef): Promise<Source> {
    const { namespaces } = this.#parts;
    if (namespace !== undefined && namespaces?.includes(namespace) === false)
      refuse("namespace", `this store is limited to the namespaces ${namespaces.join(", ")}`);
    const find = (): Source | undefined =>
      this.#sources.get(`${kind}/`) ?? this.#sources.get(`${kind}/${namespace ?? namespaces?.[0]}`);
    if (!find()?.version) await this.discover();
    const source = find() ?? this.#refuseKind(kind);
    // The SDK checks the scope only of kinds that existed when the store was opened.
    if (source.kind.isNamespaced !== (namespace !== undefined))
      refuse("namespace", `${kind} ${namespace ? "cannot have" : "requires"} a namespace`);
    if (source.failure !== undefined || source.version === 0n) await source.retryInFull();
    if (source.failure !== undefined) throw source.failure.error;
    checkNamespace(source, namespace);
    return source;
  }

  /** What the watches have shown of an object. */
  known(ref: ResourceRef): KnownObject | undefined {
    const { kind, namespace = "" } = ref;
    return (this.#sources.get(`${kind}/`) ?? this.#sources.get(`${kind}/${namespace}`))?.known(ref);
  }

  #holds({ kind, isNamespaced }: ServedKind): boolean {
    const { kinds, namespaces } = this.#parts;
    if (kinds !== undefined) return kinds.includes(kind);
    // The server does not cache Events, so every list of them would read all of them from etcd.
    return kind !== "Event" && (isNamespaced || namespaces === undefined);
  }

  #sourceFor(kind: ServedKind, namespace: string | undefined): Source {
    const key = `${kind.kind}/${namespace ?? ""}`;
    const source = this.#sources.getOrInsertComputed(
      key,
      () => new Source(kind, namespace, this.#parts, () => this.#reopenWatches()),
    );
    source.kind = kind;
    return source;
  }

  /**
   * A proxy can answer pings and still pass no events. All watches share its connection, so all
   * move to a new one.
   */
  #reopenWatches(): void {
    if (performance.now() - this.#reopenedAt < reopenEveryMs) return;
    this.#reopenedAt = performance.now();
    this.#parts.client.retireConnections();
    for (const source of this.#sources.values()) source.reopenWatch();
  }

  #refuseKind(kind: string): never {
    const { storable, staleGroups } = this.discovery.latest;
    const group = staleGroups.find((each) => kind.endsWith(`.${each}`));
    if (group !== undefined)
      throw new BackendError("unavailable", staleGroupReason(group), { outcome: "none" });
    const isServed = storable.some((each) => each.kind === kind);
    return refuse(
      "kind",
      isServed
        ? `this store does not hold ${kind}; add it to kinds (?kinds= in an address)`
        : `the cluster has no kind ${kind}; check the spelling, or apply its CustomResourceDefinition first`,
    );
  }
}

export function staleGroupReason(group: string): string {
  return `the server of the API group ${group} is not responding (see kubectl get apiservices)`;
}

/**
 * @throws BackendError `permission_denied` if the collection fell back to a different namespace.
 */
export function checkNamespace(source: Source, namespace: string | undefined): void {
  if (!source.isNarrowed || namespace === undefined || namespace === source.namespace) return;
  throw new BackendError(
    "permission_denied",
    `the user may not list ${source.kind.kind} in all namespaces, so the store uses only ${source.namespace}; ` +
      `to use ${namespace}, set namespaces (?namespaces=${namespace} in an address)`,
  );
}

function refuse(field: string, reason: string): never {
  throw new BackendError("invalid_reference", reason, { field });
}
