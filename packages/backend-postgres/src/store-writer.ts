/** Commits batches and restores to one store, and fences those whose reply was lost. */

import { randomBytes } from "node:crypto";
import { BackendError, type BatchedWrite, type StoredEntry, type Written } from "@engenho/sdk";
import { escapeIdentifier, escapeLiteral } from "pg";
import type { Settings } from "./client/address.ts";
import type { Connection } from "./client/connection.ts";
import { rootStateOf, schemaRenamed } from "./client/errors.ts";
import type { ServerProcess } from "./client/examine.ts";
import { lockTimeoutMs } from "./client/time-limits.ts";
import { tryToDefineCounting } from "./entry-count.ts";
import { isOutcomeFinal, type LostRequest } from "./lost-request.ts";
import { procedureMark } from "./procedure.ts";
import { keyOf, revisionOf, storeRemoved } from "./rows.ts";

/** A restore is uploaded in statements of about this many bytes. */
const partBytes = 4 * 1024 * 1024;

/** The server gets one more millisecond for this many bytes that it must store. */
const bytesPerMs = 1_000;

/**
 * Only a warning shows that no synchronous standby has confirmed a commit. At a higher isolation
 * level the procedure starts a new transaction, so the setting must then last for the session.
 */
const enableWarnings = `set_config('client_min_messages', 'warning',
  current_setting('transaction_isolation') = 'read committed') IS NOT NULL`;

interface Request {
  readonly commitId: string;
  readonly writes?: readonly BatchedWrite[];
  /** The entries that were staged under the commit id, and now replace the store. */
  readonly staged?: readonly StoredEntry[];
  readonly raisesFence?: boolean;
  readonly onSend?: (serverProcess: ServerProcess | undefined) => void;
}

interface Commit {
  /** The position of the first write that succeeded. The others follow it one by one. */
  readonly first: string;
  readonly previous: string;
  readonly previousCommitId: string;
  /** A letter for each write: `c` for a conflict, `r` if an entry existed, or else `n`. */
  readonly results: string;
}

/**
 * A request commits only if it names the store's current fence. Raising the fence therefore cancels
 * every request that is still on its way. Other handles learn the new value, and send theirs again.
 */
export class StoreWriter {
  /** The start of this handle's commit ids. */
  readonly id: string = randomBytes(8).toString("hex");
  readonly #connection: Connection;
  readonly #settings: Settings;
  readonly #schema: string;
  /** An SQL condition. The procedure's text names its schema, and a rename does not change that. */
  readonly #isOwnProcedure: string;
  readonly #callText: string;
  #commits = 0;
  #mustAddCount = false;
  #fence = 0;
  /** The failed request that has not been fenced yet. */
  #lost: LostRequest | undefined;
  /** The last such request whose outcome was found to be final. It holds up no read. */
  #ended: LostRequest | undefined;

  constructor(connection: Connection, settings: Settings) {
    this.#connection = connection;
    this.#settings = settings;
    this.#schema = escapeIdentifier(settings.schema);
    const procedure = `${this.#schema}.engenho_write_v1`;
    const definition = `pg_get_functiondef(${escapeLiteral(procedure)}::regproc)`;
    this.#isOwnProcedure = `strpos(${definition}, ${escapeLiteral(procedureMark(this.#schema))}) > 0`;
    // These are part of the call, because a role may be unable to change the procedure. Without a
    // store's name, it changes nothing.
    const store = `CASE WHEN ${enableWarnings} AND ${this.#isOwnProcedure} THEN $1::text END`;
    this.#callText = `CALL ${procedure}(${store}, $2, $3, $4, false, $5, $6, $7, $8, $9, $10, NULL)`;
  }

  /** Makes the next write first try to add the count to a schema that lacks it. */
  addCountBeforeWriting(): void {
    this.#mustAddCount = true;
  }

  async writeMany(writes: readonly BatchedWrite[]): Promise<readonly (Written | "conflict")[]> {
    const commitId = this.#nextCommitId();
    const commit = await this.#commit({ commitId, writes });
    let next = BigInt(commit.first);
    let before = { previous: BigInt(commit.previous), previousCommitId: commit.previousCommitId };
    return Array.from(commit.results, (result) => {
      if (result === "c") return "conflict";
      const position = next++;
      const revision = revisionOf(position, commitId);
      const written = { position, commitId, revision, replaced: result === "r", ...before };
      before = { previous: position, previousCommitId: commitId };
      return written;
    });
  }

  /** Uploads without a lock, and then commits once. That empties the log, so handles reload. */
  async replaceAll(entries: readonly StoredEntry[]): Promise<Written> {
    const commitId = this.#nextCommitId();
    try {
      for (const part of partsOf(entries)) await this.#stage(part, commitId).catch(throwAsUnsent);
      const { first } = await this.#commit({ commitId, staged: entries });
      return { position: BigInt(first), commitId };
    } catch (error) {
      // If this fails too, trimming removes the rows after a day.
      const text = `DELETE FROM ${this.#schema}.engenho_staged WHERE store = $1 AND commit_id = $2`;
      await this.#connection.query(text, [this.#settings.store, commitId]).catch(() => {});
      throw error;
    }
  }

