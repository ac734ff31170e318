/** The wire formats. */
export * from "./envelope.ts";
export type { SnapshotEntry } from "./snapshot-entry.ts";
export * from "./snapshot.ts";
//# sourceMappingURL=index.d.ts.map