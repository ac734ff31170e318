/**
 * Hidden files that say which units have an unfinished apply. Without them, a unit that a crash
 * left disabled or stopped would look like one that an administrator has disabled or stopped.
 */

import { createHash } from "node:crypto";
import fs from "node:fs";
import { join } from "node:path";
import { isDropIn } from "./unit-names.ts";

/** What is left to do for a unit. */
export interface Pending {
  /** The next step: to write its file and links, or only to start it. */
  readonly step: "write" | "start";
  /** Whether a running process has earlier settings. */
  readonly isChanged: boolean;
  /** Why the last attempt to start it failed. */
  readonly refusal?: string;
}

/**
 * The marks are not synced. After a power loss, systemd starts every enabled unit anyway.
 *
 * They have a directory of their own. Removing one from the unit directory would change that
 * directory's mtime, and systemd would scan all unit files again when it validates the next unit.
 */
export class PendingMarks {
  readonly #unitDirectory: string;
  readonly #directory: string;
  #hasChanged = false;

  /** @param unitDirectory systemd skips its hidden files. */
  constructor(unitDirectory: string) {
    this.#unitDirectory = unitDirectory;
    this.#directory = join(unitDirectory, ".engenho-pending");
  }

  read(name: string): (Pending & { readonly sinceMs: number }) | undefined {
    const path = this.#paths(name).find((one) => fs.existsSync(one));
    if (path === undefined) return undefined;
    const [step, change, refusal] = fs.readFileSync(path, "utf8").split("\n");
    // A mark that a crash left empty asks for every step.
    return {
      step: step === "start" ? "start" : "write",
      isChanged: change !== "unchanged",
      ...(refusal ? { refusal } : {}),
      sinceMs: fs.statSync(path).mtimeMs,
    };
  }

  write(name: string, { step, isChanged, refusal = "" }: Pending): void {
    const change = isChanged ? "changed" : "unchanged";
    const [path] = this.#paths(name);
    this.#hasChanged = true;
    // Another store can remove the directory when it closes.
    for (;;) {
      try {
        return fs.writeFileSync(path, `${step}\n${change}\n${refusal}\n`);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
        fs.mkdirSync(this.#directory, { recursive: true });
      }
    }
  }

  remove(name: string): void {
    // The one that is read goes last, so that a crash does not uncover an older one.
    for (const path of this.#paths(name).toReversed()) {
      if (!fs.existsSync(path)) continue;
      this.#hasChanged = true;
      fs.rmSync(path);
    }
  }

  /** Removes the directory if it is empty, unless this handle has only read. */
  close(): void {
    try {
      if (this.#hasChanged) fs.rmdirSync(this.#directory);
    } catch {
      // It has marks, or another store has removed it.
    }
  }

  #paths(name: string): readonly [current: string, ofEarlierReleases: string] {
    // The path of a drop-in can be too long for a file name.
    const file = isDropIn(name) ? createHash("sha256").update(name).digest("hex") : name;
    return [join(this.#directory, file), join(this.#unitDirectory, `.${file}.pending`)];
  }
}
