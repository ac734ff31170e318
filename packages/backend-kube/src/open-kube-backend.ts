/** Opens a store in a cluster. */

import { BackendError, createBackend, type StoreBackend } from "@engenho/sdk";
import { findAccess } from "./access/find-access.ts";
import { ApiClient } from "./api/api-client.ts";
import { dataOf } from "./api/api-error.ts";
import { definitionKind, domainOf } from "./api/served-kinds.ts";
import { checkOptions } from "./check-options.ts";
import { Feed } from "./feed.ts";
import { kubeDriver } from "./kube-driver.ts";
import type { KubeBackendOptions } from "./kube-options.ts";
import { Sources } from "./sources.ts";

/** What messages call this backend. */
const backendName = "kube-apiserver";

/** Older ones say in another way which kinds they have. */
const oldestVersion = "1.30";

/** An object of etcd's has 1.5 MiB, for the fields and the annotations. */
const maxBodyBytes = 1024 * 1024;

/**
 * Opens the store with this name in a cluster. Its objects are ordinary ones, which controllers act on; they have a label and
 * two annotations of the store's, and no others are the store's.
 *
 * @throws BackendError with verb `open`: `unavailable` where no server is named or answers, `permission_denied` for a user who may not
 * list the kinds, `unsupported` for an older server or a kind that it does not have. TypeError for options that can't be.
 *
 * @example
 * const store = await createKubeBackend({ context: "staging", kinds: ["ConfigMap", "Deployment"] });
 */
export function createKubeBackend(options: KubeBackendOptions = {}): Promise<StoreBackend> {
  return openWithPrefix(options, "");
}

/** The same, for tests with many stores in one cluster. */
export async function openWithPrefix(
  options: KubeBackendOptions,
  prefix: string,
): Promise<StoreBackend> {
  checkOptions(options);
  const { namespaces, store = "engenho", reads = "linearizable", timeoutMs = 10_000 } = options;
  const { kinds, adopt = false, createNamespaces = false } = options;
  let client: ApiClient | undefined;
  try {
    const access = await findAccess(options);
    client = new ApiClient(access, timeoutMs);
    await checkVersion(client, options.apiVersion ?? oldestVersion);
    const settings = { store, prefix, kinds, namespaces, adopt, createNamespaces, timeoutMs };
    const parts = { ...settings, client, feed: new Feed(timeoutMs), writing: new Map() };
    const sources = new Sources(parts);
    const served = await sources.discover();
    const domains = served.map((kind) => domainOf(kind, access.namespace || "default"));
    const later = kinds?.filter((name) => !served.some(({ kind }) => kind === name)) ?? ["*"];
    // Unless the store can define it, a missing kind is most likely a typing error.
    if (later.length > 0 && kinds?.includes(definitionKind) === false) {
      const reason = `the kube-apiserver stores no ${later.join(", ")}; a custom kind is written as Kind.group`;
      throw new BackendError("unsupported", reason);
    }
    return await createBackend(kubeDriver(sources, parts), {
      name: backendName,
      feedTimeoutMs: Math.max(timeoutMs, 10_000),
      capabilities: {
        durability: "process",
        snapshot: "per-kind",
        reads,
        formats: ["yaml", "json"],
        maxBodyBytes,
        kinds: [...domains, ...later.map((kind) => ({ kind, managed: "objects" as const }))],
        defaultNamespace: access.namespace || "default",
      },
    });
  } catch (error) {
    client?.close();
    if (error instanceof TypeError) throw error;
    throw BackendError.from(error, { backend: backendName, verb: "open" });
  }
}

/** @throws BackendError `unsupported` for an older server. */
async function checkVersion(client: ApiClient, wanted: string): Promise<void> {
  const answer = await client.ask({ path: "/version" });
  const { gitVersion = "unknown" } = (dataOf(answer) ?? {}) as { readonly gitVersion?: string };
  const least = Math.max(minorOf(oldestVersion), minorOf(wanted));
  if (minorOf(gitVersion) >= least) return;
  const reason = `the kube-apiserver is ${gitVersion}, and 1.${least} or later is needed`;
  throw new BackendError("unsupported", reason);
}

/** Of `v1.35.2+k3s1`: 35. */
function minorOf(version: string): number {
  return Number(/^v?1\.(\d+)/.exec(version)?.[1] ?? 0);
}
