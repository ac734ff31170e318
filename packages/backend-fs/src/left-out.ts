/** Names the skipped entries whose resources a user may expect in a snapshot. */

import { stat } from "node:fs/promises";
import { join } from "node:path";
import { type FoundTree, mayBeResource } from "./load-tree.ts";

const kindOrNamespace = /^[A-Z][^/]*(\/[^/]+)?$/;
const maxNamedLinks = 100;

export async function leftOutWarnings(
  root: string,
  { innerStores, links }: FoundTree,
): Promise<readonly string[]> {
  const hiding: string[] = [];
  for (const path of links)
    if (hiding.length < maxNamedLinks && (await mayHideResources(root, path))) hiding.push(path);
  const advice = "to include its target, move or mount that in its place";
  return [
    ...innerStores.map((path) => `${join(root, path)} is another store, which this one leaves out`),
    ...hiding.map(
      (path) => `${join(root, path)} is a symbolic link, which the store leaves out: ${advice}`,
    ),
  ];
}

async function mayHideResources(root: string, link: string): Promise<boolean> {
  if (mayBeResource(link)) return true;
  if (!kindOrNamespace.test(link)) return false;
  // README.md is also named like a kind. A missing target may be a disk that is not mounted.
  const target = await stat(join(root, link)).catch(() => undefined);
  return target?.isDirectory() ?? true;
}
