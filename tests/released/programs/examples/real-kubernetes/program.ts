/** A child process that is stopped at the end of its `await using` block. */

import { type ChildProcess, spawn, type SpawnOptions } from "node:child_process";

const stopTimeoutMs = 10_000;

export class Program implements AsyncDisposable {
  /** Resolves to the exit code, and rejects if the program cannot be started. */
  readonly exited: Promise<number>;
  readonly #child: ChildProcess;

  constructor(name: string, args: readonly string[], options: SpawnOptions) {
    this.#child = spawn(name, args, options);
    this.exited = new Promise((resolve, reject) => {
      this.#child.once("exit", (code) => resolve(code ?? 1));
      this.#child.once("error", (error: NodeJS.ErrnoException) => {
        const missing = `${name} is not on PATH: README.md says where to get it`;
        reject(error.code === "ENOENT" ? new Error(missing) : error);
      });
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // Without a pid, the program never started.
    if (this.#child.pid === undefined) return;
    this.#child.kill("SIGTERM");
    const timer = setTimeout(() => this.#child.kill("SIGKILL"), stopTimeoutMs);
    await this.exited.catch(() => {});
    clearTimeout(timer);
  }
}
