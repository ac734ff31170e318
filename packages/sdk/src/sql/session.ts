/** One connection through the author's client, from its login to its first failure. */

import type { Buffer } from "node:buffer";
import { connect, type Socket } from "node:net";
import { clearImmediate, setImmediate } from "node:timers";
import { orReason } from "../backend/async/unless-aborted.ts";
import { BackendError } from "../contract/index.ts";
import type { Settings } from "./address.ts";
import { type DialectRules, longestMs, rulesOf } from "./dialect.ts";
import { pluginBug, SqlError, unavailable } from "./errors.ts";
import { partsOf, requestBytes } from "./parts.ts";
import { checkPrimary, primaryColumn, type Row } from "./rows.ts";
import type { SqlConnection, SqlLogin, SqlSystem, SqlValue } from "./sql-system.ts";

/** The extra time for a statement that moves this many bytes: a second for each megabyte. */
export function transferMs(bytes: number | bigint): number {
  return Math.ceil(Number(bytes) / 1_000);
}

export class Session {
  /** How many calls have succeeded. */
  replies = 0;
  readonly #system: SqlSystem;
  readonly #rules: DialectRules;
  readonly #settings: Settings;
  readonly #ending = new AbortController();
  #client: SqlConnection | undefined;
  #socket: Socket | undefined;
  /** Statements that will share the next request. */
  #queued = { text: "", extraMs: 0 };
  /** The expressions for the bytes that this transaction has uploaded. */
  #uploaded = new WeakMap<Buffer, string>();

  constructor(system: SqlSystem, settings: Settings) {
    this.#system = system;
    this.#rules = rulesOf(system);
    this.#settings = settings;
  }

  get hasEnded(): boolean {
    return this.#ending.signal.aborted;
  }

