/** Finds the server that the options mean, and who we are there. */

import { existsSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, join } from "node:path";
import type { ConnectionOptions } from "node:tls";
import { BackendError } from "@engenho/sdk";
import type { KubeBackendOptions } from "../kube-options.ts";
import { type Access, tokenFile } from "./access.ts";
import { kubeconfigAccess } from "./kubeconfig.ts";

/** @throws BackendError `unavailable` where nothing says which server is meant. */
export async function findAccess(
  { endpoint, bearerToken, tls = {}, kubeconfig, context }: KubeBackendOptions,
  environment: NodeJS.ProcessEnv = process.env,
  accountDirectory = "/var/run/secrets/kubernetes.io/serviceaccount",
): Promise<Access> {
  if (endpoint !== undefined) {
    const authorization = bearerToken === undefined ? undefined : `Bearer ${bearerToken.trim()}`;
    return {
      server: new URL(endpoint),
      tls: async () => tls as ConnectionOptions,
      authorization: async () => authorization,
    };
  }
  const listed = (environment["KUBECONFIG"] ?? "").split(delimiter).filter((path) => path !== "");
  const usual = listed.length > 0 ? listed : [join(homedir(), ".kube", "config")];
  const paths = kubeconfig === undefined ? usual : [kubeconfig];
  const access =
    (await kubeconfigAccess(paths, context)) ??
    ((kubeconfig ?? context) === undefined ? ofPod(environment, accountDirectory) : undefined);
  if (access !== undefined) return access;
  const missing = `there is no kubeconfig at ${paths.join(", ")}`;
  const reason = (kubeconfig ?? context) === undefined ? `${missing}, and this is no Pod` : missing;
  throw new BackendError("unavailable", reason, { outcome: "none", retryable: false });
}

/** By what the kubelet gives a Pod. */
function ofPod(environment: NodeJS.ProcessEnv, accountDirectory: string): Access | undefined {
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port = "443" } = environment;
  const path = join(accountDirectory, "token");
  if (host === undefined || !existsSync(path)) return undefined;
  const token = tokenFile(path);
  return {
    server: new URL(`https://${host.includes(":") ? `[${host}]` : host}:${port}`),
    namespace: readFileSync(join(accountDirectory, "namespace"), "utf8").trim(),
    tls: async () => ({ ca: readFileSync(join(accountDirectory, "ca.crt")) }),
    authorization: async (isRefused) => `Bearer ${(await token(isRefused)).token}`,
  };
}
