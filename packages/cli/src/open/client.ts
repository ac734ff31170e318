/** Gives commands access to the kinds of a store, or of a running `engenho serve`. */

import { createKubeApi, type KubeApiOptions } from "@engenho/kube-face";
import {
  BackendError,
  type Diagnostics,
  type KindDomain,
  managedBy,
  type StoreBackend,
} from "@engenho/sdk";
import type { Terminal } from "../command.ts";
import type { Client } from "../kinds/kind.ts";
import { kubeKinds } from "../kinds/kube-kinds.ts";
import { type ObjectName, withPartialReplay } from "../kinds/partial-replay.ts";
import { apiOver } from "../kinds/requests.ts";
import { withSystemKinds } from "../kinds/system-kinds.ts";
import { undefinedKinds } from "../kinds/undefined-kinds.ts";
import { defaultNamespace as fallbackNamespace, type OpenMode } from "../stores/open-options.ts";
import type { StoreReader } from "../stores/store-reader.ts";
import { useUrlAdvice, withLockAdvice } from "./open-reader.ts";
import { openFor, warnOfDrift } from "./open-store.ts";
import type { ReadManifest } from "../files/read-files.ts";
import { connectToServer, isServerUrl } from "../server/connection.ts";
import { readServedStore } from "../server/served-store.ts";
import { visible } from "../terminal/visible.ts";

/** Disposing of the client leaves the store open. */
export async function clientOf(store: StoreBackend, options?: KubeApiOptions): Promise<Client> {
  const api = await createKubeApi(store, { keepUids: true, showThrowPlaces: true, ...options });
  const { externalWrites, defaultNamespace = fallbackNamespace } = store.capabilities;
  // No kubelet can reach this private API to confirm a Pod's deletion. A cluster, or a backend that
  // runs Pods itself, would kill them.
  const skipsGracePeriod = (namespace: string): boolean =>
    managedBy(store.capabilities, "Pod", namespace) === undefined;
  const kindOptions = { defaultNamespace, skipsGracePeriod };
  return {
    seesExternalWrites: externalWrites,
    onlyKeepsData: onlyKeepsData(store),
    defaultNamespace,
    kinds: async () => withSystemKinds(store, await kubeKinds(api, kindOptions)),
    undefinedKinds: (known) => undefinedKinds(store, known, defaultNamespace),
    [Symbol.asyncDispose]: () => api.close(),
  };
}

/** A store that runs or manages any of its objects has a live view of them. */
function onlyKeepsData(store: StoreReader): boolean {
  const { kinds } = store.capabilities;
  const isManaged = ({ managed, managedByNamespace }: KindDomain): boolean =>
    managed !== undefined || managedByNamespace !== undefined;
  return store.live === undefined && (kinds === "any" || !kinds.some(isManaged));
}

/**
 * Opens a store or connects to a server. Disposing of the client closes the store.
 *
 * @param manifests Manifests that the command is about to apply.
 * @param names Set it if the command only gets or applies these objects.
 * @param options For the API of a store. A server has its own.
 */
export async function connect(
  terminal: Terminal,
  address: string,
  mode: OpenMode,
  manifests: readonly ReadManifest[] = [],
  names?: readonly ObjectName[],
  options?: KubeApiOptions,
): Promise<Client> {
  if (isServerUrl(address)) return serverClient(address, terminal, mode);
  const store = await openFor(terminal, address, mode, { manifests }).catch((error: unknown) => {
    throw withLockAdvice(error, useUrlAdvice);
  });
  try {
    if (mode === "read") warnOfDrift(terminal, store);
    if (mode === "read") warnOfDamage(terminal, store.diagnostics());
    const view = names === undefined ? store : await withPartialReplay(store, names);
    const client = await clientOf(view, {
      ...options,
      finishDeletions: mode !== "read" && view === store,
    });
    const close = async (): Promise<void> => {
      await client[Symbol.asyncDispose]();
      await store.close();
    };
    return { ...client, [Symbol.asyncDispose]: close };
  } catch (error) {
    await store.close();
    throw error;
  }
}

/** Lists and watches leave damaged entries out. */
function warnOfDamage(terminal: Terminal, { damaged }: Diagnostics): void {
  const [first] = damaged;
  if (first === undefined) return;
  const others = damaged.length > 1 ? ` and ${damaged.length - 1} more` : "";
  terminal.log(visible(`warning: ${first.where}${others} cannot be read: see engenho doctor`));
}

async function serverClient(address: string, terminal: Terminal, mode: OpenMode): Promise<Client> {
  const fetch = await connectToServer(address, terminal.environment);
  const served = await readServedStore(fetch).catch((error: unknown) => {
    // Another server, such as `kubectl proxy`, has only the Kubernetes API, which is enough here.
    if (!BackendError.is(error, "unsupported")) throw error;
  });
  if (served?.isEtcdFace === true) {
    const fix = "use kubectl with its kube-apiserver, or stop it and use the store's own address";
    throw new BackendError("unsupported", `${new URL(address).origin} is an etcd face: ${fix}`);
  }
  if (mode === "read" && served !== undefined) warnOfDamage(terminal, served.diagnostics());
  const defaultNamespace = served?.capabilities.defaultNamespace ?? fallbackNamespace;
  return {
    seesExternalWrites: true,
    onlyKeepsData: served !== undefined && onlyKeepsData(served),
    defaultNamespace,
    kinds: () => kubeKinds(apiOver(fetch), { defaultNamespace }),
    undefinedKinds: async () => [],
    [Symbol.asyncDispose]: async () => {},
  };
}
