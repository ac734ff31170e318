/** Finds the certificate and token with which to reach a running `engenho serve`. */

import { createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import { delimiter } from "node:path";
import { BackendError, readYaml, writeJson } from "@engenho/sdk";
import { readText } from "../files/read-input.ts";

export interface Credentials {
  /** The certificate to trust, in PEM. Default: the authorities of Node and the system. */
  readonly ca?: string | undefined;
  readonly token?: string | undefined;
  /** The client's certificate, which an etcd face requires. */
  readonly identity?: KeyPair | undefined;
}

/** A certificate and its private key, in PEM. */
interface KeyPair {
  readonly cert: string;
  readonly key: string;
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

const parameters = new Set(["ca", "token-file", "cert", "key"]);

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
  if ([...url.searchParams.keys()].some((name) => !parameters.has(name)))
    throw invalid(
      `unknown parameter in the server URL: use ca or token-file, or for an etcd face cert and key`,
    );
  const caFile = url.searchParams.get("ca");
  const tokenFile = url.searchParams.get("token-file");
  const certFile = url.searchParams.get("cert");
  const keyFile = url.searchParams.get("key");
  if (url.protocol === "http:") {
    if (url.searchParams.size === 0) return {};
    throw invalid("cert, key, ca and token-file require an https:// URL");
  }
  if (!certFile !== !keyFile) throw invalid("cert and key must be given together");
  const saved = await fromKubeconfigs(url.origin, environment["KUBECONFIG"] ?? "");
  return {
    ca: caFile === null ? saved.ca : await readCertificate("ca", caFile),
    token: tokenFile === null ? saved.token : await readToken(tokenFile),
    identity: certFile && keyFile ? await readKeyPair("", certFile, keyFile) : undefined,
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

/**
 * OpenSSL's own errors name neither the setting nor the file.
 *
 * @param prefix What precedes `cert` and `key` in the names of the two settings.
 */
export async function readKeyPair(
  prefix: string,
  certFile: string,
  keyFile: string,
): Promise<KeyPair> {
  const cert = await readCertificate(`${prefix}cert`, certFile);
  const key = await readText(keyFile);
  if (new X509Certificate(cert).checkPrivateKey(parseKey(`${prefix}key`, keyFile, key)))
    return { cert, key };
  const reason = `${prefix}key: ${keyFile} is not the key of the certificate in ${certFile}`;
  throw new BackendError("invalid_manifest", reason);
}

function parseKey(setting: string, file: string, text: string): KeyObject {
  try {
    // An explicit passphrase stops OpenSSL from prompting for one.
    return createPrivateKey({ key: text, passphrase: "" });
  } catch (cause) {
    const problem = text.includes("ENCRYPTED")
      ? "is encrypted: remove its passphrase"
      : "is not a private key in PEM format";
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
