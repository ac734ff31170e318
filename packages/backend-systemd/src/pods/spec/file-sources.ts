/**
 * Volumes whose files come from the store: `configMap`, `secret`, `downwardAPI` and `projected`.
 */

import { normalize } from "node:path/posix";
import { type DownwardReference, readDownwardReference } from "./downward-api.ts";
import { type ObjectReference, readObjectReference } from "./environment.ts";
import type { Fields } from "./fields.ts";
import { isInnerPath } from "./patterns.ts";

interface FilePlace {
  /** Relative to the volume. */
  readonly path: string;
  readonly mode: number;
}

interface ObjectFiles {
  readonly object: ObjectReference;
  /** The keys to mount. If there are none, each key becomes a file with this mode. */
  readonly items: readonly (FilePlace & { readonly key: string })[];
  readonly mode: number;
}

export type FileSource = ObjectFiles | (FilePlace & { readonly downward: DownwardReference });

const maxMode = 0o777;

/** Returns undefined for any other type of volume. */
export function readFileSources(
  volume: Fields,
  containerNames: readonly string[],
): readonly FileSource[] | undefined {
  const projected = volume.fields("projected");
  const sources =
    projected === undefined
      ? readSource(volume, undefined, containerNames)
      : readProjected(projected, containerNames);
  const paths = (sources ?? [])
    .flatMap<FilePlace>((each) => ("items" in each ? each.items : [each]))
    .map(({ path }) => path);
  const files = new Set(paths);
  if (paths.some((path) => parentsOf(path).some((parent) => files.has(parent))))
    volume.refuse("name", "is a volume in which one path is both a file and a directory");
  return sources;
}

/** The directories that lead to a relative path, outermost first. */
export function parentsOf(path: string): readonly string[] {
  const parts = path.split("/");
  return parts.slice(1).map((_, index) => parts.slice(0, index + 1).join("/"));
}

function readProjected(
  projected: Fields,
  containerNames: readonly string[],
): readonly FileSource[] {
  const mode = readDefaultMode(projected);
  return projected
    .list("sources")
    .flatMap((source) => readSource(source, mode, containerNames) ?? []);
}

/** @param projectedMode The mode of the projected volume that has this source, if there is one. */
function readSource(
  parent: Fields,
  projectedMode: number | undefined,
  containerNames: readonly string[],
): readonly FileSource[] | undefined {
  const configMap = parent.fields("configMap");
  const selector = configMap ?? parent.fields("secret");
  if (selector !== undefined) {
    const mode = projectedMode ?? readDefaultMode(selector);
    const object =
      configMap === undefined
        ? readObjectReference(
            selector,
            "Secret",
            projectedMode === undefined ? "secretName" : "name",
          )
        : readObjectReference(selector, "ConfigMap");
    const items = selector
      .list("items")
      .map((item) => ({ key: item.required("key"), ...readPlace(item, mode) }));
    return [{ object, items, mode }];
  }
  const downwardApi = parent.fields("downwardAPI");
  if (downwardApi === undefined) return undefined;
  const mode = projectedMode ?? readDefaultMode(downwardApi);
  return downwardApi.list("items").flatMap((item) => {
    const place = readPlace(item, mode);
    const downward = readDownwardReference(item, "file", containerNames);
    if (downward === undefined) item.refuse("fieldRef", "or resourceFieldRef is required");
    return downward === undefined ? [] : [{ ...place, downward }];
  });
}

function readDefaultMode(source: Fields): number {
  return source.count("defaultMode", maxMode) ?? 0o644;
}

function readPlace(item: Fields, defaultMode: number): FilePlace {
  const given = item.required("path");
  const path = normalize(given).replace(/\/$/, "");
  const isTooLong =
    path.length > 1_024 || path.split("/").some((part) => Buffer.byteLength(part) > 255);
  if (!isInnerPath(given) || path === "." || isTooLong)
    item.refuse("path", 'must be a relative path without "..", of at most 255 bytes in each part');
  return { path, mode: item.count("mode", maxMode) ?? defaultMode };
}
