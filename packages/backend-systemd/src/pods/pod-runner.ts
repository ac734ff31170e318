/** Installs, updates and removes a Pod's units and files. */

import { DecimalNumber, ForeignObjectError } from "@engenho/sdk";
import type { SupervisorParts } from "../supervisor.ts";
import type { Unit } from "../unit.ts";
import { ClaimHolder } from "./claim-holder.ts";
import { writeData } from "./data-files.ts";
import { hasLegacyUnits, writeEnvironmentFiles } from "./legacy-units.ts";
import {
  containerUnitName,
  isMarkedForDeletion,
  type Pod,
  podNameOfUnit,
  sandboxUnitName,
  wasCountedByJob,
} from "./pod.ts";
import { PodDirectory } from "./pod-directory.ts";
import { claimVolumes } from "./render/mount-steps.ts";
import type { PodFiles } from "./render/pod-files.ts";
import { renderUnits, stopTimeout } from "./render/units.ts";
import type { Container } from "./spec/container.ts";
import { type SpecChange, specChange } from "./spec-change.ts";

/**
 * Why a Pod is brought up to date. Only `repair`, which is a restore or an apply of the unchanged
 * manifest, undoes what an administrator did to its units.
 */
export type Occasion = "update" | "repair";

/** How a Pod differs from what the host has. */
interface Comparison {
  /** The spec that the host runs, if it was recorded. */
  readonly installed: string | undefined;
  readonly isLegacy: boolean;
  readonly change: SpecChange;
  /** Whether the host's Pod must be removed first. */
  readonly isReplaced: boolean;
  /** Whether the Pod is installed from scratch. */
  readonly isNew: boolean;
}

/** The caller runs one operation at a time for each Pod. */
export class PodRunner {
  readonly #parts: SupervisorParts;
  readonly #closing: AbortSignal;

  /** @param closing Ends the waiting for units to stop. */
  constructor(parts: SupervisorParts, closing: AbortSignal) {
    this.#parts = parts;
    this.#closing = closing;
  }

  /** The names of the Pods that have at least one unit file. */
  list(): readonly string[] {
    const { files, prefix } = this.#parts;
    const units = files.list((name) => name.startsWith(prefix));
    return [...new Set(units.map((name) => podNameOfUnit(name, prefix)))];
  }

  /**
   * @throws ForeignObjectError If a unit that is not the store's has the name of one of the Pod's
   *   units.
   */
  checkOwnership(pod: Pod): void {
    const { files, adopt } = this.#parts;
    const [foreign] = renderUnits(pod).flatMap((unit) => files.findForeign(unit) ?? []);
    if (foreign === undefined || adopt) return;
    throw new ForeignObjectError(
      `${foreign} is not this store's; to overwrite it, set adopt: true (in an address: ?adopt=true)`,
    );
  }

