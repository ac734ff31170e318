/** Records the stores that live in database servers. */

import { dirname, join } from "node:path";
import { openStore } from "@engenho/cli";
import { createEtcdFace } from "@engenho/etcd-face";
import {
  findServer,
  type Mysql,
  mysql,
  type Postgres,
  postgres,
  startMysql,
  startPostgres,
} from "@engenho/testbed";
import { Client } from "../../../packages/etcd-face/test/client.ts";
import { runOrThrow } from "../../workspace/run-or-throw.ts";
import { backendsOf } from "../store-plugins.ts";
import { fill, manifestOf, snapshotOf } from "./content.ts";

interface RecordedDatabase {
  /** SQL that fills an empty database. */
  readonly dump: string;
  readonly snapshot: string;
}

interface RecordedKey {
  readonly key: string;
  readonly value: string;
  readonly revision: number;
}

interface RecordedPostgres extends RecordedDatabase {
  readonly keys: readonly RecordedKey[];
  /** The count in the store's row. Releases up to 0.11.0 have none. */
  readonly entryCount: number;
}

/** The tables of `createSqlPlugin`, as the SQL template writes them on MySQL. */
export async function recordSqlTables(): Promise<RecordedDatabase> {
  await using database = await startMysql(await findServer(mysql));
  const backends = backendsOf("sql");
  await using store = await openStore(database.address.replace("mysql", "my-backend"), {
    backends,
  });
  await fill(store);
  return { dump: await dumpOf(database), snapshot: await snapshotOf(store) };
}

/** The same tables, as the PostgreSQL template writes them. */
export async function recordPostgresTemplate(): Promise<RecordedDatabase> {
  await using database = await startPostgres(await findServer(postgres));
  const backends = backendsOf("postgres");
  await using store = await openStore(database.address.replace(/^\w+/, "my-backend"), { backends });
  await fill(store);
  return { dump: await pgDump(database), snapshot: await snapshotOf(store) };
}

/** A store of the PostgreSQL backend that an etcd face has served. */
export async function recordPostgres(): Promise<RecordedPostgres> {
  await using database = await startPostgres(await findServer(postgres));
  await using store = await openStore(database.address);
  const large = manifestOf("ConfigMap", "large", { text: "x".repeat(20_000) });
  const values = {
    "/registry/configmaps/shop/settings": manifestOf("ConfigMap", "settings").toString(),
    "/registry/configmaps/shop/large": large.toString(),
    "/registry/secrets/shop/encrypted": "k8s:enc:aescbc:v1:key1:\x00\x01\x02",
    "/bootstrap/token": "a key without a kind",
  };
  const keys: RecordedKey[] = [];
  {
    await using face = await createEtcdFace(store);
    using client = new Client(face.url);
    for (const [key, value] of Object.entries(values))
      keys.push({ key, value, revision: await client.put(key, value) });
  }
  const counted =
    "SELECT entry_count FROM engenho.engenho_stores WHERE counted_position = position";
  const entryCount = Number(await database.sql(counted));
  if (entryCount === 0) throw new Error("the PostgreSQL store has no valid count to record");
  return { dump: await pgDump(database), keys, entryCount, snapshot: await snapshotOf(store) };
}

function pgDump({ psql, address }: Postgres): Promise<string> {
  return runOrThrow(join(dirname(psql), "pg_dump"), [address], ".");
}

/** The testbed has the server without its client programs. */
async function dumpOf(database: Mysql): Promise<string> {
  const statements = ["USE shop"];
  for (const row of await database.sql("SHOW TABLES FROM shop")) {
    const table = String(Object.values(row)[0]);
    const [definition] = await database.sql(`SHOW CREATE TABLE shop.${table}`);
    statements.push(String(definition?.["Create Table"]));
    for (const values of await database.sql(`SELECT * FROM shop.${table}`))
      statements.push(
        `INSERT INTO ${table} VALUES (${Object.values(values).map(literalOf).join()})`,
      );
  }
  return `${statements.join(";\n")};\n`;
}

function literalOf(value: unknown): string {
  if (value === null) return "NULL";
  if (Number.isSafeInteger(value)) return `${value as number}`;
  if (typeof value === "string") return `_utf8mb4 X'${Buffer.from(value).toString("hex")}'`;
  if (Buffer.isBuffer(value)) return `X'${value.toString("hex")}'`;
  throw new Error(`a column has a value of type ${typeof value}, which cannot be recorded exactly`);
}
