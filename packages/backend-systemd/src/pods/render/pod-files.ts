/**
 * Everything in a Pod's directory that follows from the store: the script, its settings, and the
 * files of volumes.
 */

import type { FindConfiguration } from "../configuration.ts";
import type { DataDirectory, DataFile } from "../data-files.ts";
import type { Pod } from "../pod.ts";
import { podScript } from "../pod-script.ts";
import type { Variable } from "../spec/expansion.ts";
import { renderContainerSettings } from "./container-settings.ts";
import { renderSandboxSettings } from "./sandbox-settings.ts";
import { renderVolumeFiles } from "./volume-files.ts";

export interface PodFiles {
  /** The complete volumes. One whose ConfigMap or Secret is missing keeps the files that it has. */
  readonly volumes: readonly DataDirectory[];
  /** The script and its settings. */
  readonly run: DataDirectory;
  /** The variables of each container that has all of them, by its name. */
  readonly variables: ReadonlyMap<string, ReadonlyMap<string, Variable>>;
  /** Why the Pod cannot start with the current ConfigMaps and Secrets. */
  readonly problems: readonly string[];
}

export function renderPodFiles(pod: Pod, find: FindConfiguration): PodFiles {
  const settings = pod.spec.containers.map((container) => ({
    name: container.name,
    ...renderContainerSettings(pod, container, find),
  }));
  const mountPoints = settings.flatMap((each) => each.mountPoints);

  const problems: string[] = [];
  const volumes: DataDirectory[] = [];
  for (const volume of pod.spec.volumes) {
    if (volume.type !== "files") continue;
    const rendered = renderVolumeFiles(pod, volume.sources, find);
    problems.push(...rendered.problems);
    if (rendered.problems.length > 0) continue;
    const kept = mountPoints.filter(({ outer }) => outer.volume === volume).map(({ path }) => path);
    volumes.push({
      name: volume.name,
      files: rendered.files,
      group: pod.spec.security.fsGroup,
      kept,
    });
  }
  problems.push(...settings.flatMap((each) => each.problems));

  const files = new Map([
    ["pod.conf", privateFile(renderSandboxSettings(pod))],
    ...settings.map(({ name, text }) => [`container-${name}.conf`, privateFile(text)] as const),
    ["pod.sh", privateFile(podScript())],
  ]);
  const complete = settings.filter((each) => each.problems.length === 0);
  const variables = new Map(complete.map((each) => [each.name, each.variables]));
  return { volumes, run: { name: "_run", files }, variables, problems };
}

function privateFile(text: string): DataFile {
  return { bytes: Buffer.from(text), mode: 0o600 };
}
