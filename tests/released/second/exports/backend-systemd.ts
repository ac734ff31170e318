export {
  createSupervisedBackend,
  createSystemdBackend,
  type SupervisedBackendOptions,
  type SystemdBackendOptions,
  type UnitStoreOptions,
} from "@engenho/backend-systemd";
