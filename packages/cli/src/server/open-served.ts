/** Opens the store of a server, which must never present a lost store as an empty cluster. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import { etcdRecordKinds } from "@engenho/sdk/internal";
import type { Terminal } from "../command.ts";
import { isEmptyStore } from "../stores/is-empty.ts";
import { visible } from "../terminal/visible.ts";

interface Served {
  readonly name: string;
  readonly mustExist: boolean;
  readonly open: (mode: "create" | "existing") => Promise<StoreBackend>;
}

const advice = "restore the store if it was lost, or start a new one without must-exist";

/**
 * Says so if the store is new or empty.
 *
 * @throws BackendError `not_found` if the store must exist, and is missing or holds nothing. Some
 *   backends, such as etcd, cannot tell the two apart.
 */
export async function openServed(
  { name, mustExist, open }: Served,
  terminal: Terminal,
): Promise<StoreBackend> {
  const store = await open(mustExist ? "existing" : "create").catch((cause: unknown) => {
    if (!mustExist || !BackendError.is(cause, "not_found")) throw cause;
    throw new BackendError("not_found", `${cause.reason}; ${advice}`, { cause });
  });
  try {
    if (mustExist && isEmptyStore(store))
      throw new BackendError("not_found", `${name} is empty: check the address; ${advice}`);
    if (await hasNoObjects(store)) terminal.log(visible(`${name} is a new or empty store`));
    return store;
  } catch (error) {
    await Promise.allSettled([store.close()]);
    throw error;
  }
}

/** An etcd face leaves its record even in a store that no client has used. */
async function hasNoObjects(store: StoreBackend): Promise<boolean> {
  if (store.diagnostics().counts.damaged > 0) return false;
  const count = store.resourceCount();
  return count === 0 || (count === 1 && (await store.kinds?.())?.[0] === etcdRecordKinds.state);
}
