/** A StoreBackend in PostgreSQL, which several servers can share. */
export { createPostgresBackend, type PostgresBackendOptions } from "./create-postgres-backend.ts";
export { plugin } from "./plugin.ts";
export { postgresSchemaSql } from "./schema.ts";
//# sourceMappingURL=index.d.ts.map