/** Runs a kubeconfig's login plugin, such as `aws eks get-token` or `gke-gcloud-auth-plugin`. */

import { spawn } from "node:child_process";
import { resolve } from "node:path";
import { isatty } from "node:tty";
import { BackendError } from "@engenho/sdk";
import type { Credential } from "./access.ts";

/** `users[].user.exec` of a kubeconfig. */
export interface ExecConfig {
  readonly apiVersion?: string;
  readonly command: string;
  readonly args?: readonly string[] | null;
  readonly env?: readonly { readonly name: string; readonly value: string }[] | null;
  readonly installHint?: string;
  readonly interactiveMode?: string;
  readonly provideClusterInfo?: boolean;
}

/** A person may have to log in with a device code, which is typically valid for this long. */
const timeoutMs = 15 * 60_000;

/** How much of the plugin's standard error is remembered for the error message. */
const keptErrorLength = 4_096;

/**
 * Runs the plugin and returns its credential. As with kubectl, the plugin's standard error is
 * shown, and it can prompt if standard input is a terminal.
 *
 * @param directory The kubeconfig's directory. A command with a slash is relative to it.
 * @param cluster What the plugin receives if it has `provideClusterInfo`.
 */
export async function runPlugin(
  config: ExecConfig,
  directory: string,
  cluster: Readonly<Record<string, unknown>>,
): Promise<Credential> {
  const { apiVersion = "client.authentication.k8s.io/v1", command, interactiveMode } = config;
  const interactive = interactiveMode !== "Never" && isatty(0);
  if (interactiveMode === "Always" && !interactive)
    throw loginError(`the login plugin ${command} must prompt; run this in a terminal`);
  const spec = { interactive, ...(config.provideClusterInfo === true && { cluster }) };
  const env = {
    ...process.env,
    ...Object.fromEntries((config.env ?? []).map(({ name, value }) => [name, value])),
    KUBERNETES_EXEC_INFO: JSON.stringify({ apiVersion, kind: "ExecCredential", spec }),
  };
  const file = command.includes("/") ? resolve(directory, command) : command;
  const credential = credentialIn(await outputOf(file, config, env, interactive));
  if (credential !== undefined) return credential;
  throw loginError(
    `the login plugin ${command} printed no ExecCredential with a token or certificate`,
  );
}

function outputOf(
  file: string,
  { command, args, installHint }: ExecConfig,
  env: NodeJS.ProcessEnv,
  interactive: boolean,
): Promise<string> {
  const { promise, resolve: succeed, reject } = Promise.withResolvers<string>();
  const fail = (detail: string): void =>
    reject(loginError(`the login plugin ${command} failed: ${detail}`));
  const child = spawn(file, args ?? [], {
    env,
    stdio: interactive ? ["inherit", "pipe", "inherit"] : ["ignore", "pipe", "pipe"],
  });
  const timer = setTimeout(() => child.kill(), timeoutMs).unref();
  let output = "";
  let errors = "";
  child.stdout?.setEncoding("utf8").on("data", (chunk: string) => {
    output += chunk;
  });
  child.stderr?.setEncoding("utf8").on("data", (chunk: string) => {
    process.stderr.write(chunk);
    errors = (errors + chunk).slice(-keptErrorLength);
  });
  child.on("error", ({ code, message }: NodeJS.ErrnoException) => {
    fail(code === "ENOENT" ? (installHint ?? "it is not installed") : message);
  });
  child.on("close", (status, signal) => {
    if (status === 0) return succeed(output);
    const lastLine = errors.trim().split("\n").at(-1)?.slice(0, 200);
    fail(lastLine || `it exited with ${signal ?? `status ${status}`}`);
  });
  return promise.finally(() => clearTimeout(timer));
}

function credentialIn(output: string): Credential | undefined {
  try {
    const { status } = JSON.parse(output) as { readonly status: Credential };
    return (status.token ?? status.clientCertificateData) === undefined ? undefined : status;
  } catch {
    // The parser's message would quote the output, which may contain a token.
    return undefined;
  }
}

function loginError(reason: string): BackendError {
  return new BackendError("permission_denied", reason, { outcome: "none", retryable: true });
}
