/** Reads a connection URL and the `PG*` variables as psql does. */

import { existsSync } from "node:fs";
import { homedir, userInfo } from "node:os";
import { join, resolve } from "node:path";
import {
  type AddressContext,
  invalidAddress,
  parameter,
  parseAddress,
  type TcpEndpoint,
} from "@engenho/sdk";

/** From the weakest to the strongest. */
const sslmodes = ["disable", "allow", "prefer", "require", "verify-ca", "verify-full"] as const;

/** The supported settings of libpq, with the variable that supplies each one's default. */
const libpqSettings = {
  host: { ...parameter.text, variable: "PGHOST" },
  port: { ...parameter.text, variable: "PGPORT" },
  dbname: { ...parameter.text, variable: "PGDATABASE" },
  user: { ...parameter.text, variable: "PGUSER" },
  password: { ...parameter.text, variable: "PGPASSWORD" },
  passfile: { ...parameter.text, variable: "PGPASSFILE" },
  options: { ...parameter.text, variable: "PGOPTIONS" },
  application_name: { ...parameter.text, variable: "PGAPPNAME" },
  connect_timeout: { ...parameter.integer, variable: "PGCONNECT_TIMEOUT" },
  target_session_attrs: {
    ...parameter.oneOf("any", "primary", "read-write"),
    variable: "PGTARGETSESSIONATTRS",
  },
  sslmode: {
    ...parameter.oneOf(...sslmodes),
    variable: "PGSSLMODE",
  },
  sslrootcert: { ...parameter.text, variable: "PGSSLROOTCERT" },
  sslcrl: { ...parameter.text, variable: "PGSSLCRL" },
  sslcert: { ...parameter.text, variable: "PGSSLCERT" },
  sslkey: { ...parameter.text, variable: "PGSSLKEY" },
  channel_binding: {
    ...parameter.oneOf("disable", "prefer", "require"),
    variable: "PGCHANNELBINDING",
  },
  sslnegotiation: { ...parameter.oneOf("postgres"), variable: "PGSSLNEGOTIATION" },
  gssencmode: { ...parameter.oneOf("disable", "prefer"), variable: "PGGSSENCMODE" },
};

/** To ignore one of these would connect to another server than psql does, or less securely. */
const unsupportedVariables = [
  "PGHOSTADDR",
  "PGSERVICE",
  "PGREQUIREAUTH",
  "PGREQUIRESSL",
  "PGREQUIREPEER",
  "PGSSLCERTMODE",
  "PGSSLCRLDIR",
  "PGSSLSNI",
  "PGSSLMINPROTOCOLVERSION",
  "PGSSLMAXPROTOCOLVERSION",
  "PGLOADBALANCEHOSTS",
];

const parameterTypes = {
  ...libpqSettings,
  sslpassword: parameter.text,
  store: parameter.text,
  schema: parameter.text,
  listen: parameter.boolean,
  poll: parameter.duration,
  timeout: parameter.duration,
};

/** A file that the user has named and that must exist, or one of libpq's optional defaults. */
interface SettingFile {
  readonly path: string;
  readonly isNamed: boolean;
}

/** Everything that an address and the environment say, with the defaults filled in. */
export interface Settings {
  /** A host that starts with a slash is the directory of a Unix socket. */
  readonly hosts: readonly TcpEndpoint[];
  /** The conformance suite's relay, which stands in for the host. */
  readonly relay?: TcpEndpoint | undefined;
  readonly database: string;
  readonly user: string;
  readonly password: string | undefined;
  readonly options: string | undefined;
  readonly applicationName: string;
  readonly mustBeWritable: boolean;
  readonly sslmode: "disable" | "allow" | "prefer" | "require" | "verify-ca" | "verify-full";
  readonly sslpassword: string | undefined;
  readonly usesSystemRoots: boolean;
  readonly channelBinding: "disable" | "prefer" | "require";
  readonly files: Readonly<
    Record<"passfile" | "sslrootcert" | "sslcrl" | "sslcert" | "sslkey", SettingFile>
  >;
  readonly connectTimeoutMs: number;
  readonly timeoutMs: number;
  readonly pollMs: number | undefined;
  readonly listen: boolean;
  readonly schema: string;
  readonly store: string;
}

