/**
 * Runs the real kube-apiserver on any StoreBackend, through the part of etcd's protocol that it
 * uses.
 */
export { createEtcdFace, type EtcdFace } from "./create-etcd-face.ts";
export type { EtcdFaceOptions, EtcdFaceTls } from "./etcd-face-options.ts";
//# sourceMappingURL=index.d.ts.map