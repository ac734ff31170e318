/**
 * The number of a store's entries, which shows a role that row-level security hides some.
 *
 * Earlier releases share the schema's version, so the two columns may be missing, and the procedure
 * may be one that ignores them. A count is therefore valid only at its `counted_position`.
 */

import { BackendError } from "@engenho/sdk";
import { escapeLiteral } from "pg";
import { dollarQuoted } from "./dollar-quoted.ts";
import { defineProcedure } from "./procedure.ts";

/**
 * An SQL expression for the number of entries that this role must see. It is null without a valid
 * count, and for a role that no policy applies to.
 *
 * @param schema A quoted identifier.
 * @param head The alias of the store's row.
 */
export function expectedEntries(schema: string, head: string): string {
  return `CASE WHEN ${hasPolicies(schema)}
    AND (to_jsonb(${head}) ->> 'counted_position')::bigint = ${head}.position
    THEN (to_jsonb(${head}) ->> 'entry_count')::integer END`;
}

export function hiddenEntries(visible: number, expected: number): BackendError {
  const problem = `row-level security shows this role only ${visible} of the store's ${expected} resources`;
  const advice =
    "use a role that sees all of its rows in engenho_entries; if rows were deleted in SQL, have the tables' owner run the SQL of postgresSchemaSql() to count again";
  return new BackendError("permission_denied", `${problem}: ${advice}`, { outcome: "none" });
}

/** The statement that adds the columns, defines the procedure, and corrects every store's count. */
export function defineCounting(schema: string): string {
  return `DO ${dollarQuoted(`
BEGIN
  SET LOCAL lock_timeout = '500ms';
  ${countingBlock(schema)}
EXCEPTION WHEN lock_not_available THEN
  RAISE lock_not_available
    USING MESSAGE = 'the tables are in use, so the stores were not counted: run this again later';
END
`)};`;
}

/**
 * The same for a writer, which gives up in silence if it may not or would hold up other clients.
 * It leaves a published table alone, because new columns would stop its logical replicas.
 */
export function tryToDefineCounting(schema: string): string {
  return `DO ${dollarQuoted(`
BEGIN
  SET LOCAL lock_timeout = '100ms';
  -- The table stays locked for as long as a commit waits for a standby.
  SET LOCAL synchronous_commit = local;
  IF ${lacksColumns(schema)} AND NOT EXISTS (
    SELECT FROM pg_publication_tables
    WHERE format('%I.%I', schemaname, tablename) = format('%s.engenho_stores', ${escapeLiteral(schema)}::regnamespace))
  THEN
    ${countingBlock(schema)}
  END IF;
EXCEPTION WHEN OTHERS OR query_canceled THEN
  NULL;
END
`)};`;
}

/**
 * One block, so that the procedure is never defined without its columns. ALTER TABLE waits for
 * readers even with IF NOT EXISTS, so it runs only if needed.
 */
function countingBlock(schema: string): string {
  const stores = `${schema}.engenho_stores`;
  const count = `(SELECT count(*) FROM ${schema}.engenho_entries WHERE store = head.store)`;
  return `DECLARE
    store_name text;
  BEGIN
    IF ${lacksColumns(schema)} THEN
      ALTER TABLE ${stores}
        ADD IF NOT EXISTS entry_count bigint, ADD IF NOT EXISTS counted_position bigint;
    END IF;
${defineProcedure(schema)}

    -- An owner that sees only some rows must not lower a valid count.
    FOR store_name IN
      SELECT store FROM ${stores} AS head
      WHERE counted_position IS DISTINCT FROM position OR entry_count < ${count}
        OR entry_count > ${count} AND NOT ${hasPolicies(schema)}
      ORDER BY store
    LOOP
      -- The count needs a snapshot from after the lock.
      PERFORM FROM ${stores} WHERE store = store_name FOR UPDATE;
      UPDATE ${stores} AS head SET entry_count = ${count}, counted_position = position
        WHERE store = store_name;
    END LOOP;
  END;`;
}

function lacksColumns(schema: string): string {
  const table = escapeLiteral(`${schema}.engenho_stores`);
  return `NOT EXISTS (
      SELECT FROM pg_attribute WHERE attrelid = ${table}::regclass AND attname = 'entry_count')`;
}

function hasPolicies(schema: string): string {
  return `row_security_active(${escapeLiteral(`${schema}.engenho_entries`)}::regclass)`;
}
