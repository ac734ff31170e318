/** Decides whether a store can stand in for etcd. */

import { BackendError, type ResourceRef, type StoreBackend, type Verb } from "@engenho/sdk";
import { capabilitiesFor, etcdRecordKinds, hasSharedPart } from "@engenho/sdk/internal";

/** The record that names the active face. */
export const stateRef: ResourceRef = { kind: etcdRecordKinds.state, name: "state" };

/** A Secret may have 1 MiB of data, which takes this much as JSON. */
const largestObjectBytes = 1.4 * 2 ** 20;

const neededVerbs: readonly Verb[] = ["apply", "get", "list", "delete", "watch"];

/** Whether the store checks `ifRevision` on every write. */
export function hasPreconditions({ capabilities: { preconditions } }: StoreBackend): boolean {
  return (["create", "replace", "delete"] as const).every((one) => preconditions.includes(one));
}

/** A mix with one exclusive part is exclusive, but that part's lock does not reach other hosts. */
export function isInSharedPart(store: StoreBackend, ref: ResourceRef): boolean {
  return capabilitiesFor(store, ref).sharing === "shared";
}

/** @throws BackendError `unsupported` unless a second face would find all the data. */
export function checkStandbyStore(store: StoreBackend): void {
  if (store.capabilities.sharing === "shared") return;
  const reason = `a standby needs a store of which every part is shared, and ${store.name} is not: use one such as PostgreSQL or etcd, or run a single face`;
  throw new BackendError("unsupported", reason, { backend: store.name, verb: "open" });
}

/** What can go wrong later with a store that passes {@link checkStore}. */
export function storeWarnings(store: StoreBackend): readonly string[] {
  const warnings: string[] = [];
  if (hasSharedPart(store) && !isInSharedPart(store, stateRef)) {
    warnings.push(
      `a second face on the shared part of this mix would go unnoticed, because the record of the active face is in a local part: run only one, or route ${stateRef.kind} to the shared part`,
    );
  }
  const { maxBodyBytes } = store.capabilities;
  if (maxBodyBytes < largestObjectBytes) {
    warnings.push(
      `${store.name} refuses objects above ${maxBodyBytes} bytes, and Kubernetes allows 1.4 MiB: use another store for large Secrets and ConfigMaps, such as Helm's releases`,
    );
  }
  return warnings;
}

/** @throws BackendError `unsupported`, with what the store lacks. */
export function checkStore(store: StoreBackend): void {
  const problem = problemOf(store);
  if (problem === undefined) return;
  const reason = `${store.name} cannot serve as etcd, because ${problem}: use another store, such as a directory`;
  throw new BackendError("unsupported", reason, { backend: store.name, verb: "open" });
}

function problemOf(store: StoreBackend): string | undefined {
  const { kinds, fidelity, formats, verbs } = store.capabilities;
  const { sharing, reads } = capabilitiesFor(store, stateRef);
  const missing = neededVerbs.filter((verb) => !verbs.includes(verb));
  if (kinds !== "any") return "it has rules for certain kinds, instead of storing any kind";
  if (fidelity !== "bytes") return "it does not return the exact bytes that were applied";
  if (!formats.includes("native")) return "it does not support the native format";
  if (missing.length > 0) return `it does not support ${missing.join(", ")}`;
  if (store.kinds === undefined) return "it has no kinds() method";
  if (sharing !== "shared") return undefined;
  // Without these, a face could not tell that a second one has taken over.
  if (!hasPreconditions(store)) return "it is shared, but lacks conditional writes";
  return reads === "linearizable" ? undefined : "it is shared, but its reads are not linearizable";
}

/** Names a damaged envelope, with which no face can load the store. */
export function envelopeDamage(store: StoreBackend): string | undefined {
  const [first] = store.diagnostics().damaged;
  if (first === undefined) return undefined;
  return `${first.where} cannot be read (${first.reason}): run engenho doctor on the store`;
}