  async logIn(tls: SqlLogin["tls"]): Promise<void> {
    const { host, port, socketPath, user, password, database, parameters } = this.#settings;
    await this.#call(async () => {
      this.#client = await this.#system.connect({
        openSocket: () => this.#openSocket(tls?.host ?? host),
        host,
        port,
        socketPath,
        user,
        password,
        database,
        tls,
        parameters,
        signal: this.#ending.signal,
      });
      if (this.hasEnded) void this.#logOut();
    });
    if (typeof this.#client?.query !== "function" || typeof this.#client.close !== "function")
      throw pluginBug("connect must return an object with the functions query and close");
    if (tls !== undefined) this.#forbidPlainText();
    await this.#rules.setUp(this, this.#settings, this.#system);
    for (const statement of this.#system.session) await this.execute(statement);
    // A privileged user could create tables even on a replica.
    const [row] = await this.select(`SELECT ${primaryColumn(this.#system)}`);
    checkPrimary(row);
  }

  /** Whether statements can share a request. */
  get canQueue(): boolean {
    return this.#rules.inline !== undefined;
  }

  async begin(): Promise<void> {
    this.#uploaded = new WeakMap();
    await this.queue(this.#rules.begin(this.#settings));
  }

  /**
   * Sends bytes ahead, so that the transaction's statements with these buffers need no parameters.
   * Call it before taking a lock, which a client that vanishes amid parameters would keep.
   */
  async upload(buffers: readonly Buffer[]): Promise<void> {
    const rules = this.#rules.inline?.bytes;
    if (rules === undefined) return;
    const numbered = buffers.map((buffer, index) => ({ buffer, index }));
    for (const { items, bytes } of partsOf(requestBytes, numbered, ({ buffer }) => buffer.length)) {
      const columns = items.map(({ index }) => rules.setVariable(index));
      const values = items.map(({ buffer }) => buffer);
      await this.execute(`SELECT ${columns.join(", ")}`, values, transferMs(bytes));
      for (const { buffer, index } of items) this.#uploaded.set(buffer, rules.variable(index));
    }
  }

  /** @param extraMs How much longer than the address's timeout the statement may take. */
  async execute(sql: string, values: SqlValue[] = [], extraMs = 0): Promise<unknown> {
    await this.flush();
    const { statement, parameters } = this.#withLiterals(sql, values);
    return await this.#send(statement, parameters, extraMs);
  }

  /** Like `execute`, but the statement may wait for the next call, which then reports its error. */
  async queue(sql: string, values: SqlValue[] = [], extraMs = 0): Promise<void> {
    const { statement, parameters } = this.#withLiterals(sql, values);
    if (!this.canQueue || parameters.length > 0) {
      await this.flush();
      await this.#send(statement, parameters, extraMs);
      return;
    }
    if (this.#queued.text.length + statement.length > requestBytes) await this.flush();
    this.#queued.text += `${statement};\n`;
    this.#queued.extraMs += extraMs;
  }

  /** Runs the queued statements. */
  async flush(): Promise<void> {
    const { text, extraMs } = this.#queued;
    if (text === "") return;
    this.#queued = { text: "", extraMs: 0 };
    await this.#send(text, [], extraMs);
  }

  async select(sql: string, values: SqlValue[] = [], extraMs = 0): Promise<readonly Row[]> {
    const rows = await this.execute(sql, values, extraMs);
    if (!Array.isArray(rows)) throw pluginBug("query must return an array of rows for a SELECT");
    return rows as Row[];
  }

  /** Fails the running call. The server rolls back a transaction that has not committed. */
  end(reason: unknown = unavailable("the connection was closed: try again")): void {
    if (this.hasEnded) return;
    void this.#logOut();
    this.#ending.abort(reason);
    const mayBeInHandshake = this.#client === undefined && this.#settings.tls !== undefined;
    // Some clients send their logout in the next turn. Without it, servers log a lost client.
    setImmediate(() => {
      if (this.#socket === undefined) return;
      if (mayBeInHandshake) reverseCloseListeners(this.#socket);
      this.#socket.destroy();
    });
  }

  #withLiterals(sql: string, values: SqlValue[]): { statement: string; parameters: SqlValue[] } {
    const { inline } = this.#rules;
    if (inline === undefined || values.length === 0) return { statement: sql, parameters: values };
    const parameters: SqlValue[] = [];
    let index = 0;
    const statement = sql.replaceAll("?", () => {
      const value = values[index++] ?? null;
      if (!(value instanceof Uint8Array)) return inline.literal(value);
      const uploaded = this.#uploaded.get(value);
      if (uploaded !== undefined) return uploaded;
      parameters.push(value);
      return inline.bytes.parameter(parameters.length - 1);
    });
    return { statement, parameters };
  }

  #send(sql: string, values: SqlValue[], extraMs: number): Promise<unknown> {
    return this.#call(async () => await this.#client?.query(sql, values), extraMs);
  }

  async #call<Result>(send: () => Promise<Result>, extraMs = 0): Promise<Result> {
    const { signal } = this.#ending;
    const limitMs = Math.min(this.#settings.timeoutMs + extraMs, longestMs);
    let lastChance: NodeJS.Immediate | undefined;
    const timer = setTimeout(() => {
      const reason = `the server did not answer within ${limitMs} ms: check it, or raise the address's timeout`;
      // If this process was busy, the reply may be waiting to be read.
      lastChance = setImmediate(() => this.end(unavailable(reason)));
    }, limitMs);
    try {
      signal.throwIfAborted();
      const result = await orReason(send(), signal);
      this.replies++;
      return result;
    } catch (error) {
      throw BackendError.is(error) ? error : new SqlError(this.#system, error);
    } finally {
      clearTimeout(timer);
      clearImmediate(lastChance);
    }
  }

  #openSocket(certificateName: string): Socket {
    this.#ending.signal.throwIfAborted();
    // On a second connection, the rest of a transaction would commit statement by statement.
    if (this.#socket !== undefined) throw unavailable("the client has tried to reconnect");
    const { host, port, socketPath: path } = this.#settings;
    const socket = connect(path === undefined ? { host, port, noDelay: true } : { path });
    // Node sets this only for a name. If a client starts TLS without passing the host, as mysql2
    // does for an IP address, Node would otherwise verify the certificate for "localhost".
    Object.assign(socket, { _host: certificateName });
    let reason = new Error("the server has closed the connection");
    socket.on("error", (error) => (reason = error));
    // The client gets a turn to report the server's last message, which says more.
    socket.on("close", () => setImmediate(() => this.end(reason)));
    this.#socket = socket;
    return socket;
  }

  /** TLS takes over the socket's handle, so only a client without TLS still writes to it. */
  #forbidPlainText(): void {
    if (this.#socket === undefined) return;
    this.#socket.write = () => {
      const bug = pluginBug("the address asks for TLS, but connect has logged in without it");
      queueMicrotask(() => this.end(bug));
      return false;
    };
  }

  async #logOut(): Promise<void> {
    try {
      await this.#client?.close();
    } catch {
      // The connection is already broken.
    }
  }
}

/**
 * Lets Node's listener destroy the TLS socket before the client's older one runs. Otherwise mysql2
 * ends that socket, and reports a second error that nothing can catch. Passing an error to
 * `destroy` would crash the mariadb connector instead.
 */
function reverseCloseListeners(socket: Socket): void {
  for (const listener of socket.rawListeners("close") as (() => void)[])
    socket.off("close", listener).prependListener("close", listener);
}
