/**
 * Hidden files that say which units have an unfinished apply. Without them, a unit that a crash left disabled or stopped
 * would look like one that an administrator has disabled or stopped.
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

/** The marks are not synced. After a power loss, systemd starts every enabled unit anyway. */
export class PendingMarks {
  readonly #directory: string;

  /** @param directory The unit directory. systemd skips its hidden files. */
  constructor(directory: string) {
    this.#directory = directory;
  }

  read(name: string): (Pending & { readonly sinceMs: number }) | undefined {
    const path = this.#path(name);
    const stats = fs.statSync(path, { throwIfNoEntry: false });
    if (stats === undefined) return undefined;
    const [step, change, refusal] = fs.readFileSync(path, "utf8").split("\n");
    // A mark that a crash left empty asks for every step.
    return {
      step: step === "start" ? "start" : "write",
      isChanged: change !== "unchanged",
      ...(refusal ? { refusal } : {}),
      sinceMs: stats.mtimeMs,
    };
  }

  write(name: string, { step, isChanged, refusal = "" }: Pending): void {
    const change = isChanged ? "changed" : "unchanged";
    fs.writeFileSync(this.#path(name), `${step}\n${change}\n${refusal}\n`);
  }

  remove(name: string): void {
    fs.rmSync(this.#path(name), { force: true });
  }

  #path(name: string): string {
    // The path of a drop-in can be too long for a file name.
    const file = isDropIn(name) ? createHash("sha256").update(name).digest("hex") : name;
    return join(this.#directory, `.${file}.pending`);
  }
}