/** @throws BackendError `invalid_reference`, which names the setting and never shows its value. */
export function readAddress(address: string, { base, environment }: AddressContext): Settings {
  const { scheme, target, parameters } = parseAddress(address, parameterTypes);
  const given = { ...readTarget(`${scheme}:${target}`), ...parameters };
  const all: typeof parameters = { ...readVariables(environment, given), ...given };
  for (const [name, value] of Object.entries(all)) {
    // The protocol ends its strings with this character.
    if (String(value).includes("\0")) throw invalidAddress(`${name} contains %00: remove it`);
  }
  const hosts = pairHosts(all.host ?? "", all.port ?? "");
  // The variables may be set for another server, which says nothing about this one.
  const isNamed = !("host" in given) || isNamedByVariables(hosts, environment);
  const implied = defaultSslmode(isNamed ? all : given);
  const usesSystemRoots = all.sslrootcert === "system";
  const asked = all.sslmode ?? (usesSystemRoots ? "verify-full" : implied);
  // Another server's `PGSSLMODE` must not weaken the TLS settings of the address.
  const isForOther = !isNamed && Boolean(environment["PGHOST"]) && !("sslmode" in given);
  const sslmode = isForOther && implied !== "prefer" ? strongerOf(asked, implied) : asked;
  if (usesSystemRoots && sslmode !== "verify-full")
    throw invalidAddress(
      "sslrootcert=system trusts every public authority: use sslmode=verify-full",
    );
  const user = all.user ?? loginName();
  const isWindows = process.platform === "win32";
  const home = environment[isWindows ? "APPDATA" : "HOME"] ?? homedir();
  const file = (named: string | undefined, usual: string): SettingFile => ({
    path: resolve(base, named ?? join(home, isWindows ? "postgresql" : ".postgresql", usual)),
    isNamed: named !== undefined,
  });
  return {
    hosts,
    database: all.dbname ?? user,
    user,
    password: all.password,
    options: all.options,
    applicationName: all.application_name ?? "engenho",
    mustBeWritable: all.target_session_attrs === "read-write",
    sslmode,
    sslpassword: all.sslpassword,
    usesSystemRoots,
    channelBinding: all.channel_binding ?? "prefer",
    files: {
      passfile: file(all.passfile, isWindows ? "pgpass.conf" : "../.pgpass"),
      sslrootcert: file(all.sslrootcert, "root.crt"),
      sslcrl: file(all.sslcrl, "root.crl"),
      sslcert: file(all.sslcert, "postgresql.crt"),
      sslkey: file(all.sslkey, "postgresql.key"),
    },
    connectTimeoutMs: 1_000 * Math.min(all.connect_timeout ?? 5, 86_400),
    timeoutMs: all.timeout ?? 8_000,
    pollMs: all.poll,
    listen: all.listen ?? true,
    // PostgreSQL silently truncates a longer identifier.
    schema: limited("schema", all.schema ?? "engenho", 63),
    store: limited("store", all.store ?? "default", 255),
  };
}

/** libpq's default is always `prefer`, which falls back to plain text whatever else is set. */
function defaultSslmode(settings: Readonly<Record<string, unknown>>): Settings["sslmode"] {
  if (settings["sslrootcert"] === "system") return "verify-full";
  if ("sslrootcert" in settings) return "verify-ca";
  const needsTls =
    ["sslcrl", "sslcert", "sslkey", "sslpassword"].some((name) => name in settings) ||
    settings["channel_binding"] === "require";
  return needsTls ? "require" : "prefer";
}

