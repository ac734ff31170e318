/** The async context for connections that several handles share. */

import { AsyncLocalStorage } from "node:async_hooks";

/**
 * Runs a function in the async context in which this module was loaded. A shared connection
 * outlives the call that opened it, so it must not belong to that call's trace or keep its context
 * alive.
 */
export const inSharedContext: <Result>(run: () => Result) => Result = AsyncLocalStorage.snapshot();
