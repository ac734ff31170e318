/**
 * A real kube-apiserver with its real controllers. Plain kubectl plays the cluster's other users.
 */

import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import {
  etcd,
  kubeApiserver,
  kubeControllerManager,
  kubectl,
  serverForTests,
  startControlPlane,
} from "@engenho/testbed";
import { afterAll, expect, vi } from "vitest";
import { fileWith, type Result, start, temporaryDirectory } from "../support.ts";
import { configMap } from "./manifests.ts";

const servers = {
  etcd: await serverForTests(etcd),
  server: await serverForTests(kubeApiserver),
  controllers: await serverForTests(kubeControllerManager),
};
const client = await serverForTests(kubectl);

/** Controllers act within seconds on an idle machine. */
export const eventually = { timeout: 120_000, interval: 500 };

/** Runs kubectl with a kubeconfig, and returns its output. Arguments are separated by spaces. */
function kubectlOn(kubeconfig: string, line: string, input = ""): Promise<string> {
  const args = [
    "--kubeconfig",
    kubeconfig,
    "--cache-dir",
    `${kubeconfig}-cache`,
    ...line.split(" "),
  ];
  return new Promise((resolve, reject) => {
    const child = execFile(client?.path ?? "", args, { maxBuffer: 2 ** 26 }, (error, output) => {
      if (error === null) resolve(output);
      else reject(error);
    });
    // kubectl may exit without reading its input.
    child.stdin?.on("error", () => {}).end(input);
  });
}

export type Cluster = NonNullable<Awaited<ReturnType<typeof startCluster>>>;

/** Starts a cluster for the tests of one file. Returns undefined if a program is missing. */
export async function startCluster() {
  if (!(servers.etcd && servers.server && servers.controllers && client)) return undefined;
  const plane = await startControlPlane({
    etcd: servers.etcd,
    server: servers.server,
    controllers: servers.controllers,
  });
  afterAll(() => plane.close());

  const others = (line: string, input?: string) => kubectlOn(plane.kubeconfig, line, input);
  const objectOf = async (what: string) =>
    JSON.parse(await others(`get ${what} -o json --show-managed-fields`));
  const isAlive = async (what: string): Promise<boolean> => {
    const json = await others(`get ${what} -o json --ignore-not-found`);
    return json !== "" && JSON.parse(json).metadata.deletionTimestamp === undefined;
  };

  /**
   * The cluster's kubeconfig with the contexts `dev` and `tenant` for the user `guest`, and `ops`
   * for the administrator in `ops`.
   */
  const environment = { KUBECONFIG: `${plane.kubeconfig}-contexts` };
  const address = (store: string, context = ""): string =>
    `kube:${context}?store=${store}&timeout=60s`;
  const attempt = (...args: readonly string[]): Promise<Result> => start(args, environment).ended;
  const engenho = async (...args: readonly string[]): Promise<string> => {
    const { status, stdout, stderr } = await attempt(...args);
    expect(status, stderr).toBe(0);
    return `${stdout}\n${stderr}`;
  };
  const apply = async (store: string, text: string, ...flags: readonly string[]): Promise<string> =>
    engenho("apply", "-f", await fileWith("manifests.yaml", text), "--store", store, ...flags);
  const directoryWith = async (text: string): Promise<string> => {
    const directory = join(await temporaryDirectory(), "data");
    await apply(directory, text);
    return directory;
  };

  /** Serves a store, and returns a kubectl for it. */
  async function serve(store: string) {
    // A cluster file names its own port.
    const port = store.endsWith(".yaml") ? [] : ["--port", "0"];
    const server = start(["serve", store, ...port], environment);
    const kubeconfig = join(await temporaryDirectory(), "kubeconfig");
    await writeFile(kubeconfig, await readFile(await server.shows(/export KUBECONFIG=(\S+)/)));
    return {
      face: (line: string, input?: string) => kubectlOn(kubeconfig, line, input),
      stop: server.stop,
    };
  }

  /**
   * Resolves once the garbage collector has deleted an object that was orphaned after everything
   * written so far.
   */
  async function collectGarbage(): Promise<void> {
    const owner =
      "{ apiVersion: v1, kind: Secret, name: none, uid: 00000000-0000-4000-8000-000000000000 }";
    await others("create -f -", configMap(`name: orphan, ownerReferences: [${owner}]`));
    await expect.poll(() => isAlive("configmap orphan"), eventually).toBe(false);
  }

  const config = JSON.parse(await readFile(plane.kubeconfig, "utf8"));
  config.users.push({ name: "guest", user: { token: plane.guestToken } });
  config.contexts.push(
    { name: "dev", context: { cluster: "tests", user: "guest", namespace: "team" } },
    { name: "tenant", context: { cluster: "tests", user: "guest", namespace: "tenant" } },
    { name: "ops", context: { cluster: "tests", user: "admin", namespace: "ops" } },
  );
  await writeFile(environment.KUBECONFIG, JSON.stringify(config));
  await vi.waitUntil(() => isAlive("serviceaccount default"), eventually);

  return {
    etcdAddress: `${plane.etcd.endpoints[0]?.replace("http", "etcd")}/rest?timeout=60s`,
    environment,
    others,
    objectOf,
    isAlive,
    address,
    attempt,
    engenho,
    apply,
    directoryWith,
    serve,
    collectGarbage,
  };
}
