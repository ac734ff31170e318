/** Has systemd run what is rendered of a resource, and nothing else under its name. */

import { rm } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { ForeignObjectError } from "@engenho/sdk";
import { writeData } from "./data-files.ts";
import type { Manager } from "./manager.ts";
import type { Rendered, Renderer, Unit } from "./unit.ts";
import type { UnitFiles } from "./unit-files.ts";

export interface UnitRunnerParts {
  readonly files: UnitFiles;
  /** The directory of what programs read. A user's units have none. */
  readonly data: string | undefined;
  readonly manager: Manager;
  /** Stands before the names of all units of the store. */
  readonly prefix: string;
  readonly renderer: Pick<Renderer, "mainOf">;
  /** Whether unit files of others are written over. */
  readonly adopt: boolean;
  /** Whether systemd is told to reload, start and stop; otherwise only files change. */
  readonly autoReload: boolean;
}

/** Does one thing at a time for each resource. */
export class UnitRunner {
  /** Units that systemd would not start when it was last asked to, each with the reason. */
  readonly refused: Map<string, string> = new Map();
  readonly #parts: UnitRunnerParts;
  readonly #closing = new AbortController();
  readonly #busy = new Map<string, Promise<void>>();

  constructor(parts: UnitRunnerParts) {
    this.#parts = parts;
  }

  /** The first units of all resources that have left any here. */
  list(): readonly string[] {
    const { files, prefix, renderer } = this.#parts;
    const names = files.list((name) => name.startsWith(prefix));
    return [...new Set(names.map((name) => renderer.mainOf(name)))];
  }

  /** @throws ForeignObjectError where a unit of others has the name of one of these. */
  admit(units: readonly Unit[]): void {
    const { files, adopt } = this.#parts;
    const [foreign] = units.flatMap((unit) => files.findForeign(unit) ?? []);
    if (foreign !== undefined && !adopt)
      throw new ForeignObjectError(`${foreign} is not this store's; adopt: true writes over it`);
  }

  /**
   * Resolves when systemd has taken the job. What runs already as it is rendered goes on.
   *
   * @param render Called when everything before has been done for this name.
   */
  run(name: string, revision: string, render: () => Rendered | undefined): Promise<void> {
    return this.#inTurn(name, () => this.#run(name, render(), revision));
  }

  /** Stops a unit with those that belong to it, and removes all that there is of them. Tries until it has, or is closed. */
  take(name: string): Promise<void> {
    const { signal } = this.#closing;
    return this.#inTurn(name, async () => {
      for (let pause = 50; ; pause = Math.min(2 * pause, 10_000))
        try {
          return await this.#take(name);
        } catch (error) {
          if (signal.aborted) throw error;
          await sleep(pause, undefined, { signal }).catch(() => undefined);
        }
    });
  }

  /** Waits for nothing any more. */
  close(): void {
    this.#closing.abort();
  }

  #inTurn(name: string, act: () => Promise<void>): Promise<void> {
    const done = (this.#busy.get(name) ?? Promise.resolve()).then(act);
    const over = done
      .catch(() => undefined)
      .then(() => void (this.#busy.get(name) === over && this.#busy.delete(name)));
    this.#busy.set(name, over);
    return done;
  }

  /**
   * A unit is enabled last: one that is not has been left halfway. One that was written for the same revision, by an older
   * version of this package say, goes on as it is.
   */
  async #run(name: string, rendered: Rendered | undefined, revision: string): Promise<void> {
    if (rendered === undefined) return;
    const { files, data, manager, autoReload } = this.#parts;
    const found = files.read(name);
    const isOld = found !== undefined && found.revision !== revision;
    const [main, ...others] = rendered.units;
    if (main === undefined || rendered.waitsFor !== undefined)
      return isOld ? await this.#take(name) : undefined;
    const written = rendered.units.map((unit) => files.read(unit.name)?.text);
    const isSame = rendered.units.every(({ text }, index) => written[index] === text);
    const isNew = !isSame && (isOld || written.includes(undefined));
    if (isOld && !isSame)
      // Units that belong together are stopped together, while each still says how.
      await (others.length > 0 ? this.#take(name) : manager.disable(name));
    if (data && rendered.data) await writeData(join(data, name), rendered.data);
    if (!isSame) for (const unit of [...others, main]) await files.write(unit, revision);
    const isAsked = isNew || this.refused.has(name);
    if (autoReload) await this.#reload(name, isSame);
    if ((isAsked ? main.links : files.missingLinks(main)).length === 0) return;
    // What was started since its file was written does what that says.
    const begun = isNew ? 0n : await manager.property<bigint>(name, "InactiveExitTimestamp");
    const verb = Number(begun ?? 0n) / 1_000 > (found?.time ?? 0) ? "Start" : "Restart";
    const refusal = autoReload ? await manager.start(name, verb) : undefined;
    // Another unit may have taken its alias meanwhile.
    this.admit([main]);
    files.enable(main);
    if (refusal === undefined) this.refused.delete(name);
    else this.refused.set(name, `systemd does not start it: ${refusal}`);
  }

  /** What was written before a kill may not have been read either. One that is not loaded is read when it is started. */
  async #reload(name: string, isSame: boolean): Promise<void> {
    const isStale = await this.#parts.manager.property<boolean>(name, "NeedDaemonReload");
    // Files that were written within a few milliseconds can have the same time.
    if (isStale === true || (isStale === false && !isSame)) await this.#parts.manager.reload();
  }

  async #take(main: string): Promise<void> {
    const { files, data, manager, renderer, autoReload } = this.#parts;
    const names = files.list((name) => renderer.mainOf(name) === main);
    this.refused.delete(main);
    if (files.read(main)?.text.includes("[Install]") === true) await manager.disable(main);
    // While the files are there, so that they are stopped as they say.
    const isLoaded = autoReload && names.length > 0 && (await manager.find(main)) !== undefined;
    if (isLoaded) await manager.stop(main, this.#closing.signal);
    if (this.#closing.signal.aborted) return;
    if (isLoaded) await Promise.all(names.map((name) => manager.resetFailed(name)));
    // The first unit goes last: by it, what a kill has left of the rest is found again.
    if (data) await rm(join(data, main), { recursive: true, force: true });
    for (const name of names.toSorted((a, b) => Number(a === main) - Number(b === main))) {
      if (files.hasDropIns(name)) await manager.revert(name);
      files.remove(name);
    }
    if (isLoaded) await manager.reload();
  }
}
