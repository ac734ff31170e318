export {
  createKubeApi,
  createKubeFace,
  type KubeApi,
  type KubeApiOptions,
  type KubeFace,
  type KubeFaceOptions,
  type KubeRequest,
} from "@engenho/kube-face";
