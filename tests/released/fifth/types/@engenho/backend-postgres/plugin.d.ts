/** The `postgres:` and `postgresql:` addresses. */
import type { BackendPlugin } from "@engenho/sdk";
/** Opens `postgres://user@host:5432/database?store=NAME` for the commands. */
export declare const plugin: BackendPlugin;
//# sourceMappingURL=plugin.d.ts.map