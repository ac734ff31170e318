/** Keeps git from converting line endings in a store's files, which it takes for text. */

import { lstat } from "node:fs/promises";
import type { NewFile } from "./commit/job.ts";
import type { DurableTree } from "./durable-tree.ts";
import { unlessMissing } from "./fs-error.ts";

/** Git reads this file of the root. The store itself never does. */
export const attributesFile = ".gitattributes";

/** Only the store's own files are named, because the root may also hold the user's. */
const attributes = "*.envelope -text\n/_journal/* -text\n/_restore/* -text\n";

/** The file to create in a new root, unless the user has one there. */
export async function missingAttributes(tree: DurableTree): Promise<readonly NewFile[]> {
  if ((await unlessMissing(lstat(tree.absolute(attributesFile)))) !== undefined) return [];
  return [{ path: attributesFile, bytes: new TextEncoder().encode(attributes) }];
}
