/** What turns a Driver into a StoreBackend. */
export { type Clock, systemClock } from "./async/clock.ts";
export { nextTurn } from "./async/next-turn.ts";
export { checkBytes, checkFormat, checkListOptions, checkReadOptions, checkText, checkWatchOptions, checkWriteOptions, } from "./check-arguments.ts";
export { createBackend, type BackendOptions } from "./create-backend.ts";
export { Domain } from "./domain.ts";
export * from "./driver.ts";
export * from "./feed-event.ts";
export { type LabelSelector, parseLabelSelector } from "./label-selector.ts";
export { type PositionSource } from "./positions.ts";
//# sourceMappingURL=index.d.ts.map