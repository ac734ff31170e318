/** Finds the server and the credentials that the options select. */

import { existsSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, join } from "node:path";
import type { ConnectionOptions } from "node:tls";
import { BackendError } from "@engenho/sdk";
import type { KubeBackendOptions } from "../kube-options.ts";
import { type Access, readCredentialFile, tokenFile } from "./access.ts";
import { kubeconfigAccess } from "./kubeconfig.ts";

/** @throws BackendError `unavailable` if nothing says which server to use. */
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
  const paths = kubeconfig === undefined ? defaultPaths(environment) : [kubeconfig];
  const mayUsePod = kubeconfig === undefined && context === undefined;
  const access =
    (await kubeconfigAccess(paths, context)) ??
    (mayUsePod ? podAccess(environment, accountDirectory) : undefined);
  if (access !== undefined) return access;
  const remedy = kubeconfig === undefined ? "set KUBECONFIG to its path" : "check the path";
  const reason = `there is no kubeconfig at ${paths.join(", ")}; ${remedy}`;
  throw new BackendError("unavailable", reason, { outcome: "none", retryable: false });
}

function defaultPaths(environment: NodeJS.ProcessEnv): string[] {
  const listed = (environment["KUBECONFIG"] ?? "").split(delimiter).filter((path) => path !== "");
  return listed.length > 0 ? listed : [join(homedir(), ".kube", "config")];
}

/** Uses the variables and files that the kubelet gives a Pod. Undefined outside a Pod. */
function podAccess(environment: NodeJS.ProcessEnv, accountDirectory: string): Access | undefined {
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port = "443" } = environment;
  const path = join(accountDirectory, "token");
  if (host === undefined || !existsSync(path)) return undefined;
  const token = tokenFile(path);
  return {
    server: new URL(`https://${host.includes(":") ? `[${host}]` : host}:${port}`),
    namespace: readFileSync(join(accountDirectory, "namespace"), "utf8").trim(),
    tls: async () => ({ ca: await readCredentialFile(join(accountDirectory, "ca.crt"), "CA") }),
    authorization: async (wasRefused) => `Bearer ${(await token(wasRefused)).token}`,
  };
}
