/** What `mysqlDialect` does on a server as it is installed. */

import { X509Certificate } from "node:crypto";
import { realpathSync } from "node:fs";
import { copyFile, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { rootCertificates } from "node:tls";
import {
  findServer,
  mariadb,
  type Mysql,
  mysql,
  mysqldump,
  serverForTests,
  startMysql,
} from "@engenho/testbed";
import { createConnection } from "mysql2/promise";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { plugin } from "../src/plugin.ts";
import {
  isSoak,
  names,
  onMysql,
  open,
  patiently,
  put,
  runRecipe,
  temporaryDirectory,
} from "./support.ts";

const client = await serverForTests(mysqldump);

/** Returns the codes of the process warnings that this test has caused so far. */
function recordWarnings(): readonly unknown[] {
  const codes: unknown[] = [];
  const record = ({ code }: NodeJS.ErrnoException): void => void codes.push(code);
  process.on("warning", record);
  onTestFinished(() => void process.off("warning", record));
  return codes;
}

describe.skipIf(onMysql.server === undefined)("on a real MySQL", () => {
  let database: Mysql;
  let ca: string;
  let certificateName: string;
  beforeAll(async () => {
    database = await startMysql(await findServer(mysql));
    const data = String(await valueOf("SELECT @@datadir"));
    ca = join(data, "ca.pem");
    const certificate = new X509Certificate(await readFile(join(data, "server-cert.pem")));
    certificateName = certificate.subject.replace("CN=", "");
    await database.sql("CREATE USER app IDENTIFIED BY 'pass'; GRANT ALL ON shop.* TO app");
  });
  afterAll(() => database.close());

  const as = (user: string): string => database.address.replace("root", user);

  async function valueOf(sql: string): Promise<unknown> {
    const [row = {}] = await database.sql(sql);
    return Object.values(row).at(-1);
  }

  async function connectAsRoot() {
    const db = await createConnection({ socketPath: database.socketPath, user: "root" });
    onTestFinished(() => db.destroy());
    return db;
  }

  test.for(["127.0.0.1", "localhost"])("its own certificate is verified at %s", async (host) => {
    const address = `${as("app:pass").replace("127.0.0.1", host)}?store=${host}&tls`;
    await put(await open(plugin, `${address}&ca=${ca}&tlsServerName=${certificateName}`), "a");
    for (const wrongName of [`&ca=${ca}`, `&ca=${ca}&tlsServerName=other`])
      await expect(open(plugin, address + wrongName)).rejects.toThrow(/not match.*tlsServerName/);
    const untrusted = open(plugin, `${address}&tlsServerName=${certificateName}`);
    await expect(untrusted).rejects.toThrow(/self-signed/);
  });

  test("a login that relies on the password cache gets a warning", async () => {
    const warnings = recordWarnings();
    await open(plugin, `${as("app:pass")}?allowPublicKeyRetrieval=true`);
    await open(plugin, database.address);
    expect(warnings).toEqual([]);
    await put(await open(plugin, as("app:pass")), "a");
    expect(warnings).toEqual(["ENGENHO_SQL_LOGIN"]);

    // This empties the cache, as a restart does.
    await database.sql("FLUSH PRIVILEGES");
    await expect(open(plugin, as("app:pass"))).rejects.toThrow(/add tls=true to the address/);
  });

  test.for(["ACCOUNT LOCK", "PASSWORD EXPIRE"])("a user with %s is denied", async (state) => {
    await database.sql(`DROP USER IF EXISTS stopped; CREATE USER stopped ${state}`);
    await expect(open(plugin, as("stopped"))).rejects.toMatchObject({ code: "permission_denied" });
  });

  test("failed handshakes are seldom repeated, until the authority's file changes", async () => {
    const file = join(await temporaryDirectory(), "ca.pem");
    await copyFile(ca, file);
    const tls = `tls&ca=${file}&tlsServerName=${certificateName}`;
    const store = await open(plugin, `${database.address}?store=renewed&poll=1h&${tls}`);
    await writeFile(file, rootCertificates[0] ?? "");
    const failures = async (): Promise<number> =>
      Number(await valueOf("SHOW GLOBAL STATUS LIKE 'Aborted_connects'"));
    const before = await failures();
    for (let count = 0; count < 12; count++) await expect(put(store, "a")).rejects.toThrow(/cert/);
    expect((await failures()) - before).toBeLessThan(8);
    await copyFile(ca, file);
    await put(store, "a");
  });

  test("a write that waits for a locked table leaves no connection behind", async () => {
    const store = await open(plugin, `${database.address}?store=locked&timeout=2s&poll=1h`);
    await (await connectAsRoot()).query("LOCK TABLES shop.engenho_sql_stores READ");
    await expect(put(store, "a")).rejects.toThrow(/tables are locked/);
    const waiting = "SELECT COUNT(*) FROM performance_schema.processlist WHERE state LIKE '%lock'";
    expect(await valueOf(waiting)).toBe(0);
  });

  test("a large batch fits a max_allowed_packet of 1 MiB", async () => {
    await database.sql("SET GLOBAL max_allowed_packet = 1048576");
    onTestFinished(
      async () => void (await database.sql("SET GLOBAL max_allowed_packet = DEFAULT")),
    );
    const store = await open(plugin, `${database.address}?store=packets`);
    const value = "x".repeat(20_000);
    await Promise.all(Array.from({ length: 60 }, (_, index) => put(store, `n${index}`, value)));
    await store.restore(await store.snapshot());
    expect(await names(store)).toHaveLength(60);
  });

  test("a server that does not flush its commits gets a warning", async () => {
    const warnings = recordWarnings();
    await database.sql("SET GLOBAL innodb_flush_log_at_trx_commit = 0");
    await put(await open(plugin, database.address), "unflushed");
    await database.sql("SET GLOBAL innodb_flush_log_at_trx_commit = 1");
    expect(warnings).toEqual(["ENGENHO_SQL_DURABILITY"]);
  });

  test.skipIf(client === undefined)("the manual's recipe restores a backup", async () => {
    const directory = await temporaryDirectory();
    const login = join(directory, "login.cnf");
    await writeFile(login, `[client]\nuser=root\nsocket=${database.socketPath}\n`);
    const PATH = dirname(realpathSync((await findServer(mysqldump)).path));
    const env = { PATH, login, database: "shop" };
    const address = `${database.address}?store=saved`;
    const store = await open(plugin, address);
    await put(store, "saved", "😀");
    const saved = await store.snapshot();
    await runRecipe("mysqldump", directory, env);
    await put(store, "later");
    await store.close();

    await runRecipe("mysql", directory, env);
    expect(await names(await open(plugin, `${address}&poll=1h`))).toEqual(["saved"]);
    await database.sql("DROP DATABASE shop; CREATE DATABASE shop");
    await runRecipe("mysql", directory, env);
    const restored = await open(plugin, address, { create: false });
    expect(await restored.snapshot()).toEqual(saved);
    await put(restored, "new");
  });

  test("a server with innodb_read_only is not the primary", async () => {
    await (await open(plugin, database.address)).close();
    await database.restartWith(["--innodb-read-only"]);
    await expect(open(plugin, database.address)).rejects.toThrow(/replica or read-only/);
  });
});

// Only the soak installs MariaDB.
describe.each(isSoak ? ["MariaDB"] : [])("on a real %s", () => {
  test("a session waits for Galera's earlier writes before it reads", async () => {
    await using database = await startMysql(await findServer(mariadb));
    await database.sql(`USE shop; ${plugin.schemaSql}
      CREATE TRIGGER setting BEFORE INSERT ON engenho_sql_stores
      FOR EACH ROW SET NEW.name = @@session.wsrep_sync_wait`);
    await (await open(plugin, database.address)).close();
    const stored = (): Promise<unknown> => database.sql("SELECT name FROM shop.engenho_sql_stores");
    await expect.poll(stored, patiently).toEqual([{ name: "1" }]);
  });
});
