/** Says how a store's files differ between two moments. */

import type { BigIntStats } from "node:fs";
import type { Listing } from "./image.ts";

export interface FileChange {
  readonly kind: "created" | "removed" | "renamed" | "replaced" | "shrank" | "grew" | "overwritten";
  readonly path: string;
  /** A clause, such as "data.json shrank from 9000 to 0 bytes". */
  readonly text: string;
}

export function changesBetween(before: Listing, after: Listing): FileChange[] {
  const changes: FileChange[] = [];
  const gone = new Map([...before].filter(([path]) => !after.has(path)));
  for (const [path, now] of after) {
    const old = before.get(path);
    const [source] = [...gone].find(([, stats]) => isSameVersion(stats, now)) ?? [];
    const sizes = `from ${old?.size} to ${now.size} bytes`;
    if (source !== undefined && old?.ino !== now.ino) {
      gone.delete(source);
      changes.push({ kind: "renamed", path, text: `${source} was renamed to ${path}` });
    } else if (old === undefined) {
      const size = now.isFile() ? ` with ${now.size} bytes` : "";
      changes.push({ kind: "created", path, text: `${path} was created${size}` });
    } else if (now.isDirectory() || isSameVersion(old, now)) {
      continue;
    } else if (old.ino !== now.ino) {
      changes.push({ kind: "replaced", path, text: `${path} was replaced, and went ${sizes}` });
    } else if (old.size === now.size) {
      changes.push({ kind: "overwritten", path, text: `${path} was changed in place` });
    } else {
      const kind = now.size < old.size ? "shrank" : "grew";
      changes.push({ kind, path, text: `${path} ${kind} ${sizes}` });
    }
  }
  for (const path of gone.keys())
    changes.push({ kind: "removed", path, text: `${path} was removed` });
  return changes;
}

function isSameVersion(one: BigIntStats, other: BigIntStats): boolean {
  return one.ino === other.ino && one.size === other.size && one.mtimeNs === other.mtimeNs;
}
