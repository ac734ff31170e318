/** Creates the data directory of MySQL or MariaDB, in which `root` has no password. */

import { mkdir, open, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { FoundServer } from "../servers/find-server.ts";
import { mariadb } from "../servers/mysql.ts";
import { mustRun } from "../servers/run-program.ts";

const timeoutMs = 300_000;

/** @param flags The server's arguments, which name `data` as its data directory. */
export async function createData(
  server: FoundServer,
  data: string,
  flags: readonly string[],
): Promise<void> {
  await mkdir(data);
  if (server.name !== mariadb.name) {
    await mustRun(server.path, [...flags, "--initialize-insecure"], { timeoutMs });
    return;
  }
  // mariadb-install-db needs a program of another package, so run its scripts directly.
  const scripts = ["mysql_system_tables.sql", "mysql_system_tables_data.sql"].map((name) =>
    readFile(join(dirname(server.path), "../share/mysql", name), "utf8"),
  );
  const start = ["CREATE DATABASE mysql;", "USE mysql;", "SET @auth_root_socket = NULL;"];
  await writeFile(`${data}.sql`, [...start, ...(await Promise.all(scripts))].join("\n"));
  await using input = await open(`${data}.sql`);
  await mustRun(server.path, [...flags, "--bootstrap"], {
    stdio: [input.fd, "pipe", "pipe"],
    timeoutMs,
  });
}
