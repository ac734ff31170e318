/** The settings of an etcd face. Flags and cluster files use the same names. */

import type { EtcdFaceOptions } from "@engenho/etcd-face";
import { canReadOwners, isServerUrl, isWildcardHost } from "@engenho/sdk/internal";
import { type Command, type Options, textOption, UsageError } from "../command.ts";
import {
  type Dashes,
  isPort,
  listenerKeys,
  listenerSwitches,
  loopbackHosts,
  readTls,
} from "../server/listener.ts";
import type { Port } from "../server/check-ports.ts";
import { readCertificate } from "../server/credentials.ts";

const etcdOnlyTexts = [
  "client-ca",
  "etcd-prefix",
  "advertise-url",
  "metrics-port",
  "max-bytes",
  "max-history-bytes",
] as const;

/** The settings that only an etcd face has. */
export const etcdOnlyKeys: readonly ((typeof etcdOnlyTexts)[number] | "standby")[] = [
  ...etcdOnlyTexts,
  "standby",
];

type TextKey = "port" | "host" | "tls-cert" | "tls-key" | (typeof etcdOnlyTexts)[number];
const etcdKeys: readonly TextKey[] = ["port", "host", "tls-cert", "tls-key", ...etcdOnlyTexts];

/** The switches that the simulated API has too. */
const sharedSwitches = ["allow-local-users", "log-requests"] as const;

export type EtcdSettings = Partial<
  Record<TextKey, string | undefined> &
    Record<(typeof sharedSwitches)[number] | "standby", boolean | undefined>
>;

/** Why a standby takes no manifests. */
export const writesBehindFace = "it would write behind the active face: apply them with kubectl";

/** etcd's port for clients. */
export const defaultEtcdPort: number = 2379;

/** The options that `serve` has for the etcd face. */
export const etcdOptions: Command["options"] = {
  protocol: {
    type: "string",
    value: "NAME",
    choices: ["kubernetes", "etcd"],
    help: "etcd serves a real kube-apiserver, by default on port 2379; default: kubernetes",
  },
  "client-ca": {
    type: "string",
    value: "FILE",
    help: "with etcd: the authority that signs clients' certificates, in PEM",
  },
  "etcd-prefix": {
    type: "string",
    value: "PATH",
    help: "with etcd: kube-apiserver's flag of the same name; default: /registry",
  },
  standby: {
    type: "boolean",
    help: "with etcd: forward to the active face, and take over when it stops",
  },
  "advertise-url": {
    type: "string",
    value: "URL",
    help: "with etcd: where clients and standbys reach this face",
  },
  "metrics-port": {
    type: "string",
    value: "PORT",
    help: "with etcd: a port for this face's own health and metrics, also as a standby",
  },
  "max-bytes": {
    type: "string",
    value: "SIZE",
    help: "with etcd: the quota for all data, as in 512Mi; default: 2Gi",
  },
  "max-history-bytes": {
    type: "string",
    value: "SIZE",
    help: "with etcd: the most memory for old versions of keys; default: 1Gi",
  },
};

/** Whether an etcd face has a setting. The others belong to the simulated API. */
export function isEtcdSetting(name: string): boolean {
  return [...sharedSwitches, ...etcdKeys].some((key) => key === name);
}

/**
 * Returns undefined unless the protocol is etcd.
 *
 * @throws UsageError for a flag of the other protocol.
 */
export function etcdSettingsOf(options: Options): EtcdSettings | undefined {
  if (textOption(options, "protocol") !== "etcd") {
    const flag = etcdOnlyKeys.find((name) => name in options);
    if (flag !== undefined) throw new UsageError(`--${flag} requires --protocol etcd`);
    return undefined;
  }
  const flag = [...listenerKeys, ...listenerSwitches].find(
    (name) => name in options && !isEtcdSetting(name),
  );
  if (flag !== undefined) {
    const fix = flag === "secure" ? ": use --tls-cert, --tls-key and --client-ca" : "";
    throw new UsageError(`--${flag} cannot be used with --protocol etcd${fix}`);
  }
  const standby = options["standby"] === true;
  if (standby && "filename" in options)
    throw new UsageError(`a standby takes no manifests from -f, because ${writesBehindFace}`);
  return {
    standby,
    ...Object.fromEntries(etcdKeys.map((key) => [key, textOption(options, key)])),
    ...Object.fromEntries(sharedSwitches.map((key) => [key, options[key] === true])),
  };
}

