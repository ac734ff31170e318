/** A Pod's volumes. */

import { type FileSource, readFileSources } from "./file-sources.ts";
import type { Fields } from "./fields.ts";
import { dnsLabel, dnsSubdomain, volumePath } from "./patterns.ts";

type VolumeSource =
  | { readonly type: "empty" }
  | { readonly type: "memory"; readonly sizeBytes: number | undefined }
  | { readonly type: "host"; readonly path: string; readonly pathType: string }
  | { readonly type: "claim"; readonly claimName: string; readonly isReadOnly: boolean }
  | { readonly type: "files"; readonly sources: readonly FileSource[] };

export type Volume = VolumeSource & { readonly name: string };

const hostPathTypes = [
  "DirectoryOrCreate",
  "Directory",
  "FileOrCreate",
  "File",
  "Socket",
  "CharDevice",
  "BlockDevice",
];

export function readVolumes(spec: Fields, containerNames: readonly string[]): readonly Volume[] {
  const volumes = new Map<string, Volume>();
  for (const volume of spec.list("volumes")) {
    const name = volume.required("name", dnsLabel);
    if (volumes.has(name)) volume.refuse("name", "is already the name of another volume");
    volumes.set(name, { name, ...readSource(volume, containerNames) });
  }
  return [...volumes.values()];
}

/** Reads the first source that is set. A second one is not read, and so is refused. */
function readSource(volume: Fields, containerNames: readonly string[]): VolumeSource {
  const sources = readFileSources(volume, containerNames);
  if (sources !== undefined) return { type: "files", sources };

  const host = volume.fields("hostPath");
  if (host !== undefined) {
    const pathType = host.oneOf("type", ...hostPathTypes) ?? "";
    return { type: "host", path: host.required("path", volumePath), pathType };
  }

  const claim = volume.fields("persistentVolumeClaim");
  if (claim !== undefined) {
    const claimName = claim.required("claimName", dnsSubdomain);
    return { type: "claim", claimName, isReadOnly: claim.flag("readOnly") ?? false };
  }

  // As in Kubernetes, a volume without a source is an empty directory.
  const empty = volume.fields("emptyDir");
  if (empty?.oneOf("medium", "Memory") === "Memory")
    return { type: "memory", sizeBytes: empty.quantity("sizeLimit") };
  empty?.ignoreWithWarning("sizeLimit", "disk usage is not measured");
  return { type: "empty" };
}
