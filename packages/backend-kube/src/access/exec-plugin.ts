/** Credentials by a program that a kubeconfig names: `aws eks get-token`, `gke-gcloud-auth-plugin`. */

import { execFile } from "node:child_process";
import { resolve } from "node:path";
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

/** A person may have to log in somewhere first. */
const timeoutMs = 60_000;

/**
 * Runs the program and gives its credential.
 *
 * @param directory Of the kubeconfig: a command with a slash is relative to it.
 * @param cluster What the program is told of the cluster, where it asks for that.
 */
export async function runPlugin(
  { apiVersion = "client.authentication.k8s.io/v1", command, args, env, ...rest }: ExecConfig,
  directory: string,
  cluster: Readonly<Record<string, unknown>>,
): Promise<Credential> {
  if (rest.interactiveMode === "Always")
    throw refused(`the kubeconfig's ${command} wants a terminal, which a program does not have`);
  const spec = { interactive: false, ...(rest.provideClusterInfo === true && { cluster }) };
  const environment = {
    ...process.env,
    ...Object.fromEntries((env ?? []).map(({ name, value }) => [name, value])),
    KUBERNETES_EXEC_INFO: JSON.stringify({ apiVersion, kind: "ExecCredential", spec }),
  };
  const file = command.includes("/") ? resolve(directory, command) : command;
  const output = await new Promise<string>((done, fail) => {
    const options = { env: environment, timeout: timeoutMs };
    const child = execFile(file, args ?? [], options, (error, stdout, stderr) => {
      if (error === null) return done(stdout);
      const isMissing = error.code === "ENOENT";
      const hint = isMissing ? (rest.installHint ?? "it is not installed") : lastLine(stderr);
      fail(refused(`the kubeconfig's ${command} gave no credential: ${hint}`));
    });
    child.stdin?.end();
  });
  try {
    const { status } = JSON.parse(output) as { readonly status: Credential };
    if (status.token !== undefined || status.clientCertificateData !== undefined) return status;
  } catch {} // Its output may hold a token: no message repeats it.
  throw refused(`the kubeconfig's ${command} gave no ExecCredential with a token or certificate`);
}

function lastLine(text: string): string {
  const line = text.trim().split("\n").at(-1) ?? "";
  return line === "" ? "it has failed without a word" : line.slice(0, 200);
}

function refused(reason: string): BackendError {
  return new BackendError("permission_denied", reason, { outcome: "none", retryable: true });
}
