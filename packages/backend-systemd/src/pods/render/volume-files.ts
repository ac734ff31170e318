/** The files of volumes whose content comes from the store. */

import type { FindConfiguration } from "../configuration.ts";
import type { DataFile } from "../data-files.ts";
import type { Pod } from "../pod.ts";
import { type FileSource, parentsOf } from "../spec/file-sources.ts";
import { downwardValue } from "./downward-values.ts";
import { waitsFor } from "./variables.ts";

export interface VolumeFiles {
  /** By path relative to the volume. */
  readonly files: ReadonlyMap<string, DataFile>;
  /** Why the files are incomplete. */
  readonly problems: readonly string[];
}

export function renderVolumeFiles(
  pod: Pod,
  sources: readonly FileSource[],
  find: FindConfiguration,
): VolumeFiles {
  const files = new Map<string, DataFile>();
  const problems: string[] = [];
  // As in Kubernetes, the owner and the fsGroup can always read.
  const addedMode = pod.spec.security.fsGroup === undefined ? 0 : 0o440;
  const add = (path: string, bytes: Uint8Array, mode: number): void => {
    files.set(path, { bytes, mode: mode | addedMode });
  };

  for (const source of sources) {
    if ("downward" in source) {
      add(source.path, Buffer.from(downwardValue(pod, source.downward)), source.mode);
      continue;
    }
    const { object, items, mode } = source;
    const content = find(object);
    if (content === undefined) {
      if (!object.isOptional) problems.push(waitsFor(object));
      continue;
    }
    if (items.length === 0) for (const [key, bytes] of content) add(key, bytes, mode);
    for (const item of items) {
      const bytes = content.get(item.key);
      if (bytes !== undefined) add(item.path, bytes, item.mode);
      else if (!object.isOptional) problems.push(waitsFor(object, item.key));
    }
  }
  const conflict = [...files.keys()].flatMap(parentsOf).find((parent) => files.has(parent));
  if (conflict !== undefined)
    problems.push(`${conflict} is both a key and a directory in one volume: rename one`);
  return { files, problems };
}
