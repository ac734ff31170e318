/** The kinds of systemd units. Any store can hold them, also without the systemd backend. */

/** The API group of units. It keeps their kind Service apart from Kubernetes' Service. */
export const unitGroup = "systemd.engenho.dev";

/** The kinds as manifests spell them. */
export const unitKindNames = [
  "Service",
  "Timer",
  "Socket",
  "Path",
  "Target",
  "Mount",
  "Automount",
  "Slice",
  "DropIn",
] as const;

/** One of {@link unitKindNames}. */
export type UnitKindName = (typeof unitKindNames)[number];
