/** Starts kube-apiserver and kube-controller-manager on loopback, with new credentials. */

import { generateKeyPairSync, randomBytes } from "node:crypto";
import { once } from "node:events";
import { closeSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { get } from "node:https";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Program } from "./program.ts";

interface Options {
  /** For credentials and logs. Only this user may read it. */
  readonly directory: string;
  readonly storageFlags: readonly string[];
  /** Ends the start. It is aborted if one of the programs exits. */
  readonly stop: AbortController;
}

const startTimeoutMs = 180_000;

/** Resolves when Pods can be created. The kubeconfig is that of a user who may do everything. */
export async function startControlPlane({
  directory,
  storageFlags,
  stop,
}: Options): Promise<AsyncDisposable & { readonly kubeconfig: string }> {
  const file = (name: string): string => join(directory, name);
  const port = await freePort();
  const server = `https://127.0.0.1:${port}`;
  const token = randomBytes(24).toString("hex");
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  writeFileSync(file("accounts.key"), privateKey.export({ type: "pkcs8", format: "pem" }));
  writeFileSync(file("tokens.csv"), `${token},admin,admin,"system:masters"\n`);
  writeFileSync(file("kubeconfig"), kubeconfigOf(server, file("apiserver.crt"), token));

  const programs: Program[] = [];
  const close = async (): Promise<void> => {
    for (const program of programs.toReversed()) await program[Symbol.asyncDispose]();
  };
  const start = (name: string, flags: readonly string[]): void => {
    const log = openSync(file(`${name}.log`), "a");
    const program = new Program(name, flags, { stdio: ["ignore", log, log] });
    closeSync(log);
    programs.push(program);
    program.exited.then(
      () => stop.abort(new Error(`${name} has exited: ${lastLine(file(`${name}.log`))}`)),
      (error: unknown) => stop.abort(error),
    );
  };
  const waitFor = async (path: string): Promise<void> => {
    const deadline = Date.now() + startTimeoutMs;
    while (!(await isOk(`${server}${path}`, file("apiserver.crt"), token))) {
      stop.signal.throwIfAborted();
      if (Date.now() > deadline)
        throw new Error(`${path} does not answer: ${lastLine(file("kube-apiserver.log"))}`);
      await sleep(200);
    }
  };

  try {
    start("kube-apiserver", [
      ...storageFlags,
      "--bind-address=127.0.0.1",
      "--advertise-address=127.0.0.1",
      `--secure-port=${port}`,
      `--cert-dir=${directory}`,
      `--token-auth-file=${file("tokens.csv")}`,
      "--authorization-mode=RBAC",
      "--allow-privileged",
      "--service-account-issuer=https://kubernetes.default.svc",
      `--service-account-signing-key-file=${file("accounts.key")}`,
      `--service-account-key-file=${file("accounts.key")}`,
      // A loopback address cannot be the endpoint of the Service `kubernetes`.
      "--endpoint-reconciler-type=none",
      // Without this, an open watch delays the shutdown by a minute.
      "--shutdown-watch-termination-grace-period=1s",
    ]);
    await waitFor("/readyz");
    start("kube-controller-manager", [
      `--kubeconfig=${file("kubeconfig")}`,
      "--secure-port=0",
      "--leader-elect=false",
      `--service-account-private-key-file=${file("accounts.key")}`,
      `--root-ca-file=${file("apiserver.crt")}`,
      // By default it creates this directory below /usr.
      `--flex-volume-plugin-dir=${file("plugins")}`,
    ]);
    await waitFor("/api/v1/namespaces/default/serviceaccounts/default");
  } catch (error) {
    await close();
    throw error;
  }
  return { kubeconfig: file("kubeconfig"), [Symbol.asyncDispose]: close };
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

/** JSON is valid YAML. */
function kubeconfigOf(server: string, caFile: string, token: string): string {
  return JSON.stringify({
    apiVersion: "v1",
    kind: "Config",
    "current-context": "local",
    clusters: [{ name: "local", cluster: { server, "certificate-authority": caFile } }],
    users: [{ name: "admin", user: { token } }],
    contexts: [{ name: "local", context: { cluster: "local", user: "admin" } }],
  });
}

/** False also while kube-apiserver has not written its certificate. */
function isOk(url: string, caFile: string, token: string): Promise<boolean> {
  return new Promise<boolean>((resolve, reject) => {
    const headers = { authorization: `Bearer ${token}` };
    const signal = AbortSignal.timeout(5_000);
    const options = { ca: readFileSync(caFile), headers, signal, agent: false };
    const request = get(url, options, (response) => resolve(response.resume().statusCode === 200));
    request.on("error", reject);
  }).catch(() => false);
}

function lastLine(path: string): string {
  return readFileSync(path, "utf8").trim().split("\n").at(-1) ?? "";
}
