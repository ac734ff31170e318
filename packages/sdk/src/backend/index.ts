/** `createBackend` and the Driver interface. */

export { type Clock, systemClock } from "./async/clock.ts";
export { nextTurn } from "./async/next-turn.ts";
export { type BatchedWrite, batchWrites } from "./batch-writes.ts";
export { checkLogOptions, checkWatchOptions } from "./check-arguments.ts";
export { createBackend, type BackendOptions } from "./create-backend.ts";
export { Domain } from "./domain.ts";
export * from "./driver.ts";
export * from "./driver-errors.ts";
export * from "./feed-event.ts";
export { type LabelSelector, parseLabelSelector } from "./label-selector.ts";
export type { LogHead, LogRecord, PolledLog } from "./polling/polled-log.ts";
export { type PollingDriver, withPolling } from "./polling/with-polling.ts";
export { type PositionSource } from "./positions.ts";
export * from "./stored-entry.ts";
