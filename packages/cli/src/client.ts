/** Gives commands the kinds of a store, or of a running `engenho serve`. */

import { createKubeApi, type KubeApi } from "@engenho/kube-face";
import { BackendError, type StoreBackend } from "@engenho/sdk";
import type { Terminal } from "./command.ts";
import type { Kind } from "./kinds/kind.ts";
import { kubeKinds } from "./kinds/kube-kinds.ts";
import { withSystemKinds } from "./kinds/system-kinds.ts";
import { openFor, type OpenMode } from "./open-store.ts";

export interface Client extends AsyncDisposable {
  /** Whether it sees what other processes write. */
  readonly seesOthers: boolean;
  /** As they are now: a CustomResourceDefinition adds one. */
  kinds(): Promise<readonly Kind[]>;
}

/** Disposing of it leaves the store open. */
export async function clientOf(store: StoreBackend): Promise<Client> {
  const api = await createKubeApi(store);
  return {
    seesOthers: store.capabilities.externalWrites,
    kinds: async () => withSystemKinds(store, await kubeKinds(api.fetch)),
    [Symbol.asyncDispose]: () => api.close(),
  };
}

export async function connect(
  terminal: Terminal,
  address: string,
  mode: OpenMode,
): Promise<Client> {
  if (address.startsWith("http://")) return serverClient(new URL(address).origin);
  const store = await openFor(terminal, address, mode).catch((cause: unknown) => {
    if (!BackendError.is(cause, "locked")) throw cause;
    throw new BackendError(
      "locked",
      `${cause.reason}; if it is being served, give the server's URL as --store`,
      { cause },
    );
  });
  try {
    const client = await clientOf(store);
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

function serverClient(origin: string): Client {
  const send: KubeApi["fetch"] = (path, request) =>
    fetch(origin + path, request as RequestInit).catch((cause: unknown) => {
      throw new BackendError(
        "unavailable",
        `${origin} does not answer: is engenho serve running?`,
        { cause },
      );
    });
  return { seesOthers: true, kinds: () => kubeKinds(send), [Symbol.asyncDispose]: async () => {} };
}
