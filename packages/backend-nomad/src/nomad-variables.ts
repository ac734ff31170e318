/**
 * Reads the environment variables of the `nomad` command, and warns of those that have no effect
 * here.
 */

import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { invalidAddress } from "@engenho/sdk";
import {
  booleanOfVariable,
  readFileOfVariable,
  TlsFiles,
  warnOfIgnoredProxy,
  warnOfIgnoredVariable,
  withoutUndefined,
} from "@engenho/sdk/internal";
import type { Tls } from "./api/tls-options.ts";
import type { JobVariables } from "./jobs/job-variables.ts";

export type Environment = Readonly<Record<string, string | undefined>>;

const tlsVariable = /^NOMAD_(?:CACERT|CAPATH|CLIENT_CERT|CLIENT_KEY|TLS_SERVER_NAME|SKIP_VERIFY)$/;

export function tlsOf(environment: Environment): Tls {
  const cert = readFileOfVariable(environment, "NOMAD_CLIENT_CERT");
  const key = readFileOfVariable(environment, "NOMAD_CLIENT_KEY");
  if ((cert === undefined) !== (key === undefined)) {
    throw invalidAddress(
      "only one of NOMAD_CLIENT_CERT and NOMAD_CLIENT_KEY is set: set both or neither",
    );
  }
  const ca =
    readFileOfVariable(environment, "NOMAD_CACERT") ?? readCaPath(environment["NOMAD_CAPATH"]);
  const paths = {
    ca: environment["NOMAD_CACERT"],
    cert: environment["NOMAD_CLIENT_CERT"],
    key: environment["NOMAD_CLIENT_KEY"],
  };
  return withoutUndefined({
    ca,
    cert,
    key,
    files: new TlsFiles(paths, { ca, cert, key }),
    serverName: environment["NOMAD_TLS_SERVER_NAME"] || undefined,
    skipVerify: booleanOfVariable(environment, "NOMAD_SKIP_VERIFY"),
  });
}

/** The contents of all files below a directory. As for `nomad`, the path may also be one file. */
function readCaPath(path: string | undefined): string | undefined {
  if (!path) return undefined;
  let text: string;
  try {
    const names = statSync(path).isDirectory()
      ? readdirSync(path, { recursive: true, encoding: "utf8" })
      : [""];
    const files = names.map((name) => join(path, name)).filter((file) => statSync(file).isFile());
    text = files.map((file) => readFileSync(file, "utf8")).join("\n");
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw invalidAddress(`cannot read NOMAD_CAPATH (${code}): set it to a directory of PEM files`);
  }
  if (text.includes("-----BEGIN CERTIFICATE-----")) return text;
  throw invalidAddress(
    "there is no certificate in NOMAD_CAPATH: set it to a directory of PEM files",
  );
}

/** Adds the `user:password` of `NOMAD_HTTP_AUTH`, for a proxy. A user in the URL has precedence. */
export function withHttpAuth(address: string, { NOMAD_HTTP_AUTH: auth }: Environment): string {
  const url = new URL(address);
  if (!auth || url.username !== "") return address;
  const [username = "", ...password] = auth.split(":");
  url.username = encodeURIComponent(username);
  url.password = encodeURIComponent(password.join(":"));
  return url.href;
}

/**
 * The URL for `nomad://host`. It has TLS if `NOMAD_ADDR` names that server with `https`. The TLS
 * variables alone do not say that, because they may be set for another cluster.
 */
export function urlOfHost(host: string, { NOMAD_ADDR: named = "" }: Environment): string {
  const secure = URL.parse(`https://${host}`);
  const isSecure = secure !== null && secure.origin === URL.parse(named)?.origin;
  return `${isSecure ? "https" : "http"}://${host}`;
}

/** Whether the user has TLS settings for some server, which may be this one under another name. */
export function hasTlsSettings(environment: Environment): boolean {
  if (/^https:/i.test(environment["NOMAD_ADDR"] ?? "")) return true;
  return Object.entries(environment).some(([name, value]) => value && tlsVariable.test(name));
}

/** As for `nomad`, an empty value counts. */
export function jobVariablesOf(environment: Environment): JobVariables {
  const prefix = "NOMAD_VAR_";
  const variables = new Map<string, string>();
  for (const [name, value] of Object.entries(environment)) {
    if (name.startsWith(prefix) && value !== undefined)
      variables.set(name.slice(prefix.length), value);
  }
  return variables;
}

export function warnOfIgnoredVariables(environment: Environment, server: URL): void {
  for (const [variable, value] of Object.entries(environment)) {
    if (!value || server.protocol !== "http:" || !tlsVariable.test(variable)) continue;
    const advice = `${server.host} is reached without TLS, unless NOMAD_ADDR names it with https://`;
    warnOfIgnoredVariable(variable, advice);
  }
  if (server.protocol !== "unix:") warnOfIgnoredProxy(environment, server);
}
