/** Runtime argument checks, for callers that do not use TypeScript. */

import type { StoreBackend } from "../contract/index.ts";
import { wrong } from "../files/check-arguments.ts";

/** @throws TypeError naming the argument. */
export function checkBackend(backend: unknown): asserts backend is StoreBackend {
  if (typeof backend !== "object" || backend === null) wrong("backend", "a StoreBackend", backend);
}

/** @throws TypeError naming the argument. */
export function checkParse(parse: unknown): void {
  if (parse !== undefined && typeof parse !== "function") wrong("parse", "a function", parse);
}
