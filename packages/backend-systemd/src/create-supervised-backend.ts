/** Opens a store whose Pods systemd runs through podman or docker, with no orchestrator. */

import { hostname as hostnameOfMachine } from "node:os";
import type { StoreBackend } from "@engenho/sdk";
import { openUnits, type UnitStoreOptions } from "./open-units.ts";
import { PodRenderer } from "./pods/pod-renderer.ts";
import { chooseRuntime } from "./pods/runtime.ts";

/** What `createSupervisedBackend` takes. */
export interface SupervisedBackendOptions extends UnitStoreOptions {
  /** What this host is called: a Pod whose `nodeName` is another one is refused. Default: the name that the system has. */
  readonly hostname?: string;
  /** What runs the containers. With docker, limits and liveness probes are refused. Default `podman`. */
  readonly runtime?: "podman" | "docker";
  /** Needed with docker, which has no pods: an image that only sleeps, such as Kubernetes' `pause`. It holds a pod's network. */
  readonly pauseImage?: string;
}

/**
 * Opens the store, and has systemd run its Pods. It takes the kinds Pod, ConfigMap and Secret.
 *
 * @throws BackendError with verb `open`: `unavailable` where there is no systemd, `permission_denied`, `locked` where the
 * store is open already. TypeError for options that can't be.
 *
 * @example
 * const store = await createSupervisedBackend();
 */
export async function createSupervisedBackend(
  options: SupervisedBackendOptions = {},
): Promise<StoreBackend> {
  const { unitPrefix: prefix = "", hostname = hostnameOfMachine() } = options;
  const runtime = chooseRuntime(options.runtime, options.pauseImage);
  return await openUnits(options, {
    name: "supervised-systemd",
    folder: "supervised",
    kinds: ["ConfigMap", "Secret", "Pod"].map((kind) => ({
      kind,
      scope: "namespaced",
      defaultNamespace: "default",
      // Units are called after pod and container, and have 255 characters.
      names: "[a-z0-9]([-a-z0-9.]{0,98}[a-z0-9])?",
    })),
    makeRenderer: async (look) => new PodRenderer({ look, prefix, hostname, runtime }),
  });
}
