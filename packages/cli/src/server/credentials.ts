/** Finds the certificate and token with which to reach a running `engenho serve`. */

import { X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import { delimiter } from "node:path";
import { BackendError, readYaml, writeJson } from "@engenho/sdk";
import { readText } from "../files/read-input.ts";

export interface Credentials {
  /** The certificate to trust, in PEM. Default: the authorities of Node and the system. */
  readonly ca?: string | undefined;
  readonly token?: string | undefined;
}

interface Kubeconfig {
  readonly clusters?: readonly {
    readonly name?: string;
    readonly cluster?: { readonly server?: string; readonly "certificate-authority-data"?: string };
  }[];
  readonly users?: readonly { readonly name?: string; readonly user?: Credentials }[];
  readonly contexts?: readonly {
    readonly context?: { readonly cluster?: string; readonly user?: string };
  }[];
}

const parameters = ["ca", "token-file"];

/** The cluster name in the kubeconfig that `engenho serve` writes. */
const clusterName = "engenho";

/**
 * Reads the files that the URL's parameters name. What they leave out comes from the kubeconfig of
 * `engenho serve`, if KUBECONFIG names one for the same server.
 */
export async function credentialsFor(
  url: URL,
  environment: NodeJS.ProcessEnv,
): Promise<Credentials> {
  if (url.username !== "" || url.password !== "")
    throw invalid("a server URL cannot contain a user or password: use ?token-file=FILE");
  if ([...url.searchParams.keys()].some((name) => !parameters.includes(name)))
    throw invalid(`unknown parameter in the server URL: use ${parameters.join(" or ")}`);
  const caFile = url.searchParams.get("ca");
  const tokenFile = url.searchParams.get("token-file");
  if (url.protocol === "http:") {
    if (caFile === null && tokenFile === null) return {};
    throw invalid("ca and token-file require an https:// URL");
  }
  const saved = await fromKubeconfigs(url.origin, environment["KUBECONFIG"] ?? "");
  return {
    ca: caFile === null ? saved.ca : await readCertificate("ca", caFile),
    token: tokenFile === null ? saved.token : await readToken(tokenFile),
  };
}

/**
 * Reads a PEM file that must contain a certificate.
 *
 * @param setting The flag or parameter that named the file, for error messages.
 */
export async function readCertificate(setting: string, file: string): Promise<string> {
  const text = await readText(file);
  try {
    void new X509Certificate(text);
    return text;
  } catch (cause) {
    const problem = text.includes("PRIVATE KEY-----")
      ? "contains a private key, not a certificate"
      : "is not a certificate in PEM format";
    throw new BackendError("invalid_manifest", `${setting}: ${file} ${problem}`, { cause });
  }
}

/** @throws BackendError unless the file contains one token that an HTTP header can carry. */
export async function readToken(file: string): Promise<string> {
  const token = (await readText(file)).trim();
  if (/^[\x20-\x7e]+$/.test(token)) return token;
  const problem = token === "" ? "is empty" : "must contain one line of printable ASCII characters";
  throw new BackendError("invalid_manifest", `token-file: ${file} ${problem}`);
}

/**
 * A token is used only for the exact server that its kubeconfig names, and those of real clusters
 * are never used.
 */
async function fromKubeconfigs(origin: string, paths: string): Promise<Credentials> {
  for (const path of paths.split(delimiter).filter((one) => one !== "")) {
    try {
      const json = Buffer.from(writeJson(readYaml(await readFile(path)))).toString();
      const { clusters = [], users = [], contexts = [] } = JSON.parse(json) as Kubeconfig;
      const cluster = clusters.find(({ name }) => name === clusterName)?.cluster;
      if (new URL(cluster?.server ?? "").origin !== origin) continue;
      const context = contexts.find((one) => one.context?.cluster === clusterName)?.context;
      const ca = cluster?.["certificate-authority-data"];
      return {
        ca: ca === undefined ? undefined : Buffer.from(ca, "base64").toString(),
        token: users.find(({ name }) => name === context?.user)?.user?.token,
      };
    } catch {
      // KUBECONFIG belongs to kubectl. A missing or unrelated file is not an error for this
      // command.
    }
  }
  return {};
}

function invalid(reason: string): BackendError {
  return new BackendError("invalid_reference", reason, { verb: "open", field: "address" });
}
