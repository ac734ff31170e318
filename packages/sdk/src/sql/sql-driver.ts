/** Puts the driver of one handle together. */

import { PageSize } from "../backend/async/page-size.ts";
import { batchWrites, type Driver, type LogHead, withPolling } from "../backend/index.ts";
import { BackendError } from "../contract/index.ts";
import type { Settings } from "./address.ts";
import { checkValues } from "./check-values.ts";
import { Connection } from "./connection.ts";
import { awaitHead, readHead, type Store } from "./head.ts";
import { partBytes, partRows } from "./parts.ts";
import { prepareStore } from "./prepare-store.ts";
import { loadStore, readLog } from "./read-store.ts";
import { idOf } from "./rows.ts";
import type { Session } from "./session.ts";
import type { SqlSystem } from "./sql-system.ts";
import { trimEveryMs } from "./trim-log.ts";
import { WholeStore } from "./whole-store.ts";
import { replaceStore, writeBatch } from "./write-store.ts";

export function createSqlDriver(system: SqlSystem, settings: Settings, create: boolean): Driver {
  const store: Store = { system, id: idOf(settings.store) };
  const whole = new WholeStore(store);
  const pageSize = new PageSize(partBytes(system));
  // Two connections, so that a read never waits for a commit.
  const forReads = new Connection(system, settings);
  const forWrites = new Connection(system, settings);
  const trimming = setInterval(trimQuietStore, trimEveryMs).unref();
  let isPrepared = false;
  let passesValues = false;
  let hasWritten = false;
  /** The error of a commit that may still be on its way. */
  let lostCommit: BackendError | undefined;

  async function write<Result>(work: (session: Session) => Promise<Result>): Promise<Result> {
    if (!passesValues) await forWrites.run((session) => checkValues(session, system));
    passesValues = true;
    hasWritten = true;
    try {
      return await forWrites.transaction(work);
    } catch (error) {
      if (BackendError.is(error) && error.outcome === "unknown") lostCommit = error;
      throw error;
    }
  }

  /** Every batch trims too, and reports a failure to its callers. */
  function trimQuietStore(): void {
    if (!hasWritten) return;
    forWrites.transaction((session) => writeBatch(session, store, whole, [])).catch(() => {});
  }

  /**
   * The SDK asks this to learn the outcome of a failed write, so that outcome must be final. A
   * transaction has the head's lock until it is.
   */
  async function latest(session: Session): Promise<LogHead> {
    await whole.checkAgain(session);
    const awaited = lostCommit;
    if (awaited === undefined) return await pageSize.measureLatency(() => readHead(session, store));
    const head = await awaitHead(session, store);
    if (lostCommit === awaited) lostCommit = undefined;
    return head;
  }

  return withPolling(
    {
      async load(signal) {
        if (!isPrepared) await prepareStore(forReads, system, settings, create);
        isPrepared = true;
        return await forReads.run((session) => loadStore(session, store, whole, pageSize), signal);
      },
      ...batchWrites((batch) => write((session) => writeBatch(session, store, whole, batch)), {
        maxWrites: partRows,
        maxBytes: partBytes(system),
      }),
      replaceAll: (entries) => write((session) => replaceStore(session, store, entries)),
      maxEnvelopeBytes: system.maxEnvelopeBytes,
      async close() {
        clearInterval(trimming);
        await Promise.all([forReads.close(), forWrites.close()]);
      },
    },
    {
      latest: (signal) => forReads.run(latest, signal),
      readAfter: (position, signal) =>
        forReads.run((session) => readLog(session, store, position, pageSize), signal),
      pollMs: settings.pollMs,
    },
  );
}
