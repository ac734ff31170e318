/** The client libraries of the soak, and the servers that their drivers need. */

import {
  findServer,
  minio,
  mysql,
  postgres,
  startMinio,
  startMysql,
  startPostgres,
  startValkey,
  valkey,
} from "../../packages/testbed/src/index.ts";

/** A running server, and a store on it. */
interface Server {
  /** Its scheme is the one that the driver's plugin is loaded for. */
  readonly address: string;
  readonly environment?: Readonly<Record<string, string>>;
  close(): Promise<void>;
}

export interface Library {
  /** The driver is `drivers/NAME.ts`. It is a plugin if there is a server, and else a subject. */
  readonly name: string;
  readonly startServer?: () => Promise<Server>;
}

export const libraries: readonly Library[] = [
  { name: "better-sqlite3" },
  { name: "classic-level" },
  { name: "lmdb" },
  { name: "ioredis", startServer: onValkey },
  { name: "node-redis", startServer: onValkey },
  { name: "pg", startServer: onPostgres },
  { name: "postgres-js", startServer: onPostgres },
  { name: "mysql2", startServer: onMysql },
  { name: "minio", startServer: onMinio },
];

async function onValkey(): Promise<Server> {
  const server = await startValkey(await findServer(valkey));
  return { address: `redis://127.0.0.1:${server.port}/shop`, close: () => server.close() };
}

async function onPostgres(): Promise<Server> {
  const server = await startPostgres(await findServer(postgres));
  const address = `pg://postgres@127.0.0.1:${server.port}/postgres?store=shop`;
  return { address, close: () => server.close() };
}

async function onMysql(): Promise<Server> {
  const server = await startMysql(await findServer(mysql));
  return { address: `${server.address}?store=shop`, close: () => server.close() };
}

async function onMinio(): Promise<Server> {
  const server = await startMinio(await findServer(minio));
  const address = `minio://127.0.0.1:${server.port}/${server.bucket}/shop`;
  return { address, environment: server.environment, close: () => server.close() };
}
