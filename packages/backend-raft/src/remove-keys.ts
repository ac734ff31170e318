/** Deletes a range of keys in batches. */

import type { Draft } from "@engenho/sdk/internal";
import type { EtcdClient } from "./etcd/etcd-client.ts";
import { type Compare, rangeCall, txnCall } from "./etcd/messages.ts";
import type { KeyRange } from "./layout.ts";

/**
 * Deleting 100,000 keys in one transaction stalls the cluster for a second. This many take
 * milliseconds.
 */
const KEYS_AT_ONCE = 1_000n;

/**
 * Deletes the keys of a range while a condition holds. Failures are ignored, because obsolete
 * generations are invisible and the next restore deletes them.
 */
export async function removeKeys(
  client: EtcdClient,
  { key, rangeEnd }: KeyRange,
  condition?: Draft<Compare>,
): Promise<void> {
  const compare = condition === undefined ? [] : [condition];
  try {
    for (let from = key, more = true; more;) {
      const request = { key: from, rangeEnd, limit: KEYS_AT_ONCE, keysOnly: true };
      const found = await client.retryingCall(rangeCall, request);
      const last = found.kvs.at(-1);
      if (last === undefined) return;
      const end = keyAfter(last.key);
      const deleteRange = { key: from, rangeEnd: end };
      const { succeeded } = await client.retryingCall(txnCall, {
        compare,
        success: [{ deleteRange }],
      });
      more = found.more && succeeded;
      from = end;
    }
  } catch {
    return;
  }
}

/** The smallest key greater than `key`. */
export function keyAfter(key: Uint8Array): Uint8Array {
  return Buffer.concat([key, Buffer.alloc(1)]);
}
