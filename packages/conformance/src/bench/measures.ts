/** What `conformance bench` measures, and how each cost may grow with the store. */

import type { Spread } from "@engenho/sdk/internal";

export type MeasureName =
  | "create64"
  | "update1"
  | "update64"
  | "get"
  | "listPage"
  | "listAll"
  | "watchDelay"
  | "open"
  | "snapshot"
  | "restore"
  | "heap"
  | "resident";

export interface Measure {
  readonly label: string;
  readonly unit: "per second" | "seconds" | "bytes";
  /** Whether the work is the same in a store of any size, or covers the whole store. */
  readonly job: "constant" | "linear";
}

/** In the order of the table. */
export const measures: Readonly<Record<MeasureName, Measure>> = {
  create64: { label: "creates, 64 writers", unit: "per second", job: "constant" },
  update1: { label: "updates, 1 writer", unit: "per second", job: "constant" },
  update64: { label: "updates, 64 writers", unit: "per second", job: "constant" },
  get: { label: "gets, 1 reader", unit: "per second", job: "constant" },
  listPage: { label: "lists of one item", unit: "per second", job: "constant" },
  listAll: { label: "list of everything", unit: "seconds", job: "linear" },
  watchDelay: { label: "apply to watch event", unit: "seconds", job: "constant" },
  open: { label: "open", unit: "seconds", job: "linear" },
  snapshot: { label: "snapshot", unit: "seconds", job: "linear" },
  restore: { label: "restore", unit: "seconds", job: "linear" },
  heap: { label: "memory, JavaScript", unit: "bytes", job: "linear" },
  resident: { label: "memory, resident", unit: "bytes", job: "linear" },
};

export const measureNames: readonly MeasureName[] = Object.keys(measures) as MeasureName[];

/** The rounds of each measure in one store. One that the backend does not support is absent. */
export type Figures = Partial<Record<MeasureName, Spread>>;
