/** Everything that requirements need to write scenarios. */

export * from "./checks.ts";
export { optional, repeat, type Script } from "./step.ts";
export * from "./steps/batches.ts";
export * from "./steps/driver-audit.ts";
export * from "./steps/old-cursors.ts";
export * from "./steps/contents.ts";
export * from "./steps/crashes.ts";
export * from "./steps/reopening.ts";
export * from "./steps/other-clients.ts";
export * from "./steps/races.ts";
export * from "./steps/reads.ts";
export * from "./steps/snapshots.ts";
export * from "./steps/watches.ts";
export * from "./steps/writes.ts";
export * from "./steps/optional-features.ts";
export * from "./steps/corruption.ts";
export * from "./steps/resets.ts";
export * from "./steps/contention.ts";
export * from "./steps/outages.ts";
export * from "./steps/idle-stores.ts";
export * from "./steps/layouts.ts";
export * from "./steps/dry-runs.ts";
export * from "./steps/sizes.ts";
