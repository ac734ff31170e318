/** Shared helpers for the sealed file tests. */

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CatalogSnapshotError } from "@engenho/sdk/sealed";
import { onTestFinished } from "vitest";

/** Creates an empty directory that is removed when the test ends. */
export function makeDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "engenho-sealed-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

/** Returns the CatalogSnapshotError that an action throws. Fails the test on any other result. */
export async function failureOf(act: () => unknown): Promise<CatalogSnapshotError> {
  let value: unknown;
  try {
    value = await act();
  } catch (error) {
    if (CatalogSnapshotError.is(error)) return error;
    throw new Error("not a CatalogSnapshotError", { cause: error });
  }
  throw new Error(`gave ${String(value)} instead of failing`);
}

/** The kind of {@link failureOf}. */
export async function kindOf(act: () => unknown): Promise<string> {
  return (await failureOf(act)).kind;
}
