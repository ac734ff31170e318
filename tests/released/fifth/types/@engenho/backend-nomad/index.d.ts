/** A StoreBackend on the HTTP API of Nomad. */
export { createNomadBackend } from "./create-nomad-backend.ts";
export type { NomadBackendOptions } from "./nomad-options.ts";
export { plugin } from "./plugin.ts";
//# sourceMappingURL=index.d.ts.map