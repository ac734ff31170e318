/** Reads the addresses `kube:` and `kube:context`. */

import { invalidAddress, parameter, parseAddress } from "@engenho/sdk";
import { withoutUndefined } from "@engenho/sdk/internal";
import type { KubeBackendOptions } from "./kube-options.ts";

export interface KubeAddress {
  /** Undefined for the current context. */
  readonly context: string | undefined;
  readonly store: string;
  /** The name of a scratch store. Only the conformance suite sets it. */
  readonly scratch: string | undefined;
  /** The other parameters. */
  readonly options: KubeBackendOptions;
}

/** @throws BackendError `invalid_reference` */
export function parseKubeAddress(address: string): KubeAddress {
  const { target, parameters } = parseAddress(address, {
    store: parameter.text,
    namespaces: parameter.list,
    kinds: parameter.list,
    adopt: parameter.boolean,
    createNamespaces: parameter.boolean,
    reads: parameter.oneOf("linearizable", "read-your-writes"),
    timeout: parameter.duration,
    scratch: parameter.text,
  });
  if (target.startsWith("//")) {
    throw invalidAddress(
      "kube: is followed by a kubeconfig context, not a host: write kube:CONTEXT",
    );
  }
  const { store: named, namespaces, kinds } = parameters;
  if (parameters.scratch !== undefined && (named ?? namespaces ?? kinds) !== undefined)
    throw invalidAddress("the parameter scratch is only for the conformance suite: remove it");
  const { store = "engenho", timeout, scratch, ...rest } = parameters;
  const options = withoutUndefined({ ...rest, timeoutMs: timeout });
  return { context: target || undefined, store, scratch, options };
}
