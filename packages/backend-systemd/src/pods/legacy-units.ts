/**
 * Pods whose units an earlier release wrote. Those units call the container runtime directly and
 * record nothing. Such a Pod keeps its units until its spec changes, so that an upgrade restarts
 * nothing.
 */

import { join } from "node:path";
import { replaceFile } from "@engenho/sdk/files";
import type { Manager } from "../manager.ts";
import type { WrittenUnit } from "../unit-files.ts";
import { containerUnitName, type Pod, sandboxUnitName } from "./pod.ts";
import type { ContainerRecord, PodDirectory } from "./pod-directory.ts";
import type { PodFiles } from "./render/pod-files.ts";
import { scriptPath } from "./render/units.ts";
import type { Container } from "./spec/container.ts";

export function hasLegacyUnits(sandbox: WrittenUnit | undefined): boolean {
  return sandbox !== undefined && !sandbox.text.includes(`/${scriptPath} `);
}

/**
 * Writes the files from which those units read variables. A container whose variables do not fit
 * keeps its file.
 */
export async function writeEnvironmentFiles(
  directory: PodDirectory,
  { variables }: PodFiles,
): Promise<void> {
  for (const [container, byName] of variables) {
    const lines = [...byName].map(([name, { text }]) => `${name}=${text}`);
    if (lines.some((line) => /[\r\n]/.test(line))) continue;
    const bytes = Buffer.from(lines.map((line) => `${line}\n`).join(""));
    await replaceFile(join(directory.path, `${container}.env`), bytes);
  }
}

/** The properties of a service that describe its latest run. Times are in microseconds. */
interface RunProperties {
  readonly ActiveState: string;
  readonly NRestarts?: number;
  readonly ExecMainStatus?: number;
  readonly ExecMainExitTimestamp?: bigint;
  readonly InactiveExitTimestamp?: bigint;
}

/** Derives a container's record from what systemd knows. */
export async function recordFromSystemd(
  pod: Pod,
  container: Container,
  manager: Manager,
): Promise<ContainerRecord> {
  // Init containers run while the sandbox's unit starts.
  const name = container.isInit ? sandboxUnitName(pod.name) : containerUnitName(pod, container);
  const unit: RunProperties | undefined = await manager.properties(name, "Service");
  const started = Number(unit?.InactiveExitTimestamp ?? 0n);
  if (unit === undefined || started === 0) return { isDone: false };
  const restarts = container.isInit ? 0 : (unit.NRestarts ?? 0);
  const hasStopped = unit.ActiveState === "inactive" || unit.ActiveState === "failed";
  if (container.isInit) {
    if (unit.ActiveState === "activating") return { isDone: false };
    return {
      isDone: true,
      run: endedRun(restarts, started, started, unit.ActiveState === "failed" ? 1 : 0),
    };
  }
  const exited = Number(unit.ExecMainExitTimestamp ?? 0n);
  if (!hasStopped && exited === 0)
    return { isDone: false, run: { restarts, started, end: undefined } };
  const exitCode = unit.ExecMainStatus ?? 0;
  const { restartPolicy } = pod.spec;
  const isLastRun = restartPolicy === "Never" || (restartPolicy === "OnFailure" && exitCode === 0);
  return {
    isDone: hasStopped && isLastRun,
    run: endedRun(restarts, started, exited || started, exitCode),
  };
}

function endedRun(
  restarts: number,
  started: number,
  time: number,
  exitCode: number,
): ContainerRecord["run"] {
  return {
    restarts,
    started,
    end: { time, exitCode, reason: exitCode === 0 ? "Completed" : "Error" },
  };
}
