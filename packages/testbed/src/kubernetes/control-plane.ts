/** Runs a kube-apiserver and its etcd, and optionally the controllers. There are no nodes. */

import { generateKeyPairSync } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { get } from "node:https";
import { join } from "node:path";
import { type EtcdCluster, startEtcd } from "../etcd/etcd-cluster.ts";
import { freePorts } from "../run/free-ports.ts";
import type { ServerProcess } from "../run/server-process.ts";
import { until } from "../run/until.ts";
import { openWorkspace, type Workspace } from "../run/workspace.ts";
import type { FoundServer } from "../servers/find-server.ts";
import { startControllers } from "./controllers.ts";

/** The programs to start. */
export interface ControlPlaneOptions {
  /** A kube-apiserver, as {@link findServer} found it. */
  readonly server: FoundServer;
  /** The etcd that stores its objects. */
  readonly etcd: FoundServer;
  /**
   * A kube-controller-manager. Without one, nothing collects garbage, finishes deleting a Namespace
   * or creates Pods.
   */
  readonly controllers?: FoundServer;
  /** Further flags of kube-apiserver. */
  readonly flags?: readonly string[];
  /** Further flags of kube-controller-manager. */
  readonly controllerFlags?: readonly string[];
}

/** A running control plane. Closing it leaves nothing behind. */
export interface ControlPlane extends AsyncDisposable {
  /** `https://127.0.0.1:20000` */
  readonly endpoint: string;
  /** The CA certificate that clients must trust, in PEM. */
  readonly ca: string;
  /** The token of a user who may do everything. */
  readonly token: string;
  /** The token of the user `guest`, who has only the rights that a test grants. */
  readonly guestToken: string;
  /** The path of a kubeconfig for the user who may do everything. */
  readonly kubeconfig: string;
  readonly etcd: EtcdCluster;
  /** Stops the kube-apiserver, by default with SIGKILL. The etcd keeps running. */
  kill(signal?: "SIGKILL" | "SIGTERM"): Promise<void>;
  /** Starts it again at the same address, and resolves when it is ready. */
  start(): Promise<void>;
  /** Idempotent. */
  close(): Promise<void>;
}

const token = "admin-token";
const guestToken = "guest-token";

/**
 * Resolves when the kube-apiserver is ready, after about five seconds. Controllers take a few
 * seconds more.
 *
 * @throws Error that includes the end of the server's log.
 */
export async function startControlPlane(options: ControlPlaneOptions): Promise<ControlPlane> {
  const etcd = await startEtcd({ server: options.etcd });
  try {
    const plane = await startControlPlaneOn(
      [`--etcd-servers=${etcd.endpoints.join(",")}`],
      options,
    );
    const close = async (): Promise<void> => {
      await plane.close();
      await etcd.close();
    };
    return { ...plane, etcd, close, [Symbol.asyncDispose]: close };
  } catch (error) {
    await etcd.close();
    throw error;
  }
}

/**
 * Like {@link startControlPlane}, on storage that the caller runs.
 *
 * @param storageFlags `--etcd-servers`, and any further flags of kube-apiserver.
 */
export async function startControlPlaneOn(
  storageFlags: readonly string[],
  options: Omit<ControlPlaneOptions, "etcd">,
): Promise<Omit<ControlPlane, "etcd">> {
  const workspace = await openWorkspace();
  let controllers: AsyncDisposable | undefined;
  const close = async (): Promise<void> => {
    const running = controllers;
    controllers = undefined;
    await running?.[Symbol.asyncDispose]();
    await workspace.close();
  };
  try {
    const { flags = [], controllerFlags = [] } = options;
    const plane = await startIn(workspace, options.server, [...storageFlags, ...flags], close);
    if (options.controllers !== undefined) {
      // The token controller runs only if it has this key.
      const key = `--service-account-private-key-file=${join(workspace.directory, "accounts.key")}`;
      const kubeconfig = kubeconfigOf(plane.endpoint, plane.ca);
      controllers = await startControllers(options.controllers, kubeconfig, [
        key,
        ...controllerFlags,
      ]);
    }
    return plane;
  } catch (error) {
    await close();
    throw error;
  }
}

async function startIn(
  workspace: Workspace,
  server: FoundServer,
  storageFlags: readonly string[],
  close: () => Promise<void>,
): Promise<Omit<ControlPlane, "etcd">> {
  const { directory } = workspace;
  const [port = 0] = await freePorts(1);
  const endpoint = `https://127.0.0.1:${port}`;
  const file = (name: string): string => join(directory, name);
  const key = generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey;
  await writeFile(file("accounts.key"), key.export({ type: "pkcs8", format: "pem" }));
  const users = [`${token},admin,admin,"system:masters"`, `${guestToken},guest,guest`];
  await writeFile(file("tokens.csv"), `${users.join("\n")}\n`);
  const flags = [
    ...storageFlags,
    "--bind-address=127.0.0.1",
    // Otherwise the server looks for a default route, and exits on a machine that is offline.
    "--advertise-address=127.0.0.1",
    `--secure-port=${port}`,
    `--cert-dir=${directory}`,
    `--token-auth-file=${file("tokens.csv")}`,
    "--authorization-mode=RBAC",
    "--service-account-issuer=https://kubernetes.default.svc",
    `--service-account-signing-key-file=${file("accounts.key")}`,
    `--service-account-key-file=${file("accounts.key")}`,
    // This plugin rejects Pods until a controller has created their service account.
    "--disable-admission-plugins=ServiceAccount",
    "--endpoint-reconciler-type=none",
    // Without this, an open watch delays SIGTERM by a minute.
    "--shutdown-watch-termination-grace-period=1s",
  ];
  let process: ServerProcess | undefined;
  const start = async (): Promise<void> => {
    if (process?.running === true) return;
    const running = await workspace.start("kube-apiserver", server.path, flags);
    process = running;
    const log = (): string => `kube-apiserver to be ready: ${workspace.endOfLog("kube-apiserver")}`;
    await until(
      log,
      async () => {
        if (!running.running) throw new Error(`the process exited while waiting for ${log()}`);
        return (await isReady(port)) || undefined;
      },
      120_000,
    );
  };
  await start();
  const ca = await readFile(file("apiserver.crt"), "utf8");
  const kubeconfig = file("kubeconfig");
  await writeFile(kubeconfig, kubeconfigOf(endpoint, ca));
  return {
    endpoint,
    ca,
    token,
    guestToken,
    kubeconfig,
    start,
    async kill(signal = "SIGKILL") {
      process?.signal(signal);
      await process?.ended;
    },
    close,
    [Symbol.asyncDispose]: close,
  };
}

/**
 * `/readyz` needs no credentials. The certificate is not verified, because the server may not have
 * written it yet.
 */
function isReady(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const options = { host: "127.0.0.1", port, path: "/readyz", rejectUnauthorized: false };
    const request = get({ ...options, agent: false, timeout: 2_000 }, (response) => {
      response.resume();
      resolve(response.statusCode === 200);
    });
    request.once("timeout", () => request.destroy());
    request.once("error", () => resolve(false));
  });
}

/** Written as JSON, which is valid YAML. */
function kubeconfigOf(server: string, ca: string): string {
  const authority = Buffer.from(ca).toString("base64");
  return JSON.stringify({
    apiVersion: "v1",
    kind: "Config",
    "current-context": "tests",
    clusters: [{ name: "tests", cluster: { server, "certificate-authority-data": authority } }],
    users: [{ name: "admin", user: { token } }],
    contexts: [{ name: "tests", context: { cluster: "tests", user: "admin" } }],
  });
}
