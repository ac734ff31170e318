/** A StoreBackend that keeps resources as ordinary objects in a Kubernetes cluster. */
export type { KubeBackendOptions } from "./kube-options.ts";
export { createKubeBackend } from "./open-kube-backend.ts";
export { plugin } from "./plugin.ts";
//# sourceMappingURL=index.d.ts.map