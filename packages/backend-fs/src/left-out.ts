/** Finds the skipped entries whose resources a user may expect in the store. */

import { readdir } from "node:fs/promises";
import { join } from "node:path";
import type { DamagedEntry } from "@engenho/sdk";
import { linkReason } from "@engenho/sdk/internal";
import { envelopeExtension, type Layout } from "./layout.ts";
import { type FoundTree, mayBeResource } from "./load-tree.ts";

const kindOrNamespace = /^[A-Z][^/]*(\/[^/]+)?$/;

/** `README.md` is named like a kind, but the group of a real one has a dot of its own. */
const fileName = /^[^./]+\.[^./]+$/;

export function leftOutWarnings(root: string, { innerStores }: FoundTree): readonly string[] {
  return innerStores.map(
    (path) => `${join(root, path)} is another store, which this one leaves out`,
  );
}

/** The links behind which resources may be. A read must not take those for missing. */
export async function hidingLinks(
  root: string,
  layout: Layout,
  { links }: FoundTree,
): Promise<DamagedEntry[]> {
  const hiding: DamagedEntry[] = [];
  for (const path of links) {
    // No write goes through a link, so none repairs it.
    const link = { where: join(root, path), reason: linkReason, isPlaceOf: () => false };
    if (mayBeResource(path)) {
      const known = layout.knownReference(path);
      hiding.push({ ...link, known, mayBe: (ref) => layout.mayHold(path, ref) });
    } else if (kindOrNamespace.test(path) && (await mayLeadToResources(root, path))) {
      const known = layout.knownBelow(path);
      hiding.push({ ...link, known, mayBe: (ref) => layout.mayBeBelow(ref, path) });
    }
  }
  return hiding;
}

async function mayLeadToResources(root: string, link: string): Promise<boolean> {
  try {
    return await hasResources(join(root, link), link.includes("/") ? 1 : 2);
  } catch (error) {
    // A missing target may be a disk that is not mounted.
    return (error as NodeJS.ErrnoException).code !== "ENOTDIR" && !fileName.test(link);
  }
}

async function hasResources(directory: string, levels: number): Promise<boolean> {
  for (const entry of await readdir(directory, { withFileTypes: true })) {
    if (entry.name.endsWith(envelopeExtension)) return true;
    const isDeeper = levels > 1 && entry.isDirectory();
    if (isDeeper && (await hasResources(join(directory, entry.name), levels - 1))) return true;
  }
  return false;
}
