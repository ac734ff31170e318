/** Backends on systemd: units, and pods that it supervises. */
export * from "./create-supervised-backend.ts";
export * from "./create-systemd-backend.ts";
export type { UnitStoreOptions } from "./open-units.ts";
//# sourceMappingURL=index.d.ts.map