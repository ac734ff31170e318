/**
 * Tells an object store's endless `remove` from a stalled server. A plain timeout cannot, because
 * the clean-up hook calls the same `remove`, and a clean-up that hangs excuses the timeout.
 */

import type { KeyPage } from "@engenho/sdk/object-store";
import { settleWithin, timedOut } from "../../stores/timing/deadline.ts";
import { recoveryTimeoutMs } from "../../stores/timing/result-timeout.ts";

type List = (after: string) => Promise<KeyPage>;

/** How many lists in a row must find no fewer keys. They are spread over the time limit. */
const probes = 3;

/** If the server has stalled, `list` hangs too, and the check ends in a plain timeout. */
export async function getsStuck(
  remove: (signal: AbortSignal) => Promise<void>,
  list: List,
): Promise<boolean> {
  const limitMs = recoveryTimeoutMs();
  const stuck = new AbortController();
  const removing = remove(stuck.signal);
  let fewestKeys = Infinity;
  let equalLists = 0;
  while ((await settleWithin(removing, limitMs / (probes + 1))) === timedOut) {
    if (equalLists === probes) {
      stuck.abort();
      return true;
    }
    const keys = await countKeys(list, "");
    equalLists = keys < fewestKeys ? 1 : equalLists + 1;
    fewestKeys = Math.min(fewestKeys, keys);
  }
  return false;
}

async function countKeys(list: List, after: string): Promise<number> {
  const { keys, more } = await list(after);
  const last = keys.toSorted().at(-1) ?? "";
  return keys.length + (more === true && last > after ? await countKeys(list, last) : 0);
}
