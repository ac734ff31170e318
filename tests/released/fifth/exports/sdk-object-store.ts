export {
  createObjectStoreBackend,
  objectStoreTesting,
  type KeyPage,
  type ObjectStore,
  type ObjectStoreOptions,
} from "@engenho/sdk/object-store";
