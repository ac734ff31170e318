/**
 * Records the system calls of a file replacement, and injects a failure or a crash at a chosen
 * step.
 */

import { lstat, mkdir, open, rename, unlink } from "node:fs/promises";
import { constants } from "node:os";
import { basename, relative } from "node:path";
import type { FileCalls, OpenFile } from "../../src/files/put-in-place.ts";

/**
 * `errno`: the step fails once, without effect. `die`: this and all later steps throw without
 * effect.
 */
export type Fault =
  | { readonly at: number; readonly errno: "EIO" | "ENOSPC" | "EACCES" }
  | { readonly at: number; readonly die: true };

/** Wraps the real system calls. Recorded paths are relative to a directory. */
export class ObservedCalls {
  /** Every call that reads or changes something, in order: `rename temporary → catalog.snap`. */
  readonly steps: string[] = [];
  readonly #directory: string;
  readonly #fault: Fault | undefined;
  #isDead = false;

  constructor(directory: string, fault?: Fault) {
    this.#directory = directory;
    this.#fault = fault;
  }

  readonly calls: FileCalls = {
    lstat: (path) => this.#step(`look at ${this.#shown(path)}`, () => lstat(path)),
    mkdir: (path) => this.#step(`mkdir ${this.#shown(path)}`, () => mkdir(path)),
    open: async (path, flags, mode) => {
      const received = this.#shown(path);
      const file = await this.#step(`open ${received}`, () => open(path, flags, mode));
      return this.#watched(file, received);
    },
    rename: (from, to) =>
      this.#step(`rename ${this.#shown(from)} → ${this.#shown(to)}`, () => rename(from, to)),
    unlink: (path) => this.#step(`unlink ${this.#shown(path)}`, () => unlink(path)),
  };

  #watched(file: OpenFile, received: string): OpenFile {
    return {
      writeFile: (data) => this.#step(`write ${received}`, () => file.writeFile(data)),
      chown: (uid, gid) => this.#step(`chown ${received}`, () => file.chown(uid, gid)),
      chmod: (mode) => this.#step(`chmod ${received}`, () => file.chmod(mode)),
      sync: () => this.#step(`sync ${received}`, () => file.sync()),
      close: async () => {
        await file.close(); // always close: a real crash would release the descriptor too
        await this.#step(`close ${received}`, () => Promise.resolve());
      },
    };
  }

  #shown(path: string): string {
    if (/^\.engenho-[0-9a-f-]{36}\.tmp$/.test(basename(path))) return "temporary";
    return relative(this.#directory, path) || ".";
  }

  async #step<T>(step: string, act: () => Promise<T>): Promise<T> {
    if (this.#isDead) throw new Error("the process is dead");
    const at = this.steps.push(step) - 1;
    if (this.#fault === undefined || this.#fault.at !== at) return act();
    if ("errno" in this.#fault) {
      const code = this.#fault.errno;
      throw Object.assign(new Error("injected"), { code, errno: -constants.errno[code] });
    }
    this.#isDead = true;
    throw new Error("the process is dead");
  }
}
