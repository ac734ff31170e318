/**
 * Runs clients and watches on a system while faults are injected, and checks what they observed.
 */

export { checkLinearizability, type Operation, type Relay, startRelay } from "@engenho/conformance";
export { faultsTable, heapLine, roundLine } from "./report.ts";
export { Random } from "./random.ts";
export type { Clients, Fault } from "./run-round.ts";
export { type RoundsPlan, type RoundsResult, runRounds } from "./run-rounds.ts";
export { startServing } from "./served-process.ts";
export { checkTwoServers, type TwoServersPlan, type TwoServersResult } from "./two-servers.ts";
