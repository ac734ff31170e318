/** Decides whether a store can stand in for etcd. */

import { BackendError, type StoreBackend, type Verb } from "@engenho/sdk";

const neededVerbs: readonly Verb[] = ["apply", "get", "list", "delete", "watch"];

/** Whether the store checks `ifRevision` on every write. */
export function hasPreconditions({ capabilities: { preconditions } }: StoreBackend): boolean {
  return (["create", "replace", "delete"] as const).every((one) => preconditions.includes(one));
}

/** @throws BackendError `unsupported`, with what the store lacks. */
export function checkStore(store: StoreBackend): void {
  const problem = problemOf(store);
  if (problem === undefined) return;
  const reason = `${store.name} cannot serve as etcd, because ${problem}: use another store, such as a directory`;
  throw new BackendError("unsupported", reason, { backend: store.name, verb: "open" });
}

function problemOf(store: StoreBackend): string | undefined {
  const { kinds, fidelity, formats, verbs, sharing, reads } = store.capabilities;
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
