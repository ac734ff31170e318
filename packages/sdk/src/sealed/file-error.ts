/** Converts file errors to CatalogSnapshotErrors. */

import { CatalogSnapshotError } from "../codec/catalog-snapshot-error.ts";
import { fileError } from "../files/file-error.ts";

/** Runs a file operation and adds the path to any CatalogSnapshotError that it throws. */
export async function withPathInErrors<T>(path: string, action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    if (!CatalogSnapshotError.is(error)) throw error;
    const cause = "cause" in error ? { cause: error.cause } : {};
    throw new CatalogSnapshotError(error.kind, error.reason, { path, ...cause });
  }
}

/** Wraps a system error as `io`: `cannot replace it: no space left on the device (ENOSPC)`. */
export function ioError(error: unknown, action: string): CatalogSnapshotError {
  if (CatalogSnapshotError.is(error)) return error;
  const { reason, cause } = fileError(error, action);
  return new CatalogSnapshotError("io", reason, { cause });
}
