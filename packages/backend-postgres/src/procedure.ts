/** The procedure that commits a batch in one round trip. */

import { channel } from "./client/connection.ts";
import { dollarQuoted } from "./dollar-quoted.ts";

/**
 * The server's time in microseconds, which is the lowest position that a write gets. Positions are
 * clients' resource versions, so a promoted replica must not give out the lost ones again.
 */
export const clockPosition = "(extract(epoch FROM clock_timestamp()) * 1000000)::bigint";

/** @param schema A quoted identifier. */
export function defineProcedure(schema: string): string {
  return `
-- A procedure, unlike a function, chooses its isolation level and commits without the client.
-- "envelopes" is cut up by "sizes", where NULL is a removal. "staged" is the size of a restore.
CREATE OR REPLACE PROCEDURE ${schema}.engenho_write_v1(
  store_name text, known_fence bigint, raises_fence boolean, new_id text, notifies boolean,
  lock_ms integer, staged integer, keys text[], expected text[], sizes integer[], envelopes bytea,
  INOUT reply json
) LANGUAGE plpgsql AS ${dollarQuoted(procedureBody(schema))};`;
}

/** A text that the procedure has only if it was defined for a schema of this name. */
export function procedureMark(schema: string): string {
  return `old_head ${schema}.engenho_stores;`;
}

function procedureBody(schema: string): string {
  return `
DECLARE
  ${procedureMark(schema)}
  head ${schema}.engenho_stores;
  first_position bigint;
  next_position bigint;
  hash bytea;
  body bytea;
  body_start integer := 1;
  existed boolean;
  restored integer;
  results text := '';
BEGIN
  -- At a higher level, a writer that had to wait for the lock would fail.
  IF current_setting('transaction_isolation') <> 'read committed' THEN
    COMMIT;
    SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
  END IF;
  IF current_setting('synchronous_commit') = 'off' THEN
    SET LOCAL synchronous_commit = local;
  END IF;
  -- A session keeps its plans, which may have been made while the tables were empty.
  PERFORM set_config('enable_seqscan', 'off', true), set_config('lock_timeout', lock_ms::text, true);

  SELECT * INTO head FROM ${schema}.engenho_stores WHERE store = store_name FOR UPDATE;
  IF head.fence IS DISTINCT FROM known_fence THEN
    reply := json_build_object('fence', head.fence);
    COMMIT;
    RETURN;
  END IF;
  old_head := head;
  head.fence := head.fence + raises_fence::integer;
  first_position := greatest(head.position + 1, ${clockPosition});
  next_position := first_position;
  IF head.counted_position IS DISTINCT FROM head.position THEN
    SELECT count(*) INTO head.entry_count FROM ${schema}.engenho_entries WHERE store = store_name;
  END IF;

  IF staged IS NOT NULL THEN
    DELETE FROM ${schema}.engenho_entries WHERE store = store_name;
    DELETE FROM ${schema}.engenho_log WHERE store = store_name;
    INSERT INTO ${schema}.engenho_entries
      SELECT store, key_hash, key, first_position || '-' || new_id, envelope
      FROM ${schema}.engenho_staged WHERE store = store_name AND commit_id = new_id;
    GET DIAGNOSTICS restored = ROW_COUNT;
    IF restored <> staged THEN
      RAISE serialization_failure USING MESSAGE = 'the server has lost a part of the restore';
    END IF;
    DELETE FROM ${schema}.engenho_staged WHERE store = store_name AND commit_id = new_id;
    head.entry_count := restored;
    head.position := first_position;
    head.commit_id := new_id;
  END IF;

  FOR i IN 1 .. cardinality(keys) LOOP
    hash := sha256(convert_to(keys[i], 'UTF8'));
    body := substr(envelopes, body_start, sizes[i]);
    body_start := body_start + coalesce(sizes[i], 0);
    IF expected[i] = 'absent' THEN
      PERFORM FROM ${schema}.engenho_entries WHERE store = store_name AND key_hash = hash;
    ELSIF body IS NULL THEN
      DELETE FROM ${schema}.engenho_entries
        WHERE store = store_name AND key_hash = hash AND revision = coalesce(expected[i], revision);
    ELSE
      UPDATE ${schema}.engenho_entries SET revision = next_position || '-' || new_id, envelope = body
        WHERE store = store_name AND key_hash = hash AND revision = coalesce(expected[i], revision);
    END IF;
    existed := FOUND;
    IF expected[i] IS NOT NULL AND existed = (expected[i] = 'absent') THEN
      results := results || 'c';
      CONTINUE;
    END IF;
    IF body IS NOT NULL AND NOT existed THEN
      INSERT INTO ${schema}.engenho_entries
        VALUES (store_name, hash, keys[i], next_position || '-' || new_id, body);
      head.entry_count := head.entry_count + 1;
    ELSIF body IS NULL AND existed THEN
      head.entry_count := head.entry_count - 1;
    END IF;
    results := results || CASE WHEN existed THEN 'r' ELSE 'n' END;
    head.logged_bytes := head.logged_bytes + coalesce(sizes[i], 0) + length(keys[i]) + 200;
    INSERT INTO ${schema}.engenho_log VALUES (store_name, next_position, head.position, new_id,
      head.commit_id, head.logged_bytes, now(), keys[i], body);
    head.position := next_position;
    head.commit_id := new_id;
    next_position := next_position + 1;
  END LOOP;

  IF head.logged_bytes > head.trimmed_bytes + (8 << 20)
    OR now() NOT BETWEEN head.trimmed_at - interval '1 minute' AND head.trimmed_at + interval '1 minute'
  THEN
    DELETE FROM ${schema}.engenho_log WHERE store = store_name
      AND (logged_bytes < head.logged_bytes - (32 << 20) OR written_at < now() - interval '5 minutes');
    DELETE FROM ${schema}.engenho_staged
      WHERE store = store_name AND written_at < now() - interval '1 day';
    head.trimmed_bytes := head.logged_bytes;
    head.trimmed_at := now();
  END IF;

  UPDATE ${schema}.engenho_stores
    SET position = head.position, commit_id = head.commit_id, fence = head.fence,
      logged_bytes = head.logged_bytes, trimmed_bytes = head.trimmed_bytes, trimmed_at = head.trimmed_at,
      entry_count = head.entry_count, counted_position = head.position
    WHERE store = store_name;
  IF notifies AND head.position > old_head.position THEN
    PERFORM pg_notify('${channel}', new_id || ' ' || store_name);
  END IF;
  reply := json_build_object('fence', head.fence, 'commit', json_build_object(
    'first', first_position::text, 'previous', old_head.position::text,
    'previousCommitId', old_head.commit_id, 'results', results));
  COMMIT;
END
`;
}
