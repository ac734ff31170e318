export {
  createNomadBackend,
  type NomadBackendOptions,
} from "@engenho/backend-nomad";
