/**
 * Remembers the settings with which a unit was mounted, from before its files change until it has
 * the new ones. systemd cannot tell: it shows only the kernel's spelling of the options.
 */

import fs from "node:fs";
import { join } from "node:path";
import { isRunning, type Manager } from "../manager.ts";
import type { MountSettings } from "./mount-settings.ts";

export interface EarlierMount {
  /** The unit's `InactiveExitTimestamp`, which changes when it is mounted again. */
  readonly since: string;
  /** It has one of these. After an edit from outside, there are two. */
  readonly settings: readonly MountSettings[];
  /** Why the last attempt to give it the new settings failed. */
  readonly problem?: string;
}

export class EarlierMounts {
  readonly #directory: string;
  readonly #manager: Manager;

  /** @param directory A unit directory that a boot empties. systemd skips its hidden files. */
  constructor(directory: string, manager: Manager) {
    this.#directory = directory;
    this.#manager = manager;
  }

  /** Unlike `read`, this does not ask systemd whether the record still holds. */
  has(name: string): boolean {
    return name.endsWith(".mount") && fs.existsSync(this.#pathOf(name));
  }

  /** Returns undefined if the unit has been unmounted since the record was written. */
  async read(name: string): Promise<EarlierMount | undefined> {
    if (!this.has(name)) return undefined;
    const record = JSON.parse(fs.readFileSync(this.#pathOf(name), "utf8")) as EarlierMount;
    return record.since === (await this.#mountedSince(name)) ? record : undefined;
  }

  /** Does nothing if the unit is not mounted, or if an earlier change is still to take effect. */
  async note(name: string, settings: readonly MountSettings[]): Promise<void> {
    if (settings.length === 0 || (await this.read(name)) !== undefined) return;
    const since = await this.#mountedSince(name);
    if (since !== undefined) this.write(name, { since, settings });
  }

  write(name: string, record: EarlierMount): void {
    const path = this.#pathOf(name);
    fs.writeFileSync(`${path}~`, JSON.stringify(record));
    fs.renameSync(`${path}~`, path);
  }

  remove(name: string): void {
    if (this.has(name)) fs.rmSync(this.#pathOf(name));
  }

  async #mountedSince(name: string): Promise<string | undefined> {
    if ((await this.#manager.find(name)) === undefined) return undefined;
    const state = await this.#manager.load(name);
    return isRunning(state) ? String(state.InactiveExitTimestamp) : undefined;
  }

  #pathOf(name: string): string {
    return join(this.#directory, `.engenho-earlier-${name}`);
  }
}
