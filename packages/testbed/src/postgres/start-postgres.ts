/** A PostgreSQL server on the loopback address, and its replicas. */

import { realpathSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { freePorts } from "../run/free-ports.ts";
import type { ServerProcess } from "../run/server-process.ts";
import { until } from "../run/until.ts";
import { openWorkspace } from "../run/workspace.ts";
import type { FoundServer } from "../servers/find-server.ts";
import { mustRun, runProgram } from "../servers/run-program.ts";
import { unprivileged } from "./unprivileged.ts";

const timeoutMs = 120_000;

/** Without the user's `PG*` variables, which could name another server. */
const env = { PATH: process.env["PATH"] };

/** What differs from a server with default settings. */
export interface PostgresOptions {
  /** Server settings, such as `{ ssl: "on" }`. Default: none. */
  readonly settings?: Readonly<Record<string, string>>;
  /** The lines of `pg_hba.conf` for TCP connections. Default: every role is trusted. */
  readonly hostRules?: readonly string[];
}

/** A running server. It stops when it is closed or when this process exits. */
export interface Postgres extends AsyncDisposable {
  readonly port: number;
  /** The superuser's URL, without parameters: `postgres://postgres@127.0.0.1:PORT/postgres`. */
  readonly address: string;
  /** The directory of its Unix socket. */
  readonly socketDirectory: string;
  /** The path of the `psql` that belongs to it. */
  readonly psql: string;
  /** Runs SQL as the superuser. Returns a line for each row, with `|` between the columns. */
  sql(text: string): Promise<string>;
  /** Kills all of its processes, as in a crash. */
  kill(): Promise<void>;
  /** Kills it if it is running, and starts it again with the same data and port. */
  restart(): Promise<void>;
  /** Starts an asynchronous standby, which must be closed separately. Kill it to make it lag. */
  startReplica(): Promise<Postgres>;
  /** Turns a standby into a primary. */
  promote(): Promise<void>;
  /** Idempotent. */
  close(): Promise<void>;
}

/**
 * Starts a server with an empty database.
 *
 * @throws Error With the end of the server's log.
 */
export function startPostgres(
  server: FoundServer,
  options: PostgresOptions = {},
): Promise<Postgres> {
  const programs = dirname(realpathSync(server.path));
  return startOn(programs, options, async (data) => {
    const flags = ["--username=postgres", "--auth=trust", "--encoding=UTF8", "--no-sync"];
    await mustRun("unshare", [...unprivileged, join(programs, "initdb"), ...flags, data], {
      env,
      timeoutMs,
    });
    if (options.hostRules === undefined) return;
    const rules = ["local all,replication all trust", ...options.hostRules];
    await writeFile(join(data, "pg_hba.conf"), `${rules.join("\n")}\n`);
  });
}

async function startOn(
  programs: string,
  options: PostgresOptions,
  createData: (directory: string) => Promise<unknown>,
): Promise<Postgres> {
  const [port = 0] = await freePorts(1);
  const workspace = await openWorkspace();
  const data = join(workspace.directory, "data");
  const target = [`--host=${workspace.directory}`, `--port=${port}`, "--username=postgres"];
  const settings = Object.entries({
    port,
    listen_addresses: "127.0.0.1",
    unix_socket_directories: workspace.directory,
    // By default, a killed server leaves files in /dev/shm.
    dynamic_shared_memory_type: "mmap",
    ...options.settings,
  }).map(([name, value]) => `--${name}=${value}`);
  let child: ServerProcess | undefined;

  function run(program: string, args: readonly string[]): Promise<string> {
    return mustRun(join(programs, program), [...target, ...args], { env, timeoutMs });
  }

  async function sql(text: string): Promise<string> {
    const flags = ["--no-psqlrc", "--quiet", "--no-align", "--tuples-only"];
    return (await run("psql", [...flags, "--command", text])).trim();
  }

  async function isReady(): Promise<boolean> {
    return (await runProgram(join(programs, "pg_isready"), target, { env })).code === 0;
  }

  async function kill(): Promise<void> {
    if (child?.running !== true) return;
    child.signal("SIGKILL");
    await child.ended;
    await until("PostgreSQL to exit", async () => ((await isReady()) ? undefined : true));
  }

  async function restart(): Promise<void> {
    await kill();
    await rm(join(data, "postmaster.pid"), { force: true });
    const args = [...unprivileged, join(programs, "postgres"), "-D", data, ...settings];
    const started = await workspace.start("postgres", "unshare", args, { environment: env });
    child = started;
    const poll = async (): Promise<true | undefined> => {
      if (!started.running)
        throw new Error(`PostgreSQL has exited: ${workspace.endOfLog("postgres")}`);
      return (await isReady()) || undefined;
    };
    await until("PostgreSQL to accept connections", poll, timeoutMs);
  }

  function copyTo(directory: string): Promise<string> {
    const flags = ["--write-recovery-conf", "--checkpoint=fast", "--no-sync"];
    return run("pg_basebackup", [...flags, `--pgdata=${directory}`]);
  }

  async function close(): Promise<void> {
    await kill();
    await workspace.close();
  }

  try {
    await createData(data);
    await restart();
  } catch (error) {
    await close();
    throw error;
  }
  return {
    port,
    address: `postgres://postgres@127.0.0.1:${port}/postgres`,
    socketDirectory: workspace.directory,
    psql: join(programs, "psql"),
    sql,
    kill,
    restart,
    startReplica: () => startOn(programs, options, copyTo),
    promote: async () => void (await sql("SELECT pg_promote()")),
    close,
    [Symbol.asyncDispose]: close,
  };
}
