/** Turns the address of a single store into a backend's options, and opens that backend. */

import { readFileSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { createFsBackend } from "@engenho/backend-fs";
import { BackendError, createInMemoryBackend, type StoreBackend } from "@engenho/sdk";
import { checkInstalled } from "./optional-packages.ts";

/** A parsed address. Equal stores have equal JSON. */
export type StoreAddress =
  | { readonly backend: "memory" }
  | { readonly backend: "fs"; readonly root: string }
  | {
      readonly backend: "raft" | "kube" | "nomad" | "systemd";
      /** An export of `@engenho/backend-…`. */
      readonly factory: string;
      readonly options: object;
    };

/** How a store is opened. */
export interface OpenOptions {
  /** Whether a directory that has no store gets one, and a cluster file's `misplaced: move` is carried out. Default: true. */
  readonly create?: boolean;
  /** Where `NOMAD_ADDR`, `NOMAD_TOKEN` and the like are read. Default: `process.env`. */
  readonly environment?: NodeJS.ProcessEnv;
  /** Receives lines such as `1000 of 5000 files`. */
  readonly onProgress?: (detail: string) => void;
}

/** As kubectl has it. */
export const defaultNamespace = "default";

/** What there is, for help texts. */
export const addressHelp: readonly (readonly [address: string, meaning: string])[] = [
  ["./data", "a directory"],
  ["memory:", "this process's memory, empty at first"],
  ["etcd://host:2379/prefix", "an etcd cluster; more members follow with commas"],
  ["kube:context", "what engenho has put into the cluster of a kubeconfig context"],
  ["nomad://host:4646", "the jobs that engenho has put into Nomad; nomad: uses NOMAD_ADDR"],
  ["systemd:", "this machine's units; also systemd:user and systemd:pods"],
  ["cluster.yaml#face", "the store of a face in a cluster file"],
];

/**
 * @param base The directory that paths are relative to.
 * @throws BackendError `invalid_reference`, without the address: it may have a password in it.
 */
export function parseAddress(
  address: string,
  environment: NodeJS.ProcessEnv,
  base = ".",
): StoreAddress {
  if (address === "") throw wrong("the address of a store is empty");
  const [scheme = ""] = /^[a-z][a-z0-9+.-]+:/.exec(address) ?? [];
  const rest = address.slice(scheme.length);
  switch (scheme) {
    case "":
      if (rest.startsWith("~/")) throw wrong("~ is not expanded here: write the whole path");
      return { backend: "fs", root: resolve(base, address) };
    case "memory:":
      if (rest !== "") throw wrong("memory: takes nothing after the colon");
      return { backend: "memory" };
    case "etcd:":
      return { backend: "raft", factory: "createRaftBackend", options: etcdOptions(rest) };
    case "kube:":
      return {
        backend: "kube",
        factory: "createKubeBackend",
        options: rest ? { context: rest } : {},
      };
    case "nomad:":
      return {
        backend: "nomad",
        factory: "createNomadBackend",
        options: nomadOptions(rest, environment),
      };
    case "systemd:":
      return systemdAddress(rest);
    default: {
      const known = addressHelp.map(([example]) => example).join(", ");
      throw wrong(`${scheme} is no address of a store; there are ${known}`);
    }
  }
}

export async function openAddress(
  address: StoreAddress,
  { create = true, onProgress }: OpenOptions,
): Promise<StoreBackend> {
  if (address.backend === "memory") return createInMemoryBackend({ defaultNamespace });
  if (address.backend === "fs") {
    const { root } = address;
    if (!create && statSync(join(root, "_meta.json"), { throwIfNoEntry: false }) === undefined)
      throw new BackendError("not_found", `there is no store in ${root}`, { verb: "open" });
    return createFsBackend({
      root,
      defaultNamespace,
      onProgress: ({ read, found }) => onProgress?.(`${read} of ${found} files`),
    });
  }
  const name = `@engenho/backend-${address.backend}`;
  checkInstalled(name);
  const module: Partial<Record<string, (options: object) => Promise<StoreBackend>>> = await import(
    name
  );
  const open = module[address.factory];
  if (open !== undefined) return open(address.options);
  throw new BackendError("unsupported", `${name} is of another version`, { verb: "open" });
}

function wrong(reason: string): BackendError {
  return new BackendError("invalid_reference", reason, { verb: "open", field: "address" });
}

/** `//one:2379,two:2379/prefix` */
function etcdOptions(rest: string): object {
  const [, hosts, prefix] = /^\/\/([^/@]+)\/(.+)$/.exec(rest) ?? [];
  if (hosts === undefined || prefix === undefined) {
    throw wrong("an etcd has the address etcd://host:2379/prefix");
  }
  const endpoints = hosts.split(",").map((host) => `http://${host}`);
  return { endpoints, prefix, defaultNamespace };
}

/** `//host:4646/store` or `store`; the variables are those of Nomad's own command. */
function nomadOptions(rest: string, environment: NodeJS.ProcessEnv): object {
  const variable = (name: string): string | undefined => environment[`NOMAD_${name}`] || undefined;
  const [whole, host, store] = /^(?:\/\/([^/@]+)(?:\/|$))?([\w.-]+)?$/.exec(rest) ?? [];
  const address = host === undefined ? variable("ADDR") : `http://${host}`;
  if (whole === undefined || address === undefined)
    throw wrong(
      "Nomad has the address nomad://host:4646[/store], or nomad:[store] with NOMAD_ADDR set",
    );
  const pem = (name: string): string | undefined => {
    const file = variable(name);
    return file && readFileSync(file, "utf8");
  };
  const tls = address.startsWith("https:")
    ? { ca: pem("CACERT"), cert: pem("CLIENT_CERT"), key: pem("CLIENT_KEY") }
    : undefined;
  const namespace = variable("NAMESPACE") === "*" ? undefined : variable("NAMESPACE");
  return { address, store, namespace, tls, token: variable("TOKEN"), region: variable("REGION") };
}

function systemdAddress(rest: string): StoreAddress {
  const backend = "systemd";
  if (rest === "pods") return { backend, factory: "createSupervisedBackend", options: {} };
  if (rest !== "" && rest !== "user") throw wrong("use systemd:, systemd:user or systemd:pods");
  return { backend, factory: "createSystemdBackend", options: { userUnits: rest === "user" } };
}
