/** The tables, in SQL that MySQL, MariaDB and PostgreSQL all accept. */

import type { SqlSystem } from "./sql-system.ts";

/** The version of the format, as docs/formats.md describes it. */
export const schemaVersion = 1;

/** The columns of the tables that hold a store's resources, after `store_id`. */
export const columns = {
  engenho_sql_entries: "id, ref, revision, envelope_bytes, envelope",
  engenho_sql_log:
    "pos, commit_id, previous_pos, previous_commit_id, start_byte, written_ms, ref, envelope",
} as const;

/** MySQL's default engine may lack transactions. To other servers, this is a comment. */
const engine = "/*! ENGINE = InnoDB */";

/** Each can run again. The version comes last, because MySQL commits every table by itself. */
export function schemaStatements({ bytesType }: SqlSystem): readonly string[] {
  return [
    `CREATE TABLE IF NOT EXISTS engenho_sql_stores (
  store_id VARCHAR(64) NOT NULL,
  name TEXT NOT NULL,
  pos BIGINT NOT NULL,
  commit_id VARCHAR(32) NOT NULL,
  logged_bytes BIGINT NOT NULL,
  trimmed_ms BIGINT NOT NULL,
  PRIMARY KEY (store_id)
) ${engine}`,
    `CREATE TABLE IF NOT EXISTS engenho_sql_entries (
  store_id VARCHAR(64) NOT NULL,
  id VARCHAR(64) NOT NULL,
  ref TEXT NOT NULL,
  revision VARCHAR(64) NOT NULL,
  envelope_bytes BIGINT NOT NULL,
  envelope ${bytesType} NOT NULL,
  PRIMARY KEY (store_id, id)
) ${engine}`,
    `CREATE TABLE IF NOT EXISTS engenho_sql_log (
  store_id VARCHAR(64) NOT NULL,
  pos BIGINT NOT NULL,
  commit_id VARCHAR(32) NOT NULL,
  previous_pos BIGINT NOT NULL,
  previous_commit_id VARCHAR(32) NOT NULL,
  start_byte BIGINT NOT NULL,
  written_ms BIGINT NOT NULL,
  ref TEXT NOT NULL,
  envelope ${bytesType},
  PRIMARY KEY (store_id, pos)
) ${engine}`,
    `CREATE TABLE IF NOT EXISTS engenho_sql_format (
  version BIGINT NOT NULL,
  PRIMARY KEY (version)
) ${engine}`,
    `INSERT INTO engenho_sql_format (version)
  SELECT ${schemaVersion} FROM (SELECT COUNT(*) AS n FROM engenho_sql_format) AS versions WHERE n = 0`,
  ];
}
