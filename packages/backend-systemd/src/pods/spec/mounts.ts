/** A container's `volumeMounts`. */

import { normalize } from "node:path/posix";
import type { Fields } from "./fields.ts";
import { isInnerPath, volumePath } from "./patterns.ts";
import type { Volume } from "./volumes.ts";

export interface Mount {
  readonly volume: Volume;
  /** The absolute path in the container, without a trailing slash. */
  readonly path: string;
  readonly subPath: string | undefined;
  /** A sub-path with `$(NAME)` variables. */
  readonly subPathTemplate: string | undefined;
  readonly isReadOnly: boolean;
  /** Whether the container sees what the host mounts there later. */
  readonly followsHost: boolean;
}

export const invalidSubPath = 'must be a relative path without ".." or ":"';

export function isSubPath(path: string): boolean {
  return isInnerPath(path) && !path.includes(":");
}

export function readMounts(container: Fields, volumes: readonly Volume[]): readonly Mount[] {
  const paths = new Set<string>();
  return container.list("volumeMounts").flatMap((mount) => {
    // Kubernetes reads a relative mount path as starting at the root.
    const path = normalize(`/${mount.required("mountPath")}/.`);
    if (!volumePath.test(path)) mount.refuse("mountPath", 'must not contain ":"');
    if (paths.has(path)) mount.refuse("mountPath", "is already the path of another mount");
    paths.add(path);

    const subPath = mount.text("subPath");
    if (subPath !== undefined && !isSubPath(subPath)) mount.refuse("subPath", invalidSubPath);
    const subPathTemplate = mount.text("subPathExpr");
    if (subPath !== undefined && subPathTemplate !== undefined)
      mount.refuse("subPathExpr", "cannot be used together with subPath");
    const followsHost =
      mount.oneOf("mountPropagation", "None", "HostToContainer") === "HostToContainer";
    mount.oneOf("recursiveReadOnly", "Disabled");
    const asksReadOnly = mount.flag("readOnly") === true;

    const name = mount.required("name");
    const volume = volumes.find((each) => each.name === name);
    if (volume === undefined) {
      mount.refuse("name", "does not name a volume in spec.volumes");
      return [];
    }
    const isReadOnly =
      asksReadOnly || volume.type === "files" || (volume.type === "claim" && volume.isReadOnly);
    return [{ volume, path, subPath, subPathTemplate, isReadOnly, followsHost }];
  });
}
