/** A placeholder backend. */

import {
  BackendError,
  defaultCapabilities,
  type Capabilities,
  type DeleteOptions,
  type Diagnostics,
  type ListOptions,
  type ReadOptions,
  type ResourceFormat,
  type ResourceRef,
  type RestoreOptions,
  type StoreBackend,
  type Verb,
  type WatchOptions,
  type WriteOptions,
} from "../contract/index.ts";

/**
 * Rejects every operation with `unsupported`. Use it to wire up an application before its backend
 * is written.
 *
 * @example
 * const backend = new StubBackend("my-raft");
 * await backend.snapshot(); // rejects: [unsupported] my-raft: snapshot: this is a stub
 */
export class StubBackend implements StoreBackend {
  /** The name passed to the constructor. */
  readonly name: string;
  /**
   * Declares no verbs and no formats, so that callers that check capabilities can avoid the error.
   */
  readonly capabilities: Capabilities = Object.freeze({
    ...defaultCapabilities,
    verbs: [],
    snapshot: "none",
    restore: "none",
    preconditions: [],
    resume: false,
    formats: [],
  });
  #isClosed = false;
  #lastError: string | null = null;

  /** Creates a stub with this name in messages and `diagnostics()`, such as `my-raft`. */
  constructor(name: string) {
    this.name = name;
  }

  apply(_format?: ResourceFormat, _body?: Uint8Array, _options?: WriteOptions): Promise<never> {
    return this.#refuse("apply");
  }

  get(_ref?: ResourceRef, _format?: ResourceFormat, _options?: ReadOptions): Promise<never> {
    return this.#refuse("get");
  }

  list(
    _kind?: string,
    _namespace?: string,
    _format?: ResourceFormat,
    _options?: ListOptions,
  ): Promise<never> {
    return this.#refuse("list");
  }

  delete(_ref?: ResourceRef, _options?: DeleteOptions): Promise<never> {
    return this.#refuse("delete");
  }

  watch(
    _kind?: string,
    _namespace?: string,
    _format?: ResourceFormat,
    _options?: WatchOptions,
  ): Promise<never> {
    return this.#refuse("watch");
  }

  snapshot(_options?: ReadOptions): Promise<never> {
    return this.#refuse("snapshot");
  }

  restore(_snapshot?: Uint8Array, _options?: RestoreOptions): Promise<never> {
    return this.#refuse("restore");
  }

  resourceCount(): number {
    return 0;
  }

  subscriberCount(): number {
    return 0;
  }

  diagnostics(): Diagnostics {
    return {
      contract: 1,
      backend: this.name,
      state: this.#isClosed ? "closed" : "open",
      lastError: this.#lastError,
      counts: { resources: 0, subscribers: 0, damaged: 0 },
      damaged: [],
    };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
  }

  /** Closes the stub at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #refuse(verb: Verb): Promise<never> {
    const code = this.#isClosed ? "closed" : "unsupported";
    const reason = this.#isClosed
      ? "the backend is closed"
      : "this is a stub: replace it with a real backend";
    const about = { backend: this.name, verb };
    const error = new BackendError(code, `${this.name}: ${verb}: ${reason}`, about);
    this.#lastError = error.message;
    throw error;
  }
}
