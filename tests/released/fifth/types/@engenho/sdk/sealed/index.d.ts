/** Snapshots in sealed files, which are verified by length and hash. Requires Node. */
export { CatalogSnapshotError, type CatalogSnapshotErrorDetails, type CatalogSnapshotErrorKind, } from "../codec/catalog-snapshot-error.ts";
export { loadSnapshot, saveSnapshot } from "./backend-snapshot.ts";
export { CatalogSnapshot, type ParseCatalog } from "./catalog-snapshot.ts";
//# sourceMappingURL=index.d.ts.map