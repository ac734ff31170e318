/** Runs tasks one at a time, in the order of their arrival. */
export class Sequence {
  #last: Promise<unknown> = Promise.resolve();
  #length = 0;

  get isIdle(): boolean {
    return this.#length === 0;
  }

  run<T>(task: () => Promise<T>): Promise<T> {
    const result = this.#last.then(task);
    const end = (): void => void this.#length--;
    this.#length++;
    this.#last = result.then(end, end);
    return result;
  }
}
