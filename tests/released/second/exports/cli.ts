export {
  openStore,
  type OpenOptions,
} from "@engenho/cli";
