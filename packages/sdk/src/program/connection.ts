/**
 * Sends requests to a driver program and matches its responses. A program that dies or breaks the
 * protocol fails the store.
 */

import { StoreFailedError } from "../backend/index.ts";
import { BackendError } from "../contract/index.ts";
import { redactMessage } from "../plugin/index.ts";
import { optionalField } from "./fields.ts";
import { type JsonObject, MessageReader } from "./message-reader.ts";
import type { ProcessGroup } from "./process-group.ts";
import { ProtocolError } from "./protocol-error.ts";
import { responseError } from "./response-error.ts";

interface PendingRequest {
  readonly method: string;
  /** Parses the result and resolves the request. Throws ProtocolError. */
  readonly accept: (result: JsonObject) => void;
  readonly reject: (error: Error) => void;
}

/**
 * Silence is counted in ticks, so that a blocked event loop in this process cannot use up the
 * program's time.
 */
const TICKS_PER_TIMEOUT = 20;

export class Connection {
  /** Called when the program sends the notification `changed`. */
  onChanged: () => void = () => {};
  readonly #group: ProcessGroup;
  readonly #name: string;
  readonly #address: string;
  readonly #timeoutMs: number;
  readonly #reader = new MessageReader();
  readonly #pending = new Map<number, PendingRequest>();
  readonly #failure = new AbortController();
  readonly #ticker: NodeJS.Timeout;
  #silentTicks = 0;
  #lastId = 0;
  #isClosing = false;

  /**
   * @param name The program's name in messages.
   * @param address Its secrets are removed from what the program says.
   */
  constructor(group: ProcessGroup, name: string, address: string, timeoutMs: number) {
    this.#address = address;
    this.#group = group;
    this.#name = `the driver program ${name}`;
    this.#timeoutMs = timeoutMs;
    this.#ticker = setInterval(() => this.#tick(), timeoutMs / TICKS_PER_TIMEOUT);
    group.child.stdout.on("data", (chunk: Buffer) => this.#receive(chunk));
    void group.ended.then((how) => this.#onEnded(how));
  }

  /** Aborted, with the cause as its reason, when the program has died or broken the protocol. */
  get failed(): AbortSignal {
    return this.#failure.signal;
  }

  /**
   * Sends a request. It cannot be cancelled: a write that was abandoned could later overwrite a
   * newer one.
   *
   * @param parse Validates the result, which is `{}` if the program sent null. A ProtocolError from
   *   it fails the store.
   */
  request<Result>(
    method: string,
    params: object,
    parse: (result: JsonObject) => Result,
  ): Promise<Result> {
    if (this.failed.aborted || this.#isClosing) {
      const message =
        (this.failed.reason as Error | undefined)?.message ?? `${this.#name} is closed`;
      return Promise.reject(new StoreFailedError(message, { outcome: "none" }));
    }
    const id = ++this.#lastId;
    return new Promise((resolve, reject) => {
      if (this.#pending.size === 0) this.#silentTicks = 0;
      this.#pending.set(id, { method, accept: (result) => resolve(parse(result)), reject });
      const { stdin } = this.#group.child;
      // Requests of one turn share a system call.
      if (stdin.writableCorked === 0) {
        stdin.cork();
        process.nextTick(() => stdin.uncork());
      }
      stdin.write(`${JSON.stringify({ jsonrpc: "2.0", id, method, params })}\n`);
    });
  }

  /**
   * Ends the program's stdin and waits for it to exit.
   *
   * @throws BackendError If the program had to be killed, or exited with an error.
   */
  async close(): Promise<void> {
    this.#isClosing = true;
    this.#silentTicks = 0;
    const hadFailed = this.failed.aborted;
    this.#group.child.stdin.end();
    await this.#group.ended;
    if (!hadFailed && this.failed.aborted) {
      throw new BackendError("internal", (this.failed.reason as Error).message, { verb: "close" });
    }
  }

  #receive(chunk: Buffer): void {
    if (this.failed.aborted) return;
    try {
      for (const message of this.#reader.read(chunk)) this.#dispatch(message);
    } catch (error) {
      this.#fail((error as Error).message);
    }
  }

  #dispatch(message: JsonObject): void {
    const id = message["id"] ?? undefined;
    if (id === undefined && typeof message["method"] === "string") {
      // Unknown notifications are ignored, so that later versions can add some.
      if (message["method"] === "changed") this.onChanged();
      return;
    }
    const request = typeof id === "number" ? this.#pending.get(id) : undefined;
    if (request === undefined) throw new ProtocolError(this.#describeUnknownId(id));
    try {
      const error = optionalField(message, "error", "object");
      if (error === undefined) request.accept(optionalField(message, "result", "object") ?? {});
      else request.reject(responseError(error, this.#address));
    } catch (cause) {
      const reason = `sent an invalid response to ${request.method}: ${(cause as Error).message}`;
      throw new ProtocolError(reason, { cause });
    }
    // Only the oldest request counts, or polls for changes would hide a write that is never
    // answered.
    const [oldestId] = this.#pending.keys();
    if (id === oldestId) this.#silentTicks = 0;
    this.#pending.delete(id as number);
  }

  #describeUnknownId(id: unknown): string {
    if (id === undefined) {
      return 'printed a JSON object without an "id" on stdout: copy the id of the request, and write logs to stderr';
    }
    if (typeof id !== "number")
      return `sent an "id" that is not a number: copy the request's id unchanged`;
    if (Number.isInteger(id) && id >= 1 && id <= this.#lastId) {
      return `answered request ${id} twice: send one response for each request`;
    }
    return `answered the unknown id ${id}: copy the request's id unchanged`;
  }

  #tick(): void {
    const [oldest] = this.#pending.values();
    if (oldest === undefined && !this.#isClosing) return;
    if (++this.#silentTicks <= TICKS_PER_TIMEOUT) return;
    const limit = `within ${this.#timeoutMs / 1_000} s`;
    if (oldest === undefined) {
      this.#fail(
        `did not exit ${limit} after its stdin ended, and was killed: exit at the end of input`,
      );
    } else if (this.#reader.hasPartialLine) {
      this.#fail(
        `did not finish its response to ${oldest.method} ${limit}: end it with a line break, and flush stdout`,
      );
    } else {
      this.#fail(`did not answer ${oldest.method} ${limit}: flush stdout after each response`);
    }
  }

  #onEnded(how: string): void {
    clearInterval(this.#ticker);
    const [oldest] = this.#pending.values();
    if (this.#isClosing && this.#group.child.exitCode === 0) {
      // A poll for changes may still be unanswered, and is of no interest any more.
      this.#rejectPending(`${this.#name} is closed`);
      return;
    }
    const hasStarted = this.#group.child.pid !== undefined;
    const when = oldest !== undefined && hasStarted ? ` before it answered ${oldest.method}` : "";
    const log = this.#group.lastLogLine;
    this.#fail(`${how}${when}${log === "" ? "" : `; its last line on stderr: ${log}`}`);
  }

  /**
   * The program is not restarted, because another process could have taken its lock in the
   * meantime.
   */
  #fail(problem: string): void {
    if (this.failed.aborted) return;
    const message = `${this.#name} ${redactMessage(problem, this.#address)}`;
    this.#group.kill();
    this.#rejectPending(message);
    this.#failure.abort(new StoreFailedError(message));
  }

  #rejectPending(message: string): void {
    for (const { reject } of this.#pending.values()) reject(new StoreFailedError(message));
    this.#pending.clear();
  }
}
