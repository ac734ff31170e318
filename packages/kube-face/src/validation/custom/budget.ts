/** Bounds the work of validating one object, because schemas and rules come from clients too. */

import { createContext, Script } from "node:vm";
import { ApiError } from "../../http/api-error.ts";

/**
 * Roughly one unit for each value that is checked and each CEL operation. Kubernetes has the same
 * budget for CEL.
 */
const maxCost = 10_000_000;
/**
 * Processor time. It catches work that the cost does not count, such as parsing a rule or compiling
 * a pattern.
 */
const timeLimitMs = 5_000;

export class Budget {
  #cost = 0;

  get isExhausted(): boolean {
    return this.#cost > maxCost;
  }

  spend(cost: number): void {
    this.#cost += cost;
  }
}

let runner: { readonly script: Script; readonly context: { task?: unknown } } | undefined;

/**
 * Runs a synchronous task and interrupts it at the time limit. `node:vm` is used only for its
 * timeout, not for isolation. That timeout is in wall time, so a task that was merely starved on a
 * busy machine runs again with a longer one.
 *
 * @throws ApiError
 */
export function withTimeLimit<Result>(task: () => Result): Result {
  runner ??= { script: new Script("task()"), context: createContext() };
  const start = process.cpuUsage();
  for (let timeout = timeLimitMs; ; timeout *= 2) {
    runner.context.task = task;
    try {
      return runner.script.runInContext(runner.context, { timeout }) as Result;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
    } finally {
      runner.context.task = undefined;
    }
    const { user, system } = process.cpuUsage(start);
    if ((user + system) / 1_000 < timeLimitMs * 0.8) continue;
    const message = `validation took longer than ${timeLimitMs / 1_000} s; simplify the schema's rules and patterns, or send a smaller object`;
    throw new ApiError(422, "Invalid", message);
  }
}
