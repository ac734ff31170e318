/** Lets concurrent callers share one call. */

/**
 * Runs one call at a time. Callers that arrive during a call share the next one, because the
 * running call may already have read data older than their request.
 */
export class SharedCall<T> {
  readonly #call: () => Promise<T>;
  readonly #isUnreachable: (error: unknown) => boolean;
  /** The call in flight, if any. */
  #running: Promise<T> | undefined;
  /** The result for callers that arrived after the running call began. */
  #next: Promise<T> | undefined;

  /**
   * @param isUnreachable Whether an error should also fail the callers queued for the next call.
   *   Otherwise they would wait for a second timeout.
   */
  constructor(call: () => Promise<T>, isUnreachable: (error: unknown) => boolean) {
    this.#call = call;
    this.#isUnreachable = isUnreachable;
  }

  /** Whether no call is running or queued. */
  get isIdle(): boolean {
    return this.#running === undefined && this.#next === undefined;
  }

  /** Returns the result of a call that starts after this method is called. */
  result(): Promise<T> {
    return (this.#next ??= this.#after(this.#running));
  }

  async #after(running: Promise<T> | undefined): Promise<T> {
    try {
      await running;
    } catch (error) {
      if (this.#isUnreachable(error)) throw error;
    } finally {
      this.#next = undefined;
    }
    return this.#run();
  }

  #run(): Promise<T> {
    const result = Promise.try(this.#call);
    this.#running = result;
    const end = (): void => {
      if (this.#running === result) this.#running = undefined;
    };
    result.then(end, end);
    return result;
  }
}
