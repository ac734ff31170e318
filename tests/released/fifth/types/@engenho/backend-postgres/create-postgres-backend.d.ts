/** Opens a store from a program. */
import type { BackendOptions, StoreBackend } from "@engenho/sdk";
/** Options for {@link createPostgresBackend}. */
export interface PostgresBackendOptions extends Pick<BackendOptions, "defaultNamespace" | "adapters" | "closeTimeoutMs" | "feedTimeoutMs"> {
    /** A URL as for psql, such as `postgres://user@host/database?store=shop`. */
    readonly address: string;
    /** Whether to create the tables and the store if they are missing. Default: true. */
    readonly create?: boolean | undefined;
    /** Supplies the `PG*` variables. Default: `process.env`. */
    readonly environment?: Record<string, string | undefined> | undefined;
}
/**
 * Opens a store in PostgreSQL 11 or later. It uses at most two connections.
 *
 * @throws BackendError `invalid_reference` for an invalid address, `unavailable` if no primary
 *   answers, `permission_denied`, `not_found`, or `unsupported` for the tables of a newer release.
 *
 * @example
 * await using store = await createPostgresBackend({ address: "postgres://shop@localhost/shop" });
 */
export declare function createPostgresBackend(options: PostgresBackendOptions): Promise<StoreBackend>;
//# sourceMappingURL=create-postgres-backend.d.ts.map