/**
 * The steps that prepare a Pod's volumes and a container's mounts. The functions are in the Pod's
 * script.
 */

import { join, relative } from "node:path/posix";
import { hostNameOf, type Pod } from "../pod.ts";
import type { Mount } from "../spec/mounts.ts";
import type { Volume } from "../spec/volumes.ts";
import { call } from "./shell.ts";

/** A mount whose `subPathExpr` has been expanded into `subPath`. */
export type ResolvedMount = Omit<Mount, "subPathTemplate">;

/** A path inside a volume on which another volume is mounted. */
export interface MountPoint {
  readonly outer: ResolvedMount;
  readonly inner: ResolvedMount;
  /** Relative to the outer volume. */
  readonly path: string;
}

/**
 * The mount option that gives files an SELinux label which containers may use. It has no effect
 * without SELinux. A file that the store writes later inherits the type of its directory but not
 * its categories, so this is the shared label, which has none, and not the private `Z`.
 */
export const relabel = "z";

/** The steps that run when the sandbox starts. */
export function volumeSteps(pod: Pod): readonly string[] {
  return pod.spec.volumes.flatMap((volume) => {
    const path = volumeDirectory(pod, volume);
    if (volume.type === "empty") return call("make_empty_directory", path);
    if (volume.type === "memory")
      return call("mount_memory", path, Math.ceil(volume.sizeBytes ?? 0));
    if (volume.type !== "claim") return [];
    return call("link_claim", path, claimVolume(pod, volume.claimName), volume.isReadOnly);
  });
}

/** The named volumes of the Pod's claims. */
export function claimVolumes(pod: Pod): readonly string[] {
  const names = pod.spec.volumes.flatMap((volume) =>
    volume.type === "claim" ? claimVolume(pod, volume.claimName) : [],
  );
  return [...new Set(names)];
}

/** The steps that run before each start of a container. */
export function mountSteps(pod: Pod, mounts: readonly ResolvedMount[]): readonly string[] {
  const sources = mounts.flatMap(({ volume, subPath }) => [
    ...(volume.type === "host" ? [call("check_host_path", volume.path, volume.pathType)] : []),
    ...(subPath === undefined
      ? []
      : [call("make_sub_path", volumeDirectory(pod, volume), subPath, volume.type === "claim")]),
  ]);
  const points = mountPointsOf(mounts).map(({ outer, inner, path }) =>
    call("make_mount_point", volumeDirectory(pod, outer.volume), path, sourcePath(pod, inner)),
  );
  return [...sources, ...points];
}

/** The steps right before a container is created. No container can write to a volume of files. */
export function pinSteps(pod: Pod, mounts: readonly ResolvedMount[]): readonly string[] {
  return mounts
    .filter(({ volume, subPath }) => subPath !== undefined && volume.type !== "files")
    .map((mount) =>
      call("pin_sub_path", volumeDirectory(pod, mount.volume), sourcePath(pod, mount)),
    );
}

/** Calls the function in `$1` for each claim that a container mounts. */
export function claimSteps(pod: Pod, mounts: readonly ResolvedMount[]): readonly string[] {
  return [...new Set(mounts.map(({ volume }) => volume))].flatMap((volume) =>
    volume.type === "claim"
      ? call('"$1"', volumeDirectory(pod, volume), claimVolume(pod, volume.claimName))
      : [],
  );
}

/**
 * The runtime cannot create a mount point inside a read-only mount. One inside a `hostPath` is the
 * user's to create.
 */
export function mountPointsOf(mounts: readonly ResolvedMount[]): readonly MountPoint[] {
  const deepestFirst = mounts.toSorted((a, b) => b.path.length - a.path.length);
  return mounts.flatMap((inner) => {
    const outer = deepestFirst.find(({ path }) => inner.path.startsWith(`${path}/`));
    if (outer === undefined || !outer.isReadOnly || outer.volume.type === "host") return [];
    return [{ outer, inner, path: join(outer.subPath ?? "", relative(outer.path, inner.path)) }];
  });
}

export function mountOption(pod: Pod, mount: ResolvedMount): string {
  const { volume, subPath } = mount;
  // Mounted by its name, a claim's volume counts as in use. As in Kubernetes, the image's files are
  // not copied into it.
  const isNamed = volume.type === "claim" && subPath === undefined;
  const source = isNamed ? claimVolume(pod, volume.claimName) : sourcePath(pod, mount);
  const flags = [mount.isReadOnly ? "ro" : "rw"];
  if (isNamed) flags.push("nocopy");
  else if (mount.followsHost) flags.push("rslave");
  // The runtime labels a claim's volume when it creates it. A hostPath is not the store's to
  // change.
  if (volume.type !== "claim" && volume.type !== "host") flags.push(relabel);
  return `--volume=${source}:${mount.path}:${flags.join(",")}`;
}

function sourcePath(pod: Pod, { volume, subPath = "" }: ResolvedMount): string {
  return join(volumeDirectory(pod, volume), subPath);
}

/** For a claim, this is a link to the directory of its named volume. */
function volumeDirectory(pod: Pod, volume: Volume): string {
  if (volume.type === "host") return volume.path;
  return join(pod.directory, volume.type === "files" ? "" : "_volumes", volume.name);
}

function claimVolume({ ref, context }: Pod, claimName: string): string {
  return hostNameOf({ ...ref, name: claimName }, context.prefix);
}
