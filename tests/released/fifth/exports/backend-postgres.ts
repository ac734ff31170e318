export {
  createPostgresBackend,
  plugin,
  postgresSchemaSql,
  type PostgresBackendOptions,
} from "@engenho/backend-postgres";
