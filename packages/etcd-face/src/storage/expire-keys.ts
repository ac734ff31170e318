/** Deletes the keys whose lease has expired. */

import type { Engine } from "./engine.ts";

/** Few enough to leave the store to clients. */
const deletesAtOnce = 256;

/** An expiry is an ordinary delete. Rejects if one fails; the next call tries again. */
export async function expireKeys(engine: Engine): Promise<void> {
  const expire = async (key: string): Promise<void> => {
    const lease = engine.keyspace.get(key)?.lease ?? 0;
    if (lease !== 0 && !engine.leases.isValid(lease)) await engine.write(key, undefined);
  };
  for (let isFull = true; isFull;) {
    const deletes: Promise<void>[] = [];
    for (const key of engine.leases.expiredKeys()) {
      if (deletes.length === deletesAtOnce) break;
      if (!engine.isBusy(key)) deletes.push(engine.withKey(key, () => expire(key)));
    }
    isFull = deletes.length === deletesAtOnce;
    await Promise.all(deletes);
  }
}