  /**
   * Resolves when systemd has queued the jobs. Returns why the Pod does not run, if the store knows
   * of a reason.
   */
  async run(pod: Pod, podFiles: PodFiles, occasion: Occasion): Promise<string | undefined> {
    const { root, files } = this.#parts;
    const directory = new PodDirectory(root, pod.name);
    const sandbox = files.read(sandboxUnitName(pod.name));
    if (isMarkedForDeletion(pod)) {
      if (sandbox !== undefined) await this.#terminate(pod, directory);
      return undefined;
    }

    const { installed, isLegacy, change, isReplaced, isNew } = this.#compare(pod, occasion);
    if (isReplaced) {
      await directory.markReplaced();
      await this.#uninstall(pod.name);
    }
    // A Pod that has ended does not wait for its ConfigMaps, which may be gone for good.
    const hasEnded = pod.exportedPhase !== undefined || (pod.isRestored && wasCountedByJob(pod));
    if (isNew && !hasEnded && podFiles.problems.length > 0) return podFiles.problems[0];

    await directory.create();
    for (const volume of podFiles.volumes) await writeData(directory.path, volume);
    let refusal: string | undefined;
    if (isLegacy && !isReplaced) {
      await writeEnvironmentFiles(directory, podFiles);
      // These units do not record that a container has done its work, so a start would run it
      // again.
      if (occasion === "repair" && pod.spec.restartPolicy === "Always")
        refusal = await this.#start(renderUnits(pod)[0]);
    } else {
      if (hasEnded) await directory.markEndedEarlier(pod.exportedPhase);
      await writeData(directory.path, podFiles.run);
      refusal = await this.#installUnits(
        pod,
        directory,
        isNew || installed === undefined || occasion === "repair",
      );
      if (change.type === "images" && !isNew)
        await this.#swapImages(pod, directory, change.containers);
      await this.#updateHolder(pod, directory);
    }
    if (isNew || installed === undefined || change.type !== "none")
      await directory.setInstalledSpec(pod.specJson);
    return refusal && `systemd refused to start it: ${refusal}`;
  }

  /** Whether `run` would install the Pod from scratch. Changes nothing. */
  isNew(pod: Pod): boolean {
    return this.#compare(pod, "update").isNew;
  }

  /** What an administrator has done to the Pod's units, by unit name. Changes nothing. */
  drift(pod: Pod): ReadonlyMap<string, string> {
    const { root, files } = this.#parts;
    const drift = new Map<string, string>();
    const units = renderUnits(pod);
    const [main] = units;
    const sandbox = files.read(main.name);
    if (sandbox === undefined && new PodDirectory(root, pod.name).installedSpec() === undefined)
      return drift;
    if (files.missingLinks(main).length > 0) drift.set(main.name, "it is disabled");
    if (hasLegacyUnits(sandbox)) return drift;
    for (const unit of units) {
      const written = files.read(unit.name);
      if (written === undefined) drift.set(unit.name, "its file is missing or masked");
      // An intact file with another text is that of an earlier release.
      else if (!written.isIntact && !isSameText(written.text, unit.text))
        drift.set(unit.name, "its file was edited");
    }
    return drift;
  }

  /** Raises the units' time limit for a stop, if it is too short for this grace period. */
  async allowGracePeriod(pod: Pod, seconds: number): Promise<void> {
    const { files, manager, autoReload } = this.#parts;
    const units = pod.spec.containers.map((container) => containerUnitName(pod, container));
    const written = units.filter((name) => files.read(name) !== undefined);
    if (seconds <= pod.spec.graceSeconds || written.length === 0 || !autoReload) return;
    const text = `[Service]\n${stopTimeout(seconds)}\n`;
    for (const name of written)
      await files.write({ name: `${name}.d/grace-period.conf`, text, links: [] }, pod.revision);
    await manager.reload();
  }

  /** Kills the containers that are waiting out their grace period. */
  async killStopping(podName: string): Promise<void> {
    const { manager } = this.#parts;
    for (const name of this.#unitsOf(podName)) {
      const state = await manager.property<string>(name, "SubState");
      // A unit that was stopped while it was starting waits in stop-sigterm.
      const isStopping = state === "stop" || state === "stop-sigterm";
      if (isStopping && name !== sandboxUnitName(podName)) await manager.kill(name);
    }
  }

  /**
   * Stops the Pod, and removes its units and its directory. The volumes of its claims stay, but a
   * prune no longer spares them.
   *
   * @param whenStopped Called while the records of the containers still exist.
   */
  async remove(podName: string, whenStopped: () => Promise<void>): Promise<void> {
    await this.#uninstall(podName, async () => {
      await whenStopped();
      await new ClaimHolder(this.#parts, podName).release(this.#closing);
    });
  }

  async #uninstall(podName: string, whenStopped?: () => Promise<void>): Promise<void> {
    const { root, files, manager, autoReload } = this.#parts;
    const main = sandboxUnitName(podName);
    const names = this.#unitsOf(podName);
    if (files.read(main) !== undefined) await manager.disable(main);
    // Stop the units while their files exist, so that their stop commands run.
    const isLoaded = autoReload && names.length > 0 && (await manager.find(main)) !== undefined;
    if (isLoaded) {
      await manager.stop(main, this.#closing);
      await Promise.all(names.map((name) => manager.stop(name, this.#closing)));
    }
    if (!this.#closing.aborted) await whenStopped?.();
    if (this.#closing.aborted) return;
    if (isLoaded) await Promise.all(names.map((name) => manager.resetFailed(name)));
    await new PodDirectory(root, podName).remove();
    // The sandbox's unit goes last, so that the next open can find whatever a crash leaves.
    for (const name of names.toSorted((a, b) => Number(a === main) - Number(b === main))) {
      if (files.hasDropIns(name)) await manager.revert(name);
      files.remove(name);
    }
    if (isLoaded) await manager.reload();
  }

  async #updateHolder(pod: Pod, directory: PodDirectory): Promise<void> {
    const holder = new ClaimHolder(this.#parts, pod.name);
    if (claimVolumes(pod).length === 0) return await holder.release(this.#closing);
    // Until its first start has ended, the sandbox creates the holder itself.
    const { hostIp, isFinished } = directory.sandbox();
    if (hostIp !== undefined || isFinished) await holder.ensure(pod);
  }

  #compare(pod: Pod, occasion: Occasion): Comparison {
    const directory = new PodDirectory(this.#parts.root, pod.name);
    const sandbox = this.#parts.files.read(sandboxUnitName(pod.name));
    const installed = directory.installedSpec();
    const isLegacy = hasLegacyUnits(sandbox);
    const change = specChange(pod, installed, sandbox);
    const canSwapImages = installed !== undefined && !isLegacy && !directory.sandbox().isFinished;
    const isReplaced =
      change.type === "other" ||
      (change.type === "images" && !canSwapImages) ||
      directory.wasTerminated() ||
      directory.isBeingReplaced() ||
      (isLegacy &&
        !this.#hasAllLegacyUnits(pod) &&
        (occasion === "repair" || this.#isEnabled(pod)));
    const isNew = isReplaced || (sandbox === undefined && installed === undefined);
    return { installed, isLegacy, change, isReplaced, isNew };
  }

  /**
   * As a kubelet does, stops a Pod that only finalizers keep. Its status and logs stay until it is
   * deleted.
   */
  async #terminate(pod: Pod, directory: PodDirectory): Promise<void> {
    const grace = pod.metadata.get("deletionGracePeriodSeconds");
    const isFirst = !directory.wasTerminated();
    if (grace instanceof DecimalNumber && /^\d{1,9}$/.test(grace.text)) {
      // A stop in progress can only be shortened, so the units' time limit is set once.
      await directory.setGracePeriod(Number(grace.text));
      if (isFirst) await this.allowGracePeriod(pod, Number(grace.text));
    }
    if (isFirst) await directory.markTerminated();
    if (this.#parts.autoReload) await this.#parts.manager.requestStop(sandboxUnitName(pod.name));
  }

  /**
   * @param overwrites Whether edited and outdated files are overwritten and the Pod is started.
   *   Missing files are always written.
   */
  async #installUnits(
    pod: Pod,
    directory: PodDirectory,
    overwrites: boolean,
  ): Promise<string | undefined> {
    const { files } = this.#parts;
    const [main, ...others] = renderUnits(pod);
    const toWrite = [...others, main].filter((unit) => {
      const written = files.read(unit.name);
      return written === undefined || (overwrites && !isSameText(written.text, unit.text));
    });
    if (toWrite.length === 0 && !overwrites) return undefined;
    this.checkOwnership(pod);
    for (const unit of toWrite) await files.write(unit, pod.revision);
    if (!overwrites && !this.#isEnabled(pod)) return undefined;
    if (directory.sandbox().isFinished) {
      // It would otherwise look as if an administrator had disabled it.
      await this.#enable(main);
      return undefined;
    }
    return await this.#start(main, {
      hasNewFiles: toWrite.length > 0,
      wasIncomplete: directory.installedSpec() === undefined,
    });
  }

  /**
   * Enables the sandbox's unit and starts it, which also starts any of its containers that have
   * stopped.
   */
  async #start(
    main: Unit,
    { hasNewFiles = false, wasIncomplete = false } = {},
  ): Promise<string | undefined> {
    const { manager, autoReload } = this.#parts;
    await this.#enable(main);
    if (!autoReload) return undefined;
    // A unit that is not loaded is read when it starts.
    const isStale = await manager.property<boolean>(main.name, "NeedDaemonReload");
    if (isStale === true || (isStale === false && hasNewFiles)) await manager.reload();
    // After a power loss, the boot may be failing to start the Pod because its script was missing.
    // A start would be merged into that job, and fail with it.
    const state = wasIncomplete ? await manager.property<string>(main.name, "SubState") : undefined;
    const mayBeFailing = state !== undefined && /^(condition|stop|final)/.test(state);
    return await manager.start(main.name, mayBeFailing ? "Restart" : "Start");
  }

  async #enable(main: Unit): Promise<void> {
    const { files } = this.#parts;
    if (files.missingLinks(main).length === 0) return;
    files.enable(main);
    // A link that a power loss removes would look like the work of an administrator, and would not
    // be restored.
    await files.sync();
  }

  /**
   * As in Kubernetes, only these containers restart, and one that has done its work does not run
   * again.
   */
  async #swapImages(
    pod: Pod,
    directory: PodDirectory,
    containers: readonly Container[],
  ): Promise<void> {
    const { manager, autoReload } = this.#parts;
    for (const container of containers) {
      if (!autoReload || directory.container(container.name).isDone) continue;
      await directory.markNewImage(container.name);
      await manager.start(containerUnitName(pod, container), "Restart");
    }
  }

  #isEnabled(pod: Pod): boolean {
    return this.#parts.files.missingLinks(renderUnits(pod)[0]).length === 0;
  }

  /** In legacy Pods, init containers and probes have no units. */
  #hasAllLegacyUnits(pod: Pod): boolean {
    const containers = pod.spec.containers.filter(({ isInit }) => !isInit);
    return containers.every(
      (each) => this.#parts.files.read(containerUnitName(pod, each)) !== undefined,
    );
  }

  #unitsOf(podName: string): readonly string[] {
    return this.#parts.files.list(
      (name) => name === sandboxUnitName(podName) || name.startsWith(`${podName}_`),
    );
  }
}

/**
 * Ignores the description, whose hash also changes with details of the spec that do not affect the
 * units.
 */
function isSameText(a: string, b: string): boolean {
  const description = /^Description=.*/m;
  return a.replace(description, "") === b.replace(description, "");
}
