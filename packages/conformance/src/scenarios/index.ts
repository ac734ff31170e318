/** What requirements write the lives of a store with. */

export * from "./run-lives.ts";
export { type Script, times } from "./scripts.ts";
export * from "./steps/contents.ts";
export * from "./steps/ends.ts";
export * from "./steps/openings.ts";
export * from "./steps/others.ts";
export * from "./steps/races.ts";
export * from "./steps/reads.ts";
export * from "./steps/snapshots.ts";
export * from "./steps/watches.ts";
export * from "./steps/writes.ts";
export * from "./steps/extras.ts";
export * from "./steps/damage.ts";
export * from "./steps/resets.ts";
export * from "./steps/rivals.ts";
