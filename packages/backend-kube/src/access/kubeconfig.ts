/** Reads kubeconfig files as kubectl does. */

import { readFile } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import type { ConnectionOptions } from "node:tls";
import { BackendError, readYaml, writeJson } from "@engenho/sdk";
import { type Access, kept, tokenFile } from "./access.ts";
import { type ExecConfig, runPlugin } from "./exec-plugin.ts";

/** Fields by their names in the file; its other fields are not used. */
type Fields = Readonly<Record<string, string | undefined>>;

/** An item of one of the lists, which has the part that the list is of. */
interface Entry {
  readonly name: string;
  readonly cluster?: Fields | null;
  readonly user?: (Fields & { readonly exec?: ExecConfig }) | null;
  readonly context?: Fields | null;
  /** Of its file: paths are relative to it. */
  readonly directory: string;
}

type List = "clusters" | "users" | "contexts";

type Kubeconfig = { readonly [Name in List]?: readonly Entry[] | null } & {
  readonly "current-context"?: string;
  readonly directory: string;
};

/**
 * The access of a context; undefined if none of the files is there. Of several files, the first that says something counts.
 *
 * @throws BackendError `unavailable` that says what is missing or not supported.
 */
export async function kubeconfigAccess(
  paths: readonly string[],
  contextName?: string,
): Promise<Access | undefined> {
  const files = (await Promise.all(paths.map(readConfig))).filter((file) => file !== undefined);
  if (files.length === 0) return undefined;
  const refuse = (problem: string): never => {
    const reason = `the kubeconfig ${paths.join(":")} ${problem}`;
    throw new BackendError("unavailable", reason, { outcome: "none", retryable: false });
  };
  const find = (list: List, name: string): Entry => {
    const entries = files.flatMap(({ [list]: items, directory }) =>
      Array.isArray(items) ? items.map((item: Entry) => ({ ...item, directory })) : [],
    );
    const names = entries.map((entry) => entry.name).join(", ") || "none";
    const found = entries.find((entry) => entry.name === name);
    return found ?? refuse(`has no "${name}" among its ${list} (${names})`);
  };
  const current = contextName ?? files.map((file) => file["current-context"]).find(Boolean);
  if (current === undefined) return refuse("names no current-context");
  const { cluster = "", user, namespace } = find("contexts", current).context ?? {};
  const entry = user ? find("users", user) : { name: "", directory: "" };
  return { ...(await accessOf(find("clusters", cluster), entry, refuse)), namespace };
}

async function readConfig(path: string): Promise<Kubeconfig | undefined> {
  try {
    const bytes = await readFile(path);
    const json = /\S/.test(bytes.toString()) ? writeJson(readYaml(bytes)) : "{}";
    const config = JSON.parse(Buffer.from(json).toString()) as Kubeconfig;
    return { ...config, directory: dirname(resolve(path)) };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    const { reason } = BackendError.from(error);
    const told = `${path} cannot be read as a kubeconfig: ${reason}`;
    throw new BackendError("unavailable", told, { outcome: "none", retryable: false });
  }
}

async function accessOf(
  { cluster: clusterFields, directory: clusterDirectory }: Entry,
  { user: userFields, directory }: Entry,
  refuse: (problem: string) => never,
): Promise<Access> {
  const [cluster, user] = [clusterFields ?? {}, userFields ?? {}];
  const { server = "" } = cluster;
  if (!server.startsWith("https://"))
    return refuse(`has the server "${server}", which must begin with https://`);
  const unknown = ["proxy-url", "auth-provider", "as"].find(
    (field) => cluster[field] ?? user[field],
  );
  if (unknown !== undefined) return refuse(`has the field ${unknown}, which is not supported`);
  const ca = await pemOf(cluster, "certificate-authority", clusterDirectory);
  const told = { server, ...(ca && { "certificate-authority-data": ca.toString("base64") }) };
  const { exec } = user;
  const plugin = exec && kept(() => runPlugin(exec, directory, told));
  const file = user["tokenFile"] ? tokenFile(resolve(directory, user["tokenFile"])) : undefined;
  return {
    server: new URL(server),
    async tls(): Promise<ConnectionOptions> {
      const given = await plugin?.(false);
      const cert =
        given?.clientCertificateData ?? (await pemOf(user, "client-certificate", directory));
      const key = given?.clientKeyData ?? (await pemOf(user, "client-key", directory));
      const servername = cluster["tls-server-name"];
      return {
        ...(ca && { ca }),
        ...(cert && key && { cert, key }),
        ...(servername && { servername }),
        rejectUnauthorized: !cluster["insecure-skip-tls-verify"],
      };
    },
    // In kubectl's order.
    async authorization(isRefused) {
      const token =
        (await file?.(isRefused))?.token ?? (user["token"] || (await plugin?.(isRefused))?.token);
      if (token) return `Bearer ${token}`;
      const { username, password = "" } = user;
      return username && `Basic ${Buffer.from(`${username}:${password}`).toString("base64")}`;
    },
  };
}

/** What the field `<name>-data` has, or else the file that `<name>` names. */
async function pemOf(fields: Fields, name: string, directory: string): Promise<Buffer | undefined> {
  const { [`${name}-data`]: data, [name]: path } = fields;
  if (data) return Buffer.from(data, "base64");
  return path ? readFile(resolve(directory, path)) : undefined;
}
