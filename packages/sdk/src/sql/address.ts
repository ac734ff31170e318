/** Addresses of the form `scheme://user@host:port/database?store=NAME`. */

import { resolve } from "node:path";
import { type AddressContext, invalidAddress, parameter, parseAddress } from "../plugin/index.ts";
import type { SqlSystem } from "./sql-system.ts";

/** The paths of PEM files. */
type TlsFiles = Partial<Record<"ca" | "cert" | "key", string>>;

/** What an address and the environment say. */
export interface Settings {
  readonly host: string;
  readonly port: number;
  readonly socketPath: string | undefined;
  readonly user: string;
  readonly password: string;
  readonly database: string;
  readonly tls: TlsFiles | undefined;
  /** The name in the server's certificate, if it is not the host. */
  readonly tlsServerName: string | undefined;
  /** The author's own. */
  readonly parameters: object;
  readonly store: string;
  readonly timeoutMs: number;
  readonly pollMs: number;
}

const maxStoreLength = 253;

const types = {
  store: parameter.text,
  socket: parameter.text,
  tls: parameter.boolean,
  ca: parameter.text,
  cert: parameter.text,
  key: parameter.text,
  timeout: parameter.duration,
  poll: parameter.duration,
};

/** An author's parameter of the same name takes precedence, because it may be older. */
const laterTypes = { tlsServerName: parameter.text };

/** The names that an author's parameters cannot have. */
export const builtInParameters: readonly string[] = Object.keys(types);

/** @throws BackendError `invalid_reference`. */
export function readAddress(system: SqlSystem, address: string, context: AddressContext): Settings {
  const { target, parameters } = parseAddress(address, {
    ...types,
    ...laterTypes,
    ...system.parameters,
  });
  const { store = "default", socket, tls, ca, cert, key, timeout, poll, ...rest } = parameters;
  const { tlsServerName: name, ...others } = rest;
  const isAuthors = "tlsServerName" in (system.parameters ?? {});
  const tlsServerName = isAuthors ? undefined : name;
  const url = URL.parse(`sql:${target}`);
  if (!url?.username || !/^\/[^/]+$/.test(url.pathname) || /[#\t\r\n]/.test(target))
    throw invalidAddress(`write the address as ${system.scheme}://user@host/database`);
  if (url.hostname.includes(","))
    throw invalidAddress("the address has several hosts: name one that leads to the primary");
  if (store.length > maxStoreLength || !store.isWellFormed())
    throw invalidAddress(`the store's name must be text of at most ${maxStoreLength} characters`);
  if (tls !== true && (ca ?? cert ?? key ?? tlsServerName) !== undefined)
    throw invalidAddress(
      "the parameters ca, cert, key and tlsServerName are for TLS: add tls=true",
    );
  if ((cert === undefined) !== (key === undefined))
    throw invalidAddress("a client certificate needs two parameters: give both cert and key");
  if (tls === true && system.supportsTls !== true)
    throw invalidAddress(`the plugin for ${system.scheme}: has no TLS: use a plugin that has`);
  const files: TlsFiles = {
    ...(ca !== undefined && { ca: resolve(context.base, ca) }),
    ...(cert !== undefined && { cert: resolve(context.base, cert) }),
    ...(key !== undefined && { key: resolve(context.base, key) }),
  };
  return {
    host: decode(url.hostname.replace(/^\[(.*)\]$/, "$1")).toLowerCase(),
    port: Number(url.port || system.port),
    socketPath: socket === undefined ? undefined : resolve(context.base, socket),
    user: decode(url.username),
    password: decode(url.password) || (context.environment[system.passwordVariable] ?? ""),
    database: decode(url.pathname.slice(1)),
    tls: tls === true ? files : undefined,
    tlsServerName,
    parameters: isAuthors ? rest : others,
    store,
    timeoutMs: timeout ?? 8_000,
    pollMs: poll ?? 500,
  };
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw invalidAddress("the address has an invalid escape: write % as %25");
  }
}
