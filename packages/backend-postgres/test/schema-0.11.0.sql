-- The output of postgresSchemaSql() in 0.11.0, whose procedure keeps no count.
CREATE SCHEMA IF NOT EXISTS "engenho";

-- Every commit updates its store's row, so the pages keep room for new versions.
CREATE TABLE IF NOT EXISTS "engenho".engenho_stores (
  store text COLLATE "C" PRIMARY KEY,
  position bigint NOT NULL,
  commit_id text NOT NULL,
  fence bigint NOT NULL DEFAULT 0,
  logged_bytes bigint NOT NULL DEFAULT 0,
  trimmed_bytes bigint NOT NULL DEFAULT 0,
  trimmed_at timestamptz NOT NULL DEFAULT now()
) WITH (fillfactor = 10, autovacuum_vacuum_scale_factor = 0);

-- A key can be too long for an index, so its hash is indexed.
CREATE TABLE IF NOT EXISTS "engenho".engenho_entries (
  store text COLLATE "C",
  key_hash bytea,
  key text NOT NULL,
  revision text NOT NULL,
  envelope bytea NOT NULL,
  PRIMARY KEY (store, key_hash)
) WITH (fillfactor = 70, autovacuum_vacuum_scale_factor = 0.05);

CREATE TABLE IF NOT EXISTS "engenho".engenho_log (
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

CREATE TABLE IF NOT EXISTS "engenho".engenho_staged (
  store text COLLATE "C",
  commit_id text,
  key_hash bytea,
  key text NOT NULL,
  envelope bytea NOT NULL,
  written_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (store, commit_id, key_hash)
);

DO $body$
DECLARE
  has_lz4 boolean := EXISTS (
    SELECT FROM pg_settings WHERE name = 'default_toast_compression' AND 'lz4' = ANY (enumvals));
  target regclass;
BEGIN
  SET LOCAL lock_timeout = '500ms';
  FOR target IN
    SELECT attrelid FROM pg_attribute AS attribute JOIN pg_class ON pg_class.oid = attrelid
    WHERE relnamespace = '"engenho"'::regnamespace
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
$body$;

-- A procedure, unlike a function, chooses its isolation level and commits without the client.
-- "envelopes" is cut up by "sizes", where NULL is a removal. "staged" is the size of a restore.
CREATE OR REPLACE PROCEDURE "engenho".engenho_write_v1(
  store_name text, known_fence bigint, raises_fence boolean, new_id text, notifies boolean,
  lock_ms integer, staged integer, keys text[], expected text[], sizes integer[], envelopes bytea,
  INOUT reply json
) LANGUAGE plpgsql AS $body$
DECLARE
  old_head "engenho".engenho_stores;
  head "engenho".engenho_stores;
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

  SELECT * INTO head FROM "engenho".engenho_stores WHERE store = store_name FOR UPDATE;
  IF head.fence IS DISTINCT FROM known_fence THEN
    reply := json_build_object('fence', head.fence);
    COMMIT;
    RETURN;
  END IF;
  old_head := head;
  head.fence := head.fence + raises_fence::integer;
  first_position := greatest(head.position + 1, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint);
  next_position := first_position;

  IF staged IS NOT NULL THEN
    DELETE FROM "engenho".engenho_entries WHERE store = store_name;
    DELETE FROM "engenho".engenho_log WHERE store = store_name;
    INSERT INTO "engenho".engenho_entries
      SELECT store, key_hash, key, first_position || '-' || new_id, envelope
      FROM "engenho".engenho_staged WHERE store = store_name AND commit_id = new_id;
    GET DIAGNOSTICS restored = ROW_COUNT;
    IF restored <> staged THEN
      RAISE serialization_failure USING MESSAGE = 'the server has lost a part of the restore';
    END IF;
    DELETE FROM "engenho".engenho_staged WHERE store = store_name AND commit_id = new_id;
    head.position := first_position;
    head.commit_id := new_id;
  END IF;

  FOR i IN 1 .. cardinality(keys) LOOP
    hash := sha256(convert_to(keys[i], 'UTF8'));
    body := substr(envelopes, body_start, sizes[i]);
    body_start := body_start + coalesce(sizes[i], 0);
    IF expected[i] = 'absent' THEN
      PERFORM FROM "engenho".engenho_entries WHERE store = store_name AND key_hash = hash;
    ELSIF body IS NULL THEN
      DELETE FROM "engenho".engenho_entries
        WHERE store = store_name AND key_hash = hash AND revision = coalesce(expected[i], revision);
    ELSE
      UPDATE "engenho".engenho_entries SET revision = next_position || '-' || new_id, envelope = body
        WHERE store = store_name AND key_hash = hash AND revision = coalesce(expected[i], revision);
    END IF;
    existed := FOUND;
    IF expected[i] IS NOT NULL AND existed = (expected[i] = 'absent') THEN
      results := results || 'c';
      CONTINUE;
    END IF;
    IF body IS NOT NULL AND NOT existed THEN
      INSERT INTO "engenho".engenho_entries
        VALUES (store_name, hash, keys[i], next_position || '-' || new_id, body);
    END IF;
    results := results || CASE WHEN existed THEN 'r' ELSE 'n' END;
    head.logged_bytes := head.logged_bytes + coalesce(sizes[i], 0) + length(keys[i]) + 200;
    INSERT INTO "engenho".engenho_log VALUES (store_name, next_position, head.position, new_id,
      head.commit_id, head.logged_bytes, now(), keys[i], body);
    head.position := next_position;
    head.commit_id := new_id;
    next_position := next_position + 1;
  END LOOP;

  IF head.logged_bytes > head.trimmed_bytes + (8 << 20)
    OR now() NOT BETWEEN head.trimmed_at - interval '1 minute' AND head.trimmed_at + interval '1 minute'
  THEN
    DELETE FROM "engenho".engenho_log WHERE store = store_name
      AND (logged_bytes < head.logged_bytes - (32 << 20) OR written_at < now() - interval '5 minutes');
    DELETE FROM "engenho".engenho_staged
      WHERE store = store_name AND written_at < now() - interval '1 day';
    head.trimmed_bytes := head.logged_bytes;
    head.trimmed_at := now();
  END IF;

  UPDATE "engenho".engenho_stores
    SET position = head.position, commit_id = head.commit_id, fence = head.fence,
      logged_bytes = head.logged_bytes, trimmed_bytes = head.trimmed_bytes, trimmed_at = head.trimmed_at
    WHERE store = store_name;
  IF notifies AND head.position > old_head.position THEN
    PERFORM pg_notify('engenho', new_id || ' ' || store_name);
  END IF;
  reply := json_build_object('fence', head.fence, 'commit', json_build_object(
    'first', first_position::text, 'previous', old_head.position::text,
    'previousCommitId', old_head.commit_id, 'results', results));
  COMMIT;
END
$body$;

CREATE TABLE IF NOT EXISTS "engenho".engenho_format (version integer PRIMARY KEY);
INSERT INTO "engenho".engenho_format VALUES (1) ON CONFLICT DO NOTHING;
