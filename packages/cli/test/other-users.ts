/** Runs servers and clients as other users, and where Linux hides the owners of connections. */

import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { engenhoBin } from "@engenho/testbed";
import { onTestFinished } from "vitest";

export type Command = readonly string[];

export const isRoot = process.getuid?.() === 0;

export const engenho: Command = [process.execPath, engenhoBin];

/** A prefix for commands. The user may read every file, because the programs are root's. */
export function asUser(uid: number): Command {
  const reading = ["--inh-caps=+dac_read_search", "--ambient-caps=+dac_read_search"];
  return ["setpriv", `--reuid=${uid}`, `--regid=${uid}`, "--clear-groups", ...reading];
}

/** Prefixes under which a program cannot tell who owns a connection. */
export const hidingOwners = {
  "without /proc": [
    "unshare",
    "--mount",
    "sh",
    "-c",
    'mount -t tmpfs none /proc && exec "$@"',
    "-",
  ],
  "in a user namespace that maps no user": ["unshare", "--user"],
} as const;

export interface Ended {
  readonly status: unknown;
  readonly output: string;
}

export function run([file = "", ...args]: Command, variables: object = {}): Promise<Ended> {
  return new Promise((resolve) => {
    execFile(file, args, { env: { ...process.env, ...variables } }, (error, stdout, stderr) =>
      resolve({ status: error?.code ?? 0, output: stdout + stderr }),
    );
  });
}

export interface Server {
  readonly url: string;
  /** Empty for an etcd face. */
  readonly kubeconfig: string;
  output(): string;
  isRunning(): boolean;
  /** Resolves to the exit status. */
  stop(): Promise<number | null>;
}

/** Resolves once the command has printed how to connect. It is stopped when the test ends. */
export async function startServer(
  [file = "", ...args]: Command,
  variables: object = {},
): Promise<Server> {
  const child = spawn(file, args, { env: { ...process.env, ...variables } });
  const closed = once(child, "close").then(([status]) => status as number | null);
  const stop = (): Promise<number | null> => {
    child.kill("SIGINT");
    return closed;
  };
  onTestFinished(async () => void (await stop()));
  let output = "";
  await new Promise<void>((resolve, reject) => {
    const add = (chunk: Buffer): void => {
      output += chunk.toString();
      if (/ is at .*, until/.test(output) && /(?:KUBECONFIG|etcd-servers)=.*\n/.test(output))
        resolve();
    };
    child.stdout.on("data", add);
    child.stderr.on("data", add);
    void closed.then(() => reject(new Error(`the server has exited:\n${output}`)));
  });
  return {
    url: / is at (\S+), until/.exec(output)?.[1] ?? "",
    kubeconfig: /KUBECONFIG=(.*)/.exec(output)?.[1] ?? "",
    output: () => output,
    isRunning: () => child.exitCode === null && child.signalCode === null,
    stop,
  };
}

/** The status of a GET, from a process under the prefix. */
export async function statusFor(prefix: Command, url: string): Promise<number> {
  const source = `const { get } = require(process.argv[1].split(":")[0]);
    get(process.argv[1], { rejectUnauthorized: false }, (response) => {
      process.stdout.write(String(response.statusCode));
      response.destroy();
    });`;
  return Number((await run([...prefix, process.execPath, "--eval", source, url])).output);
}
