/** The tables, and the SQL that creates them. */

import { escapeIdentifier, escapeLiteral } from "pg";
import { dollarQuoted } from "./dollar-quoted.ts";
import { defineCounting } from "./entry-count.ts";

/** The version of the format, as docs/formats.md describes it. */
export const schemaVersion = 1;

/**
 * Returns the SQL that creates the backend's tables, for an administrator to run. It is needed only
 * if the store's own role may not create them. Running it again changes no resource. It counts
 * each store's resources, repairs a schema that was renamed, and brings one that an earlier release
 * created up to date.
 *
 * @example
 * console.log(postgresSchemaSql({ writer: "shop", reader: "backup" }));
 */
export function postgresSchemaSql(
  options: {
    /** The `schema` of the address. Default: `engenho`. */
    readonly schema?: string | undefined;
    /** A role that may create, read and write every store in the schema. Default: none. */
    readonly writer?: string | undefined;
    /** A role that may read them. Default: none. */
    readonly reader?: string | undefined;
  } = {},
): string {
  const schema = escapeIdentifier(options.schema ?? "engenho");
  const tables = ["stores", "entries", "log", "staged"].map((name) => `${schema}.engenho_${name}`);
  const grant = (rights: string, role: string): string => `
GRANT USAGE ON SCHEMA ${schema} TO ${role};
GRANT SELECT ON ${schema}.engenho_format TO ${role};
GRANT EXECUTE ON PROCEDURE ${schema}.engenho_write_v1 TO ${role};
GRANT ${rights} ON ${tables.join(", ")} TO ${role};`;
  const statements = [`CREATE SCHEMA IF NOT EXISTS ${schema};`, definitions(schema)];
  if (options.writer !== undefined)
    statements.push(grant("SELECT, INSERT, UPDATE, DELETE", escapeIdentifier(options.writer)));
  if (options.reader !== undefined)
    statements.push(grant("SELECT", escapeIdentifier(options.reader)));
  return statements.join("\n");
}

/**
 * The autovacuum thresholds are low, so that the tables recover soon after a long transaction, such
 * as that of pg_dump, has let old row versions pile up.
 *
 * @param schema A quoted identifier.
 */
export function definitions(schema: string): string {
  return `
-- Every commit updates its store's row, so the pages keep room for new versions.
CREATE TABLE IF NOT EXISTS ${schema}.engenho_stores (
  store text COLLATE "C" PRIMARY KEY,
  position bigint NOT NULL,
  commit_id text NOT NULL,
  fence bigint NOT NULL DEFAULT 0,
  logged_bytes bigint NOT NULL DEFAULT 0,
  trimmed_bytes bigint NOT NULL DEFAULT 0,
  trimmed_at timestamptz NOT NULL DEFAULT now()
) WITH (fillfactor = 10, autovacuum_vacuum_scale_factor = 0);

-- A key can be too long for an index, so its hash is indexed.
CREATE TABLE IF NOT EXISTS ${schema}.engenho_entries (
  store text COLLATE "C",
  key_hash bytea,
  key text NOT NULL,
  revision text NOT NULL,
  envelope bytea NOT NULL,
  PRIMARY KEY (store, key_hash)
) WITH (fillfactor = 70, autovacuum_vacuum_scale_factor = 0.05);

CREATE TABLE IF NOT EXISTS ${schema}.engenho_log (
  store text COLLATE "C",
  position bigint,
  previous bigint NOT NULL,
  commit_id text NOT NULL,
  previous_commit_id text NOT NULL,
  logged_bytes bigint NOT NULL,
  written_at timestamptz NOT NULL,
  key text NOT NULL,
  envelope bytea,
  PRIMARY KEY (store, position)
) WITH (autovacuum_vacuum_scale_factor = 0.05);

CREATE TABLE IF NOT EXISTS ${schema}.engenho_staged (
  store text COLLATE "C",
  commit_id text,
  key_hash bytea,
  key text NOT NULL,
  envelope bytea NOT NULL,
  written_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (store, commit_id, key_hash)
);

DO ${dollarQuoted(compressionBlock(schema))};

${defineCounting(schema)}

CREATE TABLE IF NOT EXISTS ${schema}.engenho_format (version integer PRIMARY KEY);
INSERT INTO ${schema}.engenho_format VALUES (${schemaVersion}) ON CONFLICT DO NOTHING;`;
}

/**
 * Compression runs while the store is locked, so it uses lz4 if the server has it. ALTER TABLE
 * blocks writers while it waits for readers, so it runs only if needed, and soon gives up.
 */
function compressionBlock(schema: string): string {
  return `
DECLARE
  has_lz4 boolean := EXISTS (
    SELECT FROM pg_settings WHERE name = 'default_toast_compression' AND 'lz4' = ANY (enumvals));
  target regclass;
BEGIN
  SET LOCAL lock_timeout = '500ms';
  FOR target IN
    SELECT attrelid FROM pg_attribute AS attribute JOIN pg_class ON pg_class.oid = attrelid
    WHERE relnamespace = ${escapeLiteral(schema)}::regnamespace
      AND relname IN ('engenho_entries', 'engenho_log', 'engenho_staged') AND attname = 'envelope'
      AND (attstorage = 'e' OR has_lz4 AND to_json(attribute) ->> 'attcompression' = '')
    ORDER BY relname
  LOOP
    EXECUTE format('ALTER TABLE %s ALTER envelope SET STORAGE EXTENDED', target);
    IF has_lz4 THEN
      EXECUTE format('ALTER TABLE %s ALTER envelope SET COMPRESSION lz4', target);
    END IF;
  END LOOP;
EXCEPTION WHEN lock_not_available THEN
  RAISE WARNING 'the tables are in use, so their compression is unchanged: run this again later';
END
`;
}
