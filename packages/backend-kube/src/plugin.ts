/** Addresses of Kubernetes clusters: `kube:` and `kube:context`. */

import type { BackendPlugin } from "@engenho/sdk";
import { findEndpoint } from "./access/find-access.ts";
import { parseKubeAddress } from "./address.ts";
import { openKubeBackend } from "./open-kube-backend.ts";
import { scratchOf, testing } from "./testing/hooks.ts";
import { openScratch } from "./testing/scratch-store.ts";

/**
 * Opens `kube:` (the current kubeconfig context) and `kube:context`, with the parameters `store`,
 * `namespaces`, `kinds`, `adopt`, `createNamespaces`, `reads` and `timeout`.
 */
export const plugin: BackendPlugin = {
  version: 1,
  help: [
    [
      "kube:context",
      "the store's objects in a cluster; parameters: store, namespaces, kinds, adopt, createNamespaces, reads, timeout",
    ],
  ],
  parse(text, { environment }) {
    const address = parseKubeAddress(text);
    const { context, store, scratch, options } = address;
    if (scratch !== undefined) {
      return {
        key: `kube:${context ?? ""}?scratch=${scratch}`,
        endpoint: findEndpoint(context, environment),
        open: async ({ endpoint }) => openScratch(await scratchOf(address, environment), endpoint),
      };
    }
    return {
      key: `kube:${context ?? ""}?store=${store}`,
      settings: { ...options },
      open: () =>
        openKubeBackend({ ...options, store, ...(context && { context }) }, { environment }),
    };
  },
  testing,
};
