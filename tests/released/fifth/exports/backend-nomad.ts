export {
  createNomadBackend,
  plugin,
  type NomadBackendOptions,
} from "@engenho/backend-nomad";
