export {
  createKubeBackend,
  plugin,
  type KubeBackendOptions,
} from "@engenho/backend-kube";
