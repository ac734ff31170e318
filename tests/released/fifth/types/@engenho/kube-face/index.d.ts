/**
 * The Kubernetes API over any store, so that kubectl works on a directory, in memory or on etcd.
 */
export { createKubeApi, type KubeApi, type KubeApiOptions } from "./create-kube-api.ts";
export { createKubeFace, type KubeFace } from "./create-kube-face.ts";
export type { KubeReply, KubeRequest } from "./http/transport.ts";
export type { KubeFaceOptions } from "./kube-face-options.ts";
export { workloadKinds } from "./workloads/controllers.ts";
//# sourceMappingURL=index.d.ts.map