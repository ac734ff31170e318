/** Chooses what the clients of a fault run write. */

import type { ResourceFormat, StoreBackend } from "@engenho/sdk";

/** ConfigMaps in YAML if the backend accepts them, or else its first kind and format. */
export function writtenKind({ capabilities }: StoreBackend): {
  readonly kind: string;
  readonly format: ResourceFormat;
} {
  const { kinds, formats } = capabilities;
  const usual = { kind: "ConfigMap", format: "yaml" };
  if (kinds === "any" || kinds.some(({ kind }) => kind === usual.kind)) return usual;
  return { kind: kinds[0]?.kind ?? usual.kind, format: formats[0] ?? usual.format };
}
