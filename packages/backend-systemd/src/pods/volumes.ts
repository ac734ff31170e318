/** A Pod's volumes: host directories, empty directories, and the files of ConfigMaps and Secrets. */

import type { Lookups } from "./configuration.ts";
import { dnsLabel, type Volume, volumePath, type Volumes } from "./container.ts";
import type { Fields } from "./fields.ts";

/**
 * @param dataDirectory The Pod's data directory, as the container runtime sees it.
 * @param data Receives the files of ConfigMaps and Secrets, by path relative to that directory.
 */
export function readVolumes(
  spec: Fields,
  dataDirectory: string,
  lookups: Lookups,
  data: Map<string, Uint8Array>,
): Volumes {
  const volumes = new Map<string, Volume>();
  for (const volume of spec.list("volumes")) {
    const name = volume.required("name", dnsLabel);
    const hostPath = volume.fields("hostPath");
    const configMap = volume.fields("configMap");
    const secret = volume.fields("secret");
    // Reading it allows the field, and makes `end` refuse any option inside it.
    volume.fields("emptyDir");
    const selector = configMap ?? secret;
    if (selector === undefined) {
      // An empty directory is outside the data directory, in which all files that were not rendered get deleted.
      const source = hostPath?.required("path", volumePath) ?? `${dataDirectory}_${name}.empty`;
      volumes.set(name, { source, isEmpty: hostPath === undefined });
      continue;
    }
    const kind = configMap === undefined ? "Secret" : "ConfigMap";
    const sourceName = selector.required(configMap === undefined ? "secretName" : "name");
    const files = lookups.all(kind, sourceName, selector.flag("optional") ?? false);
    data.set(`${name}/`, new Uint8Array());
    for (const [key, bytes] of files) data.set(`${name}/${key}`, bytes);
    volumes.set(name, { source: `${dataDirectory}/${name}`, isReadOnly: true });
  }
  return volumes;
}
