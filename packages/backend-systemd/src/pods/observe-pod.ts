/** Collects what the host knows about a Pod: the script's records, and the state of its units. */

import type { SupervisorParts } from "../supervisor.ts";
import { hasLegacyUnits, recordFromSystemd } from "./legacy-units.ts";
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
  readonly hasLegacyUnits: boolean;
  readonly containers: readonly ObservedContainer[];
}

/** Changes nothing. */
export async function observePod(
  pod: Pod,
  { root, files, manager }: SupervisorParts,
): Promise<ObservedPod> {
  const directory = new PodDirectory(root, pod.name);
  const isLegacy = hasLegacyUnits(files.read(sandboxUnitName(pod.name)));
  if (directory.isBeingReplaced()) {
    // The end of the old containers must not look like the end of the new ones.
    const containers = pod.spec.containers.map((container) => ({
      container,
      isDone: false,
      unitState: "activating",
    }));
    return { pod, hasLegacyUnits: false, isFinished: false, containers };
  }
  const observeContainer = async (container: Container): Promise<ObservedContainer> => {
    // The unit is read first. The script records a run before the unit becomes active, and its end
    // before it becomes inactive.
    const unitState =
      (await manager.property<string>(containerUnitName(pod, container), "ActiveState")) ??
      "inactive";
    const record = isLegacy
      ? await recordFromSystemd(pod, container, manager)
      : directory.container(container.name);
    return { ...record, container, unitState };
  };
  const sandbox = directory.sandbox();
  const containers = await Promise.all(pod.spec.containers.map(observeContainer));
  return { ...sandbox, pod, hasLegacyUnits: isLegacy, containers };
}

export function hasStopped({ unitState }: ObservedContainer): boolean {
  return unitState === "inactive" || unitState === "failed";
}

export function hasSucceeded({ run, hasFailed }: ObservedContainer): boolean {
  return run?.end?.exitCode === 0 && hasFailed !== true;
}
