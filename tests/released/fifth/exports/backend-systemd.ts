export {
  createSupervisedBackend,
  createSystemdBackend,
  plugin,
  type SupervisedBackendOptions,
  type SystemdBackendOptions,
  type UnitStoreOptions,
} from "@engenho/backend-systemd";
