/**
 * Opens a store whose Pods are run by systemd through podman or docker, without an orchestrator.
 */
import type { StoreBackend } from "@engenho/sdk";
import { type UnitStoreOptions } from "./open-units.ts";
/** The options of `createSupervisedBackend`. */
export interface SupervisedBackendOptions extends UnitStoreOptions {
    /**
     * The name of this host. A Pod with a different `nodeName` is refused. Default: the system's host
     * name.
     */
    readonly hostname?: string;
    /** The container runtime. With docker, resource limits are refused. Default `podman`. */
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
 *   `permission_denied`, or `locked` if the store is already open. TypeError for an invalid option.
 *
 * @example
 * const store = await createSupervisedBackend();
 */
export declare function createSupervisedBackend(options?: SupervisedBackendOptions): Promise<StoreBackend>;
//# sourceMappingURL=create-supervised-backend.d.ts.map