/** The volumes of a pod: directories of the host, empty ones, and what ConfigMaps and Secrets hold. */

import type { Lookups } from "./configuration.ts";
import { label, volumePath, type Volume, type Volumes } from "./container.ts";
import type { Fields } from "./fields.ts";
import type { PodPlace } from "./render-pod.ts";

/** @param data Gets the files of ConfigMaps and Secrets, by path. */
export function readVolumes(
  spec: Fields,
  { data: directory }: PodPlace,
  lookups: Lookups,
  data: Map<string, Uint8Array>,
): Volumes {
  const volumes = new Map<string, Volume>();
  for (const volume of spec.list("volumes")) {
    const name = volume.required("name", label);
    const [host, map, secret] = ["hostPath", "configMap", "secret", "emptyDir"].map((type) =>
      volume.fields(type),
    );
    const from = map ?? secret;
    if (from !== undefined) {
      const source = from.required(map === undefined ? "secretName" : "name");
      const kind = map === undefined ? "Secret" : "ConfigMap";
      const found = lookups.all(kind, source, from.flag("optional") ?? false);
      data.set(`${name}/`, new Uint8Array());
      for (const [key, bytes] of found) data.set(`${name}/${key}`, bytes);
      volumes.set(name, { source: `${directory}/${name}`, isReadOnly: true });
    } else {
      // Beside the pod's data, which is kept equal to what is rendered.
      const source = host?.required("path", volumePath) ?? `${directory}_${name}.empty`;
      volumes.set(name, { source, isEmpty: host === undefined });
    }
  }
  return volumes;
}
