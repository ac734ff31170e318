export {
  createKubeBackend,
  type KubeBackendOptions,
} from "@engenho/backend-kube";
