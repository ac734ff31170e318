export {
  createEtcdFace,
  type EtcdFace,
  type EtcdFaceOptions,
  type EtcdFaceTls,
} from "@engenho/etcd-face";
