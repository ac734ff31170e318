/** A StoreBackend on a kube-apiserver. */
export type { KubeBackendOptions } from "./kube-options.ts";
export { createKubeBackend } from "./open-kube-backend.ts";
//# sourceMappingURL=index.d.ts.map