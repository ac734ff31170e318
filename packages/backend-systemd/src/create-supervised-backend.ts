/**
 * Opens a store whose Pods are run by systemd through podman or docker, without an orchestrator.
 */

import { hostname as hostnameOfMachine } from "node:os";
import type { StoreBackend } from "@engenho/sdk";
import { openUnits, type UnitStoreOptions } from "./open-units.ts";
import { PodSupervisor } from "./pods/pod-supervisor.ts";
import { chooseRuntime } from "./pods/runtime.ts";

/** The options of `createSupervisedBackend`. */
export interface SupervisedBackendOptions extends UnitStoreOptions {
  /**
   * The name of this host. A Pod with a different `nodeName` is refused. Default: the system's host
   * name.
   */
  readonly hostname?: string;
  /**
   * The container runtime. With docker, resource limits are refused. Default: the runtime of the
   * store's earlier Pods, or else `podman`.
   */
  readonly runtime?: "podman" | "docker";
  /**
   * Required with docker: an image that only sleeps, such as Kubernetes' `pause`. Its container
   * holds a Pod's network.
   */
  readonly pauseImage?: string;
}

/**
 * Opens a store of Pods, ConfigMaps and Secrets, and makes systemd run the Pods.
 *
 * @throws BackendError With the verb `open`: `unavailable` if there is no systemd,
 *   `permission_denied`, `locked` if the store is already open, or `conflict` if its Pods or claims
 *   are in another runtime. TypeError for an invalid option.
 *
 * @example
 * const store = await createSupervisedBackend();
 */
export async function createSupervisedBackend(
  options: SupervisedBackendOptions = {},
): Promise<StoreBackend> {
  const { hostname = hostnameOfMachine(), runtime, pauseImage } = options;
  // Invalid options are refused before anything is opened.
  chooseRuntime(runtime, pauseImage);
  return await openUnits(options, {
    name: "supervised-systemd",
    folder: "supervised",
    kinds: ["ConfigMap", "Secret", "Pod"].map((kind) => ({
      kind,
      scope: "namespaced",
      defaultNamespace: "default",
      // A unit name contains the namespace, the Pod and the container, and is limited to 255
      // characters.
      names: "[a-z0-9]([-a-z0-9.]{0,98}[a-z0-9])?",
      ...(kind === "Pod" && { managed: "status" as const, uses: ["ConfigMap", "Secret"] }),
    })),
    createSupervisor: async (parts) => new PodSupervisor(parts, hostname, { runtime, pauseImage }),
  });
}
