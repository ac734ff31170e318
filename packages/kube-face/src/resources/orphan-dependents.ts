/** Frees what an object owns before it is deleted, so that no garbage collector takes it too. */

import { isObject } from "../values/json.ts";
import { at, listAt, objectAt } from "../values/read.ts";
import type { ObjectStore } from "./object-store.ts";
import { writeObject } from "./write-object.ts";

export async function orphanDependents(
  store: ObjectStore,
  namespace: string | undefined,
  uid: string,
): Promise<void> {
  for (const kind of await store.kindsInUse()) {
    if (namespace !== undefined && !kind.isNamespaced) continue;
    for (const object of [...(await store.cacheOf(kind)).values()]) {
      const owners = listAt(object.stored, "metadata", "ownerReferences");
      if (!owners.some((owner) => at(owner, "uid") === uid)) continue;
      await writeObject(store, {
        kind,
        namespace: object.namespace,
        name: object.name,
        isDryRun: false,
        expects: "either",
        change: (shown = {}) => {
          const { ownerReferences, ...metadata } = objectAt(shown, "metadata");
          const others = listAt({ list: ownerReferences ?? [] }, "list").filter(
            (owner) => isObject(owner) && owner["uid"] !== uid,
          );
          const rest = others.length === 0 ? {} : { ownerReferences: others };
          return { ...shown, metadata: { ...metadata, ...rest } };
        },
      });
    }
  }
}
