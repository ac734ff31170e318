/** Addresses of Nomad clusters: `nomad://host:4646/store`, and `nomad:store` with `NOMAD_ADDR`. */
import { type BackendPlugin } from "@engenho/sdk";
/**
 * Opens `nomad://host:4646[/store]` and `nomad:[store]`, with the parameters `adopt`,
 * `createNamespaces`, `preserveCounts`, `lock` and `timeout`. The token, region, namespace and
 * certificates come from the `NOMAD_*` variables of Nomad's own command.
 */
export declare const plugin: BackendPlugin;
//# sourceMappingURL=plugin.d.ts.map