/** Opens a store whose Pods systemd runs through podman or docker, with no orchestrator. */
import type { StoreBackend } from "@engenho/sdk";
import { type UnitStoreOptions } from "./open-units.ts";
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
export declare function createSupervisedBackend(options?: SupervisedBackendOptions): Promise<StoreBackend>;
//# sourceMappingURL=create-supervised-backend.d.ts.map