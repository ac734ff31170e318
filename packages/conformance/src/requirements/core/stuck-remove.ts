/**
 * Tells an object store's endless `remove` from a stalled server. A plain timeout cannot, because
 * the clean-up hook calls the same `remove`, and a clean-up that hangs excuses the timeout.
 */

import type { KeyPage } from "@engenho/sdk/object-store";
import { fail } from "../../checks/assertions.ts";
import { currentScope } from "../../stores/leaks/requirement-scope.ts";
import { ExcusedTimeout } from "../../stores/skip-signal.ts";
import { settleWithin, timedOut } from "../../stores/timing/deadline.ts";
import { recoveryTimeoutMs } from "../../stores/timing/result-timeout.ts";

type List = (after: string) => Promise<KeyPage>;

/** How many lists in a row must find no fewer keys. They are spread over the time limit. */
const probes = 3;

/** If the server has stalled, `create` or `list` hangs too, which ends in a plain timeout. */
export async function getsStuck(
  remove: (signal: AbortSignal) => Promise<void>,
  create: () => Promise<unknown>,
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
    await create();
    const keys = await countKeys(list, "");
    equalLists = keys < fewestKeys ? 1 : equalLists + 1;
    fewestKeys = Math.min(fewestKeys, keys);
  }
  return false;
}

/** Unlike `hitLimit`, this accepts only an overloaded machine as an excuse. */
export function failAsStuck(what: string): never {
  const message = `${what} has not ended in time and removes no more keys, although the server answers list() and create(); if it is only slow, raise --timeout`;
  const slowness = currentScope()?.measureSlowness(recoveryTimeoutMs());
  if (slowness !== undefined) throw new ExcusedTimeout(message, slowness);
  fail(message);
}

async function countKeys(list: List, after: string): Promise<number> {
  const { keys, more } = await list(after);
  const last = keys.toSorted().at(-1) ?? "";
  return keys.length + (more === true && last > after ? await countKeys(list, last) : 0);
}
