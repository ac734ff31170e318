/** One connection to the primary. It opens on demand, and runs one statement at a time. */

import type { Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { BackendError, type TcpEndpoint } from "@engenho/sdk";
import type { Client, QueryResultRow } from "pg";
import { destroy, type Dialer } from "./dialer.ts";
import { notPrimary, notReplicated, StatementTimeout, stateOf, translate } from "./errors.ts";
import type { ServerProcess } from "./examine.ts";

/** The channel on which writes are announced. */
export const channel = "engenho";

/** Each failure in a row after the first adds a step to the pause before the next login. */
const loginPauseStepMs = 50;
const maxLoginPauseMs = 400;

const lockNotAvailable = "55P03";

interface QueryOptions {
  readonly signal?: AbortSignal | undefined;
  /** How much longer than usual the server may work in silence, in milliseconds. */
  readonly extraMs?: number;
  /** Receives the process that gets the statement, or undefined behind a pooler. */
  readonly onSend?: ((serverProcess: ServerProcess | undefined) => void) | undefined;
}

/**
 * Every statement is a transaction of its own and leaves no state in the session. A client that
 * vanishes therefore holds no lock, and a pooler in transaction mode works.
 */
export class Connection {
  readonly #dialer: Dialer;
  readonly #timeoutMs: number;
  readonly #onNotification: ((payload: string) => void) | undefined;
  readonly #closing = new AbortController();
  #client: Client | undefined;
  #host: TcpEndpoint | undefined;
  #serverProcess: ServerProcess | undefined;
  #failuresInARow = 0;
  #nextLoginAt = 0;
  #isBusy = false;
  #last: Promise<unknown> = Promise.resolve();

  /** @param onNotification Only a hint: it is not called during an outage or behind a pooler. */
  constructor(dialer: Dialer, timeoutMs: number, onNotification?: (payload: string) => void) {
    this.#dialer = dialer;
    this.#timeoutMs = timeoutMs;
    this.#onNotification = onNotification;
  }

  /**
   * Never sends a statement twice. A pooler can switch servers under an open connection, so reads
   * select `pg_is_in_recovery() AS standby`, which is checked here.
   */
  query<Row extends QueryResultRow>(
    text: string,
    values: unknown[] = [],
    options: QueryOptions = {},
  ): Promise<Row[]> {
    const result = this.#last.then(() => this.#run<Row>(text, values, options));
    this.#last = result.then(ignore, ignore);
    return result;
  }

  /** Makes the next statement use a new connection, unless one is running. */
  dropIfIdle(): void {
    if (this.#client === undefined || this.#isBusy) return;
    // Sends the message that keeps the server from logging a lost client.
    this.#client.end().catch(ignore);
    destroy(this.#client);
  }

  async close(): Promise<void> {
    this.#closing.abort(new BackendError("closed", "the store is closed"));
    this.dropIfIdle();
    if (this.#client !== undefined) destroy(this.#client);
    await this.#last;
  }

  async #run<Row extends QueryResultRow>(
    text: string,
    values: unknown[],
    options: QueryOptions,
  ): Promise<Row[]> {
    let wasSent = false;
    this.#isBusy = true;
    try {
      options.signal?.throwIfAborted();
      const client = await this.#connected(options.signal);
      wasSent = true;
      options.onSend?.(this.#serverProcess);
      const rows = await this.#send<Row>(client, text, values, options);
      this.#failuresInARow = 0;
      return rows;
    } catch (error) {
      const pauseMs = Math.min(this.#failuresInARow++ * loginPauseStepMs, maxLoginPauseMs);
      this.#nextLoginAt = performance.now() + pauseMs;
      throw translate(error, wasSent);
    } finally {
      this.#isBusy = false;
    }
  }

  async #connected(signal: AbortSignal | undefined): Promise<Client> {
    if (this.#client?.connection.stream.writable === true) return this.#client;
    const ending = AbortSignal.any([this.#closing.signal, signal ?? this.#closing.signal]);
    const pauseMs = this.#nextLoginAt - performance.now();
    if (pauseMs > 0) await sleep(pauseMs, undefined, { signal: ending }).catch(ignore);
    ending.throwIfAborted();
    const { client, host, serverProcess } = await this.#dialer.dial(ending);
    if (ending.aborted) destroy(client);
    ending.throwIfAborted();
    this.#client = client;
    this.#host = host;
    this.#serverProcess = serverProcess;
    client.connection.stream.on("timeout", () => destroy(client, new StatementTimeout()));
    // If its wait for a synchronous standby is cancelled, a commit succeeds with only a warning.
    client.on("notice", ({ file, code }) => {
      if (file === "syncrep.c" && code !== "00000") destroy(client, notReplicated());
    });
    if (this.#onNotification !== undefined && serverProcess !== undefined) {
      client.on("notification", ({ payload = "" }) => this.#onNotification?.(payload));
      await this.#send(client, `LISTEN ${channel}`, [], { signal });
    }
    return client;
  }

  async #send<Row extends QueryResultRow>(
    client: Client,
    text: string,
    values: unknown[],
    { signal, extraMs = 0 }: QueryOptions,
  ): Promise<Row[]> {
    const socket = client.connection.stream as Socket;
    const abort = (): void => destroy(client);
    signal?.addEventListener("abort", abort);
    // This limits silence and not the duration, so a large store can load over a slow link.
    socket.setTimeout(this.#timeoutMs + extraMs);
    const sentAt = performance.now();
    try {
      // A script has a result for each of its statements. The last one counts.
      const results = [await client.query<Row>(text, values)].flat();
      const rows = results.at(-1)?.rows ?? [];
      if (BackendError.is(socket.errored)) throw socket.errored;
      if (rows[0]?.["standby"] === true) throw notPrimary();
      return rows;
    } catch (error) {
      // The next statement looks for the primary again. A busy one is spared the login.
      if (stateOf(error) !== lockNotAvailable) destroy(client);
      // The caller's own time limit may end the wait before the address's does.
      const wasSilent =
        stateOf(error) === undefined && performance.now() - sentAt > this.#timeoutMs / 2;
      if (wasSilent && this.#host !== undefined) this.#dialer.tryLast(this.#host);
      throw error;
    } finally {
      socket.setTimeout(0);
      signal?.removeEventListener("abort", abort);
    }
  }
}

function ignore(): void {}
