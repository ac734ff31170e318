/** Two backends on systemd: one for units, and one for Pods. */
export * from "./create-supervised-backend.ts";
export * from "./create-systemd-backend.ts";
export type { UnitStoreOptions } from "./open-units.ts";
export { plugin } from "./plugin.ts";
//# sourceMappingURL=index.d.ts.map