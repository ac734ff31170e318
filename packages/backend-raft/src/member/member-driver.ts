/**
 * The driver for a store with a local member. It adds the member's state to errors, and stops the
 * member on close.
 */

import { BackendError, type FeedEvent } from "@engenho/sdk";
import { copyDriver } from "@engenho/sdk/internal";
import type { EtcdDriver } from "../open-driver.ts";
import type { Member } from "./member.ts";

/**
 * Returns the etcd driver for use with a local member.
 *
 * @param end Stops the member and releases its directory.
 */
export function withMember(
  inner: EtcdDriver,
  member: Member,
  end: () => Promise<void>,
): EtcdDriver {
  return {
    ...copyDriver(inner),
    load: (signal) => explained(inner.load(signal), member),
    put: (entry, expected, signal) => explained(inner.put(entry, expected, signal), member),
    remove: (ref, expected, signal, options) =>
      explained(inner.remove(ref, expected, signal, options), member),
    replaceAll: (entries) => explained(inner.replaceAll(entries), member),
    changes: async (from, signal) =>
      explainedEvents(await explained(inner.changes(from, signal), member), member),
    sync: (signal) => explained(inner.sync(signal), member),
    async close() {
      try {
        await inner.close();
      } finally {
        await end();
      }
    },
    loadAt: (kind, position, signal) => inner.loadAt(kind, position, signal),
    diagnostics: () => ({ ...inner.diagnostics(), member: member.status }),
  };
}

async function explained<T>(answer: Promise<T>, member: Member): Promise<T> {
  try {
    return await answer;
  } catch (error) {
    throw explain(error, member);
  }
}

async function* explainedEvents(
  events: AsyncIterable<FeedEvent>,
  member: Member,
): AsyncGenerator<FeedEvent, void> {
  try {
    yield* events;
  } catch (error) {
    throw explain(error, member);
  }
}

/** Appends the local member's problem, if it has one, to an `unavailable` or `timeout` error. */
function explain(error: unknown, { exitSummary }: Pick<Member, "exitSummary">): unknown {
  if (exitSummary === undefined || !BackendError.is(error)) return error;
  if (error.code !== "unavailable" && error.code !== "timeout") return error;
  const { code, reason, outcome, retryable, cause } = error;
  return new BackendError(code, `${reason}: ${exitSummary}`, { outcome, retryable, cause });
}