  /** Trims the log of a quiet store, unless this handle has only read. */
  async trim(): Promise<void> {
    if (this.#commits > 0) await this.#call({ commitId: this.id }, this.#fence);
  }

  /** Resolves when no failed request of this handle can commit any more. */
  async settleLostRequest(signal: AbortSignal): Promise<void> {
    const lost = this.#lost;
    if (lost === undefined || lost === this.#ended) return;
    try {
      await this.#fenceLostRequest(signal);
    } catch (error) {
      // The fence is a write, and a server that refuses it may still answer reads.
      if (rootStateOf(error) === undefined) throw error;
      const checking = isOutcomeFinal(this.#connection, this.#settings, lost, signal);
      if (!(await checking.catch(() => false))) throw error;
      this.#ended = lost;
    }
  }

  async #fenceLostRequest(signal?: AbortSignal): Promise<void> {
    const lost = this.#lost;
    if (lost === undefined) return;
    const request = { commitId: this.id, raisesFence: true };
    await this.#call(request, lost.fence, signal).catch(throwAsUnsent);
    if (this.#lost === lost) this.#lost = undefined;
  }

  #nextCommitId(): string {
    return this.id + (this.#commits++).toString(36);
  }

  async #commit(request: Request): Promise<Commit> {
    await this.#fenceLostRequest();
    if (this.#mustAddCount) await this.#addCount();
    for (;;) {
      const fence = this.#fence;
      let serverProcess: ServerProcess | undefined;
      const onSend = (to: ServerProcess | undefined): void => void (serverProcess = to);
      try {
        const commit = await this.#call({ ...request, onSend }, fence);
        if (commit !== undefined) return commit;
      } catch (error) {
        if (BackendError.from(error).outcome === "unknown")
          this.#lost = { fence, commitId: request.commitId, serverProcess };
        // If the server is out of reach, the next read or write raises the fence first.
        await this.#fenceLostRequest().catch(() => {});
        throw error;
      }
    }
  }

  async #addCount(): Promise<void> {
    this.#mustAddCount = false;
    // The write works without a count, and reports an outage itself.
    await this.#connection.query(tryToDefineCounting(this.#schema)).catch(() => {});
  }

  /** Returns undefined, and has changed nothing, if the store has another fence. */
  async #call(request: Request, fence: number, signal?: AbortSignal): Promise<Commit | undefined> {
    const { commitId, writes = [], staged, raisesFence = false, onSend } = request;
    const { store, timeoutMs } = this.#settings;
    const entries = writes.flatMap(({ entry }) => entry ?? []);
    const [row] = await this.#connection.query<{
      reply: { fence: number | null; commit?: Commit };
    }>(
      this.#callText,
      [
        store,
        fence,
        raisesFence,
        commitId,
        lockTimeoutMs(timeoutMs),
        staged?.length,
        writes.map(({ ref }) => keyOf(ref)),
        writes.map(({ expected }) => expected),
        writes.map(({ entry }) => entry?.envelope.length),
        Buffer.concat(entries.map(({ envelope }) => envelope)),
      ],
      { signal, onSend, extraMs: storingMs(staged ?? entries) },
    );
    if (row === undefined || row.reply.fence === null) throw await this.#whyNoStore(signal);
    this.#fence = row.reply.fence;
    return row.reply.commit;
  }

  async #whyNoStore(signal: AbortSignal | undefined): Promise<BackendError> {
    const rows = await this.#connection
      .query(`SELECT WHERE ${this.#isOwnProcedure}`, [], { signal })
      .catch(throwAsUnsent);
    return rows.length > 0 ? storeRemoved() : schemaRenamed(this.#schema);
  }

  async #stage(entries: readonly StoredEntry[], commitId: string): Promise<void> {
    await this.#connection.query(
      `INSERT INTO ${this.#schema}.engenho_staged (store, commit_id, key_hash, key, envelope)
       SELECT $1, $2, sha256(convert_to(key, 'UTF8')), key,
         substr($5::bytea, (sum(size) OVER (ORDER BY number))::integer - size + 1, size)
       FROM unnest($3::text[], $4::integer[]) WITH ORDINALITY AS part (key, size, number)`,
      [
        this.#settings.store,
        commitId,
        entries.map(({ ref }) => keyOf(ref)),
        entries.map(({ envelope }) => envelope.length),
        Buffer.concat(entries.map(({ envelope }) => envelope)),
      ],
      { extraMs: storingMs(entries) },
    );
  }
}

function* partsOf(entries: readonly StoredEntry[]): Generator<readonly StoredEntry[]> {
  let start = 0;
  let bytes = 0;
  for (const [index, { envelope }] of entries.entries()) {
    bytes += envelope.length;
    if (bytes < partBytes && index < entries.length - 1) continue;
    yield entries.slice(start, index + 1);
    start = index + 1;
    bytes = 0;
  }
}

function storingMs(entries: readonly StoredEntry[]): number {
  return entries.reduce((ms, { envelope }) => ms + Math.ceil(envelope.length / bytesPerMs), 0);
}

/** A step before the caller's write has failed, so that write has not happened. */
function throwAsUnsent(cause: unknown): never {
  const { code, reason } = BackendError.from(cause);
  throw new BackendError(code, reason, { cause, outcome: "none" });
}
