/** Addresses of Kubernetes clusters: `kube:` and `kube:context`. */

import { type BackendPlugin, invalidAddress, parameter, parseAddress } from "@engenho/sdk";
import { withoutUndefined } from "@engenho/sdk/internal";
import { openKubeBackend } from "./open-kube-backend.ts";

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
  parse(address, { environment }) {
    const { target: context, parameters } = parseAddress(address, {
      store: parameter.text,
      namespaces: parameter.list,
      kinds: parameter.list,
      adopt: parameter.boolean,
      createNamespaces: parameter.boolean,
      reads: parameter.oneOf("linearizable", "read-your-writes"),
      timeout: parameter.duration,
    });
    if (context.startsWith("//")) {
      throw invalidAddress(
        "kube: is followed by a kubeconfig context, not a host: write kube:CONTEXT",
      );
    }
    const { store = "engenho", timeout, ...rest } = parameters;
    const settings = withoutUndefined({ ...rest, timeoutMs: timeout });
    return {
      key: `kube:${context}?store=${store}`,
      settings,
      open: () =>
        openKubeBackend(
          { ...settings, store, ...(context !== "" && { context }) },
          { environment },
        ),
    };
  },
};
