/** The servers and plugins that these tests run on. */

import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import type { BackendPlugin, StoreBackend, StoreOpenOptions } from "@engenho/sdk";
import type { SqlPlugin } from "@engenho/sdk/sql";
import {
  type FoundServer,
  mariadb,
  mysql,
  postgres,
  serverForTests,
  startMysql,
  startPostgres,
} from "@engenho/testbed";
import { onTestFinished } from "vitest";
import { plugin as mysqlPlugin } from "../src/plugin.ts";
import { plugin as postgresPlugin } from "./postgres-plugin.ts";

export const isSoak = process.env["SOAK"] === "true";
export const patiently = { timeout: 60_000 };

/** What the servers have in common. */
export interface Database extends AsyncDisposable {
  readonly port: number;
  readonly address: string;
  readonly socketPath: string;
  sql(text: string): Promise<unknown>;
  restart(): Promise<void>;
  close(): Promise<void>;
}

interface System {
  readonly name: string;
  readonly plugin: SqlPlugin;
  readonly server: FoundServer | undefined;
  /** SQL that creates the user `holder`, who needs a client certificate. */
  readonly createHolder: string;
  /** Without the paths of a certificate and its key, the server has its default settings. */
  readonly start: (server: FoundServer, tls?: { cert: string; key: string }) => Promise<Database>;
}

export const onMysql: System = {
  name: "MySQL",
  plugin: mysqlPlugin,
  server: await serverForTests(mysql),
  createHolder: "CREATE USER holder@localhost REQUIRE X509; GRANT ALL ON *.* TO holder@localhost",
  start: (server, tls) =>
    startMysql(
      server,
      tls && [`--ssl-ca=${tls.cert}`, `--ssl-cert=${tls.cert}`, `--ssl-key=${tls.key}`],
    ),
};

export const onPostgres: System = {
  name: "PostgreSQL",
  plugin: postgresPlugin,
  server: await serverForTests(postgres),
  createHolder: "CREATE USER holder SUPERUSER",
  async start(server, tls) {
    const options = tls && {
      settings: {
        ssl: "on",
        ssl_ca_file: tls.cert,
        ssl_cert_file: tls.cert,
        ssl_key_file: tls.key,
      },
      hostRules: [
        "hostssl all holder all trust clientcert=verify-ca",
        "host all postgres all trust",
      ],
    };
    const database = await startPostgres(server, options);
    return { ...database, socketPath: `${database.socketDirectory}/.s.PGSQL.${database.port}` };
  },
};

export const systems: readonly System[] = [
  onMysql,
  ...(isSoak ? [{ ...onMysql, name: "MariaDB", server: await serverForTests(mariadb) }] : []),
  onPostgres,
];

/** For concurrent tests, which must close the store themselves. */
export function openStore(
  plugin: BackendPlugin,
  address: string,
  options: Partial<StoreOpenOptions> = {},
): Promise<StoreBackend> {
  const location = plugin.parse(address, { base: ".", environment: {} });
  return location.open({ create: true, defaultNamespace: "default", ...options });
}

/** The store is closed when the test ends. */
export async function open(
  plugin: BackendPlugin,
  address: string,
  options: Partial<StoreOpenOptions> = {},
): Promise<StoreBackend> {
  const store = await openStore(plugin, address, options);
  onTestFinished(() => store.close());
  return store;
}

/** Runs the block of the manual that starts with this program. */
export async function runRecipe(
  program: string,
  cwd: string,
  env: NodeJS.ProcessEnv,
): Promise<void> {
  const page = await readFile(join(import.meta.dirname, "../../../docs/sql.md"), "utf8");
  const blocks = [...page.matchAll(/^```sh no-run\n(.*?)^```$/gms)].map(([, code = ""]) => code);
  const script = blocks.find((code) => code.startsWith(`${program} `)) ?? "false";
  await promisify(execFile)("/bin/sh", ["-ec", script], { cwd, env });
}

/** It is removed when the test ends. */
export async function temporaryDirectory(): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), "mysql-example-"));
  onTestFinished(() => rm(directory, { recursive: true }));
  return directory;
}

export function manifest(name: string, value = ""): string {
  return JSON.stringify({
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name },
    data: { value },
  });
}

export function put(store: StoreBackend, name: string, value = ""): Promise<unknown> {
  return store.apply("json", Buffer.from(manifest(name, value)));
}

export async function names(store: StoreBackend): Promise<readonly string[]> {
  const { items } = await store.list("ConfigMap", "default", "native");
  return items.map((item) => item.ref.name);
}
