/** The kinds of systemd units. Any store can hold them, also without the systemd backend. */
/** The API group of units. It keeps their kind Service apart from Kubernetes' Service. */
export declare const unitGroup = "systemd.engenho.dev";
/** The kinds as manifests spell them. */
export declare const unitKindNames: readonly ["Service", "Timer", "Socket", "Path", "Target", "Mount", "Automount", "Slice", "DropIn"];
/** One of {@link unitKindNames}. */
export type UnitKindName = (typeof unitKindNames)[number];
//# sourceMappingURL=unit-kinds.d.ts.map