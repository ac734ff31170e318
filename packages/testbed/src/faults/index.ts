/** Clients and watches on a system in trouble, and the judgement of what they were told. */

export { faultsTable, heapLine, roundLine } from "./report.ts";
export { Random } from "./random.ts";
export type { Clients, Fault } from "./run-round.ts";
export { type RoundsPlan, type RoundsResult, runRounds } from "./run-rounds.ts";
