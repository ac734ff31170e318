/** Finds the server and the credentials that the options select. */

import { existsSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, join } from "node:path";
import type { ConnectionOptions } from "node:tls";
import { BackendError, type TcpEndpoint } from "@engenho/sdk";
import { warnOfIgnoredProxy, warnOfIgnoredVariable } from "@engenho/sdk/internal";
import type { KubeBackendOptions } from "../kube-options.ts";
import { type Access, endpointOf, readCredentialFile, tokenFile } from "./access.ts";
import { kubeconfigAccess, readContext } from "./kubeconfig.ts";

/** Variables that change what kubectl does, with the advice for each. */
const ignoredVariables: Readonly<Record<string, string>> = {
  DISABLE_HTTP2: "the Kubernetes backend always uses HTTP/2",
  HTTP2_PING_TIMEOUT_SECONDS: "the Kubernetes backend has no such setting",
  HTTP2_READ_IDLE_TIMEOUT_SECONDS: "the Kubernetes backend has no such setting",
  KUBERC: "its defaults and its policy for login plugins apply only to kubectl",
  KUBERNETES_MASTER: "name the server in a kubeconfig",
};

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
  for (const [variable, advice] of Object.entries(ignoredVariables)) {
    const value = environment[variable];
    if (value && value !== "off") warnOfIgnoredVariable(variable, advice);
  }
  const paths = kubeconfig === undefined ? defaultPaths(environment) : [kubeconfig];
  const mayUsePod = kubeconfig === undefined && context === undefined;
  const access =
    (await kubeconfigAccess(paths, context)) ??
    (mayUsePod ? podAccess(environment, accountDirectory) : undefined);
  if (access !== undefined) {
    warnOfIgnoredProxy(environment, access.server);
    return access;
  }
  throw noKubeconfig(paths, kubeconfig === undefined ? undefined : "check the path");
}

/** Where the server of a kubeconfig's context accepts connections. */
export function findEndpoint(
  context: string | undefined,
  environment: NodeJS.ProcessEnv,
): TcpEndpoint {
  const paths = defaultPaths(environment);
  const found = readContext(paths, context);
  if (found === undefined) throw noKubeconfig(paths);
  return endpointOf(found.server);
}

function noKubeconfig(
  paths: readonly string[],
  remedy: string = "set KUBECONFIG to its path",
): BackendError {
  const place =
    paths.length > 0 ? ` at ${paths.join(", ")}` : ", and the user has no home directory";
  const reason = `there is no kubeconfig${place}; ${remedy}`;
  return new BackendError("unavailable", reason, { outcome: "none", retryable: false });
}

function defaultPaths(environment: NodeJS.ProcessEnv): string[] {
  const listed = (environment["KUBECONFIG"] ?? "").split(delimiter).filter((path) => path !== "");
  if (listed.length > 0) return listed;
  const home = homeDirectory();
  return home === "" ? [] : [join(home, ".kube", "config")];
}

/**
 * Empty if `HOME` is not set and the user is not in the system's database, as in many containers.
 */
function homeDirectory(): string {
  try {
    return homedir();
  } catch {
    return "";
  }
}

/** Uses the variables and files that the kubelet gives a Pod. Undefined outside a Pod. */
function podAccess(environment: NodeJS.ProcessEnv, accountDirectory: string): Access | undefined {
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port = "443" } = environment;
  const path = join(accountDirectory, "token");
  if (host === undefined || !existsSync(path)) return undefined;
  const token = tokenFile(path);
  return {
    server: new URL(`https://${host.includes(":") ? `[${host}]` : host}:${port}`),
    namespace: environment["POD_NAMESPACE"] || accountNamespace(accountDirectory),
    tls: async () => ({ ca: await readCredentialFile(join(accountDirectory, "ca.crt"), "CA") }),
    authorization: async (wasRefused) => `Bearer ${(await token(wasRefused)).token}`,
  };
}

/** Undefined if a projected volume has only the token and the certificate. */
function accountNamespace(accountDirectory: string): string | undefined {
  const path = join(accountDirectory, "namespace");
  return existsSync(path) ? readFileSync(path, "utf8").trim() : undefined;
}
