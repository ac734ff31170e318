/** Makes systemd run the units that are rendered from a resource, and removes them again. */

import { rm } from "node:fs/promises";
import { join } from "node:path";
import { ForeignObjectError } from "@engenho/sdk";
import { writeData } from "../data-files.ts";
import type { Manager } from "../manager.ts";
import { OperationQueue, retryUntilAborted } from "../operations.ts";
import type { Rendered, Renderer, Unit } from "../unit.ts";
import type { UnitFiles, WrittenUnit } from "../unit-files.ts";

export interface UnitRunnerParts {
  readonly files: UnitFiles;
  /** The directory for the files that programs read. Undefined for user units. */
  readonly data: string | undefined;
  readonly manager: Manager;
  /** The prefix of all unit names of the store. */
  readonly prefix: string;
  readonly renderer: Pick<Renderer, "mainOf">;
  /** Whether unit files that are not the store's are overwritten. */
  readonly adopt: boolean;
  /** Whether to reload, start and stop units. If false, only files change. */
  readonly autoReload: boolean;
}

/** Runs one operation at a time for each resource. */
export class UnitRunner {
  /** The units that systemd refused to start on the last attempt, with its reasons. */
  readonly refused: Map<string, string> = new Map();
  readonly #parts: UnitRunnerParts;
  readonly #closing = new AbortController();
  readonly #queue = new OperationQueue();

  constructor(parts: UnitRunnerParts) {
    this.#parts = parts;
  }

  /** The main unit names of all resources that have at least one unit file. */
  list(): readonly string[] {
    const { files, prefix, renderer } = this.#parts;
    const names = files.list((name) => name.startsWith(prefix));
    return [...new Set(names.map((name) => renderer.mainOf(name)))];
  }

  /** @throws ForeignObjectError If a unit that is not the store's has one of these units' names. */
  checkOwnership(units: readonly Unit[]): void {
    const { files, adopt } = this.#parts;
    const [foreign] = units.flatMap((unit) => files.findForeign(unit) ?? []);
    if (foreign === undefined || adopt) return;
    throw new ForeignObjectError(
      `${foreign} is not this store's; to overwrite it, set adopt: true (in an address: ?adopt=true)`,
    );
  }

  /**
   * Writes and starts a resource's units, and resolves when systemd has queued the job. Unchanged units keep running.
   *
   * @param render Called after all earlier operations on this name have ended.
   */
  run(name: string, revision: string, render: () => Rendered | undefined): Promise<void> {
    return this.#queue.enqueue(name, () => this.#run(name, render(), revision));
  }

  /** Stops a main unit and the units that belong to it, and removes their files. Retries until it succeeds or is closed. */
  remove(name: string): Promise<void> {
    const { signal } = this.#closing;
    return this.#queue.enqueue(name, () => retryUntilAborted(() => this.#remove(name), signal));
  }

  /** Stops waiting for units to stop. */
  close(): void {
    this.#closing.abort();
  }

  /**
   * Enabling is the last step, so a unit without its links is one whose apply was interrupted. A unit that was written for the
   * same revision with different text, for example by an older release, is not restarted.
   */
  async #run(name: string, rendered: Rendered | undefined, revision: string): Promise<void> {
    if (rendered === undefined) return;
    const { files, data, manager, autoReload } = this.#parts;
    const previous = files.read(name);
    const isOutdated = previous !== undefined && previous.revision !== revision;
    const [main, ...others] = rendered.units;
    if (main === undefined || rendered.waitsFor !== undefined) {
      if (isOutdated) await this.#remove(name);
      return;
    }

    const textsOnDisk = rendered.units.map((unit) => files.read(unit.name)?.text);
    const isUnchanged = rendered.units.every(({ text }, index) => textsOnDisk[index] === text);
    const needsRestart = !isUnchanged && (isOutdated || textsOnDisk.includes(undefined));
    if (isOutdated && !isUnchanged) {
      // A group of units is stopped as a whole, while the old files still say how to stop them.
      if (others.length > 0) await this.#remove(name);
      else await manager.disable(name);
    }
    if (data && rendered.data) await writeData(join(data, name), rendered.data);
    if (!isUnchanged) {
      for (const unit of [...others, main]) await files.write(unit, revision);
    }

    const needsStart = needsRestart || this.refused.has(name);
    if (autoReload) await this.#reloadIfStale(name, isUnchanged);
    const linksToCreate = needsStart ? main.links : files.missingLinks(main);
    if (linksToCreate.length === 0) return;
    const runsCurrentFile = !needsRestart && (await this.#wasStartedAfter(name, previous));
    const verb = runsCurrentFile ? "Start" : "Restart";
    const refusal = autoReload ? await manager.start(name, verb) : undefined;
    // Another unit may have taken this unit's alias in the meantime.
    this.checkOwnership([main]);
    files.enable(main);
    if (refusal === undefined) this.refused.delete(name);
    else this.refused.set(name, `systemd refused to start it: ${refusal}`);
  }

  async #wasStartedAfter(name: string, file: WrittenUnit | undefined): Promise<boolean> {
    const microseconds = await this.#parts.manager.property<bigint>(name, "InactiveExitTimestamp");
    return Number(microseconds ?? 0n) / 1_000 > (file?.mtimeMs ?? 0);
  }

  /** Even an unchanged file needs a reload if a crash came between write and reload. A unit that is not loaded needs none. */
  async #reloadIfStale(name: string, isUnchanged: boolean): Promise<void> {
    const isStale = await this.#parts.manager.property<boolean>(name, "NeedDaemonReload");
    // systemd compares mtimes, and two writes within a few milliseconds can have the same one.
    if (isStale === true || (isStale === false && !isUnchanged)) await this.#parts.manager.reload();
  }

  async #remove(main: string): Promise<void> {
    const { files, data, manager, renderer, autoReload } = this.#parts;
    const names = files.list((name) => renderer.mainOf(name) === main);
    this.refused.delete(main);
    if (files.read(main)?.text.includes("[Install]") === true) await manager.disable(main);
    // Stop the units while their files exist, so that their stop commands run.
    const isLoaded = autoReload && names.length > 0 && (await manager.find(main)) !== undefined;
    if (isLoaded) await manager.stop(main, this.#closing.signal);
    if (this.#closing.signal.aborted) return;
    if (isLoaded) await Promise.all(names.map((name) => manager.resetFailed(name)));
    if (data) await rm(join(data, main), { recursive: true, force: true });
    // The main unit goes last, so that the next open can find whatever a crash leaves.
    const mainLast = names.toSorted((a, b) => Number(a === main) - Number(b === main));
    for (const name of mainLast) {
      if (files.hasDropIns(name)) await manager.revert(name);
      files.remove(name);
    }
    if (isLoaded) await manager.reload();
  }
}
