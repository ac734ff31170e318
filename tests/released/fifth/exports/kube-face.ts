export {
  createKubeApi,
  createKubeFace,
  type KubeApi,
  type KubeApiOptions,
  type KubeFace,
  type KubeFaceOptions,
  type KubeReply,
  type KubeRequest,
  workloadKinds,
} from "@engenho/kube-face";