export function etcdPorts(settings: EtcdSettings, place?: string): readonly Port[] {
  return [settings.port ?? defaultEtcdPort, settings["metrics-port"]]
    .filter((port) => port !== undefined)
    .map((port) => ({ place, port: Number(port), host: settings.host ?? "127.0.0.1" }));
}

/** Reads and checks the files that the settings name. */
export async function etcdFaceOptionsOf(
  settings: EtcdSettings,
  dashes: Dashes,
): Promise<EtcdFaceOptions> {
  const { port = `${defaultEtcdPort}`, host, "etcd-prefix": prefix } = settings;
  if (!isPort(port)) throw new UsageError("--port must be a number from 0 to 65535");
  const metricsPort = settings["metrics-port"];
  if (metricsPort !== undefined && (!isPort(metricsPort) || Number(metricsPort) === 0))
    throw new UsageError(`${dashes}metrics-port must be a number from 1 to 65535`);
  const tls = await tlsOf(settings, dashes);
  if (tls === undefined && host !== undefined && !loopbackHosts.includes(host)) {
    throw new UsageError(
      `${dashes}host ${host} is not a loopback address, so it requires TLS: add ${dashes}tls-cert, ${dashes}tls-key and ${dashes}client-ca`,
    );
  }
  const { standby = false, "advertise-url": advertiseUrl, "max-bytes": size } = settings;
  const historySize = settings["max-history-bytes"];
  const scheme = tls === undefined ? "http" : "https";
  if (advertiseUrl !== undefined && !isServerUrl(advertiseUrl, scheme))
    throw new UsageError(
      `${dashes}advertise-url must be ${scheme}://HOST:PORT, with a host that is no wildcard`,
    );
  if (standby && advertiseUrl === undefined && host !== undefined && isWildcardHost(host))
    throw new UsageError(
      `other faces cannot reach a standby at ${host}: add ${dashes}advertise-url`,
    );
  const allowLocalUsers = settings["allow-local-users"] === true;
  if (allowLocalUsers && tls !== undefined)
    throw new UsageError(
      `${dashes}allow-local-users admits clients without a certificate: remove it or the TLS settings`,
    );
  const checksOwners = tls === undefined && !allowLocalUsers;
  if (checksOwners && !(await canReadOwners(host ?? "127.0.0.1", Number(port))))
    throw new UsageError(
      `this system does not show who owns a connection: add ${dashes}tls-cert, ${dashes}tls-key and ${dashes}client-ca to require certificates, or ${dashes}allow-local-users to admit every user of this machine`,
    );
  return {
    standby,
    allowLocalUsers,
    ...(advertiseUrl !== undefined && { advertiseUrl }),
    ...(size !== undefined && { maxBytes: bytesOf(`${dashes}max-bytes`, size) }),
    ...(historySize !== undefined && {
      maxHistoryBytes: bytesOf(`${dashes}max-history-bytes`, historySize),
    }),
    port: Number(port),
    ...(metricsPort !== undefined && { metricsPort: Number(metricsPort) }),
    logRequests: settings["log-requests"] === true,
    ...(host !== undefined && { host }),
    ...(tls !== undefined && { tls }),
    ...(prefix !== undefined && { prefix }),
  };
}

function bytesOf(setting: string, size: string): number {
  const [, count, unit = ""] = /^([1-9]\d*)(?:([KMG])iB?)?$/.exec(size) ?? [];
  if (count === undefined)
    throw new UsageError(`${setting} must be a whole number of bytes, Ki, Mi or Gi, as in 8Gi`);
  return Number(count) * 1024 ** ["", "K", "M", "G"].indexOf(unit);
}

/** Reads and checks the certificates. Resolves to undefined if the settings name none. */
export async function tlsOf(
  settings: EtcdSettings,
  dashes: Dashes = "",
): Promise<EtcdFaceOptions["tls"]> {
  const { "tls-cert": certFile, "tls-key": keyFile, "client-ca": caFile } = settings;
  if ((certFile ?? keyFile ?? caFile) === undefined) return undefined;
  if (!certFile || !keyFile || !caFile)
    throw new UsageError(
      `${dashes}tls-cert, ${dashes}tls-key and ${dashes}client-ca must be given together`,
    );
  const { cert, key } = await readTls(certFile, keyFile);
  return { cert, key, clientCa: await readCertificate("client-ca", caFile) };
}
