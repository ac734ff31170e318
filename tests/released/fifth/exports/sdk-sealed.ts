export {
  CatalogSnapshot,
  CatalogSnapshotError,
  loadSnapshot,
  saveSnapshot,
  type CatalogSnapshotErrorDetails,
  type CatalogSnapshotErrorKind,
  type ParseCatalog,
} from "@engenho/sdk/sealed";
