/** The Kubernetes API over any store: kubectl works on a directory, in memory, on etcd. */
export { createKubeApi, type KubeApi, type KubeApiOptions, type KubeRequest, } from "./create-kube-api.ts";
export { createKubeFace, type KubeFace } from "./create-kube-face.ts";
export type { KubeFaceOptions } from "./kube-face-options.ts";
//# sourceMappingURL=index.d.ts.map