function strongerOf(one: Settings["sslmode"], other: Settings["sslmode"]): Settings["sslmode"] {
  return sslmodes.indexOf(one) > sslmodes.indexOf(other) ? one : other;
}

/** Whether `PGHOST` and `PGPORT` name one of the hosts. */
function isNamedByVariables(
  hosts: readonly TcpEndpoint[],
  { PGHOST, PGPORT }: AddressContext["environment"],
): boolean {
  const names = (PGHOST ?? "").toLowerCase().split(",");
  const ports = (PGPORT ?? "").split(",");
  return hosts.some(({ host, port }) =>
    names.some((name, index) => name === host.toLowerCase() && portAt(ports, index) === port),
  );
}

/** Converts `postgres://user:password@host:port,host:port/dbname` to the settings that it has. */
function readTarget(url: string): Record<string, string> {
  const parts = /^[^:/]+:\/\/(?:([^:@/]*)(?::([^@/]*))?@)?([^@/]*)(?:\/([^@/]*))?$/.exec(url);
  if (parts === null) throw malformed();
  const [, user, password, list = "", dbname] = parts;
  const pairs = list.split(",").map((text) => {
    const pair = /^(?:\[([^\]]+)\]|([^:[\]]*))(?::(\d*))?$/.exec(text);
    if (pair === null) throw malformed();
    return { host: pair[1] ?? pair[2], port: pair[3] };
  });
  const host = pairs.map((pair) => pair.host).join(",");
  const port = pairs.map((pair) => pair.port).join(",");
  const settings: Record<string, string> = {};
  for (const [name, text] of Object.entries({ user, password, host, port, dbname })) {
    try {
      if (text) settings[name] = decodeURIComponent(text);
    } catch {
      throw invalidAddress(`the ${name} has an invalid escape: write % as %25`);
    }
  }
  return settings;
}

function malformed(): Error {
  return invalidAddress(
    "write postgres://user@host:5432/database?store=NAME, and escape @ as %40 and / as %2F within a part",
  );
}

function readVariables(environment: AddressContext["environment"], given: object): object {
  const unsupported = unsupportedVariables.find((name) => environment[name]);
  if (unsupported !== undefined)
    throw invalidAddress(`the variable ${unsupported} is not supported: unset it for this program`);
  const settings: Record<string, unknown> = {};
  for (const [name, type] of Object.entries(libpqSettings)) {
    const text = environment[type.variable];
    if (!text || name in given) continue;
    settings[name] = type.parse(text);
    if (settings[name] === undefined)
      throw invalidAddress(`the variable ${type.variable} must be ${type.expected}`);
  }
  return settings;
}

function pairHosts(hostList: string, portList: string): readonly TcpEndpoint[] {
  const hosts = hostList.split(",");
  const ports = portList.split(",");
  if (ports.length !== 1 && ports.length !== hosts.length)
    throw invalidAddress("the hosts and ports do not match: give one port, or one for each host");
  return hosts.map((host, index) => {
    const port = portAt(ports, index);
    if (port < 1 || port > 65_535) throw invalidAddress("a port must be between 1 and 65535");
    return { host: host || defaultHost(), port };
  });
}

/** The port of the host at this index, or 0 if it is not a number. One port serves all hosts. */
function portAt(ports: readonly string[], index: number): number {
  return parameter.integer.parse((ports[index] ?? ports[0]) || "5432") ?? 0;
}

/** libpq's default is compiled in. Linux distributions use the first directory. */
function defaultHost(): string {
  if (process.platform === "win32") return "localhost";
  return existsSync("/var/run/postgresql") ? "/var/run/postgresql" : "/tmp";
}

function loginName(): string {
  try {
    return userInfo().username;
  } catch {
    throw invalidAddress("this process has no user name: give one in the address or in PGUSER");
  }
}

function limited(name: string, value: string, maxBytes: number): string {
  if (Buffer.byteLength(value) <= maxBytes) return value;
  throw invalidAddress(`the parameter ${name} must have at most ${maxBytes} bytes`);
}
