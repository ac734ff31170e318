/** Collects what the host knows about a Pod: the script's records, and the state of its units. */

import type { SupervisorParts } from "../supervisor.ts";
import { hasFirstLayout, recordFromSystemd } from "./first-layout.ts";
import { containerUnitName, type Pod, sandboxUnitName } from "./pod.ts";
import { type ContainerRecord, PodDirectory, type SandboxRecord } from "./pod-directory.ts";
import type { Container } from "./spec/container.ts";

export interface ObservedContainer extends ContainerRecord {
  readonly container: Container;
  /** systemd's `ActiveState` of its unit. */
  readonly unitState: string;
}

export interface ObservedPod extends SandboxRecord {
  readonly pod: Pod;
  readonly hasFirstLayout: boolean;
  readonly containers: readonly ObservedContainer[];
}

/** Changes nothing. */
export async function observePod(
  pod: Pod,
  { root, files, manager }: SupervisorParts,
): Promise<ObservedPod> {
  const directory = new PodDirectory(root, pod.name);
  const isFirstLayout = hasFirstLayout(files.read(sandboxUnitName(pod.name)));
  const observeContainer = async (container: Container): Promise<ObservedContainer> => {
    // The unit is read first. The script records a run before the unit becomes active, and its end before it becomes inactive.
    const unitState =
      (await manager.property<string>(containerUnitName(pod, container), "ActiveState")) ??
      "inactive";
    const record = isFirstLayout
      ? await recordFromSystemd(pod, container, manager)
      : directory.container(container.name);
    return { ...record, container, unitState };
  };
  const sandbox = directory.sandbox();
  const containers = await Promise.all(pod.spec.containers.map(observeContainer));
  return { ...sandbox, pod, hasFirstLayout: isFirstLayout, containers };
}

export function hasStopped({ unitState }: ObservedContainer): boolean {
  return unitState === "inactive" || unitState === "failed";
}
