/** Gives a mounted unit its changed settings, with as little as that needs. */

import { isDeepStrictEqual } from "node:util";
import { shellQuote } from "@engenho/sdk/internal";
import { OperationQueue } from "../operations.ts";
import type { SupervisorParts } from "../supervisor.ts";
import type { EarlierMount, EarlierMounts } from "./earlier-mounts.ts";
import { canRemount, readMountSettings } from "./mount-settings.ts";
import type { RenderedUnit } from "./render-unit.ts";
import { unitOf } from "./unit-names.ts";
import type { UnitStarter } from "./unit-starter.ts";

interface UpdaterParts extends Pick<
  SupervisorParts,
  "autoReload" | "files" | "manager" | "stopTimeoutMs"
> {
  readonly earlierMounts: EarlierMounts;
  readonly starter: UnitStarter;
  /** The store's units, by name. */
  readonly units: ReadonlyMap<string, RenderedUnit>;
}

export class MountUpdater {
  readonly #parts: UpdaterParts;
  /** A mount and its drop-ins change one after the other. */
  readonly #queue = new OperationQueue();

  constructor(parts: UpdaterParts) {
    this.#parts = parts;
  }

  /**
   * Runs the change of a resource's files. If it is an enabled mount of the store, or a drop-in of
   * one, the mount then gets its new settings, or `problem` says why not. Returns warnings.
   */
  around(changed: string, change: () => Promise<readonly string[]>): Promise<readonly string[]> {
    const { autoReload, earlierMounts, files, units } = this.#parts;
    const name = unitOf(changed);
    if (!autoReload || !name.endsWith(".mount")) return change();
    return this.#queue.enqueue(name, async () => {
      const asStored = (path: string): string | undefined =>
        (path === changed ? units.get(path)?.text : undefined) ?? files.readAny(path);
      const earlier = [readMountSettings(name, files), readMountSettings(name, files, asStored)];
      await earlierMounts.note(
        name,
        earlier.filter((settings) => settings !== undefined),
      );
      const warnings = await change();
      const mount = units.get(name);
      if (mount?.starts === name) return [...warnings, ...(await this.#update(mount))];
      earlierMounts.remove(name);
      return warnings;
    });
  }

  /** Why the unit is still mounted with earlier settings, if it is. Changes nothing. */
  async problem(name: string): Promise<string | undefined> {
    const earlier = await this.#outdated(name);
    if (earlier === undefined) return undefined;
    return `it keeps its earlier settings, because ${earlier.problem ?? "its change was interrupted: apply it again"}`;
  }

  async #update(mount: RenderedUnit): Promise<readonly string[]> {
    const { earlierMounts, files, manager, starter, stopTimeoutMs } = this.#parts;
    const { name } = mount;
    const earlier = await this.#outdated(name);
    const wanted = readMountSettings(name, files);
    if (earlier === undefined || wanted === undefined) {
      earlierMounts.remove(name);
      return [];
    }
    const advice = `see systemctl status ${shellQuote(name)}`;
    if (earlier.settings.every((settings) => canRemount(settings, wanted))) {
      if (await manager.remount(name, AbortSignal.timeout(stopTimeoutMs)))
        earlierMounts.remove(name);
      else earlierMounts.write(name, { ...earlier, problem: `its remount failed: ${advice}` });
      return [];
    }
    const { refusal, warnings } = await starter.restart(mount);
    if (refusal === undefined) await manager.untilIdle(name, AbortSignal.timeout(stopTimeoutMs));
    const problem = refusal ?? "it could not be unmounted: apply it again when nothing uses it";
    if ((await earlierMounts.read(name)) === undefined) earlierMounts.remove(name);
    else earlierMounts.write(name, { ...earlier, problem });
    return warnings;
  }

  async #outdated(name: string): Promise<EarlierMount | undefined> {
    const { earlierMounts, files } = this.#parts;
    const earlier = await earlierMounts.read(name);
    if (earlier === undefined) return undefined;
    const wanted = readMountSettings(name, files);
    return earlier.settings.every((one) => isDeepStrictEqual(one, wanted)) ? undefined : earlier;
  }
}
