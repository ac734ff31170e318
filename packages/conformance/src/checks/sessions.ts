/**
 * Session guarantees for stores without linearizable reads: read-your-writes and monotonic reads.
 */

import { byCall, type Operation } from "./linearizability/operation.ts";

/**
 * Relaxes a history for `read-your-writes`: each read may show any state since its client's last
 * acknowledged write to that resource. Writes are unchanged.
 */
export function relaxReads(history: readonly Operation[]): readonly Operation[] {
  return history.map((read) => {
    if (read.input.verb !== "get") return read;
    const own = history.filter(
      ({ client, resource, input, result, return: end }) =>
        client === read.client &&
        resource === read.resource &&
        end < read.call &&
        input.verb !== "get" &&
        result.type !== "unknown",
    );
    return { ...read, call: Math.max(0, ...own.map((each) => each.return)) };
  });
}

/**
 * Finds a violation of monotonic reads, and returns the newer result followed by the older one. A
 * revision is older if the client saw it replaced, or if its write ended before the other write
 * began.
 */
export function findStaleRead(history: readonly Operation[]): readonly Operation[] | undefined {
  const writes = new Map<string, Operation>();
  for (const each of history)
    if (["created", "replaced"].includes(each.result.type)) writes.set(keyOf(each), each);
  const isOlder = (one: Operation, other: Operation): boolean => {
    const [end, start] = [writes.get(keyOf(one))?.return, writes.get(keyOf(other))?.call];
    return end !== undefined && start !== undefined && end < start;
  };
  const seen = new Map<string, Operation[]>();
  for (const operation of history.toSorted(byCall)) {
    if (revisionOf(operation) === undefined) continue;
    const session = `${operation.client} ${operation.resource}`;
    const before = seen.get(session) ?? [];
    const first = before.findIndex((each) => revisionOf(each) === revisionOf(operation));
    const newer = before.find(
      (each, index) =>
        isOlder(operation, each) ||
        (first !== -1 && index > first && revisionOf(each) !== revisionOf(operation)),
    );
    if (newer !== undefined) return [newer, operation];
    seen.set(session, [...before, operation]);
  }
  return undefined;
}

/** Identifies the resource version that an operation shows. */
function keyOf(operation: Operation): string {
  return `${operation.resource} ${revisionOf(operation)}`;
}

function revisionOf({ result }: Operation): string | undefined {
  return "revision" in result ? result.revision : undefined;
}
