/** A store's unit files among those of others: its own carry a mark in their first line. */

import fs from "node:fs";
import { writeFile } from "node:fs/promises";
import { basename, dirname, join, relative } from "node:path";
import type { Unit } from "./unit.ts";

/** One of ours as it is on the disk. */
export interface WrittenUnit {
  /** Of the resource that it was written for. */
  readonly revision: string;
  /** Without the mark. */
  readonly text: string;
  /** When, in milliseconds. */
  readonly time: number;
}

/** Reads and writes the units of one store. It reads without threads, which take longer than small files do. */
export class UnitFiles {
  readonly #directory: string;
  readonly #path: readonly string[];
  readonly #mark: string;

  /** @param path Every directory where systemd looks for unit files. */
  constructor(directory: string, path: readonly string[], id: string) {
    this.#directory = directory;
    this.#path = [...new Set([directory, ...path])];
    this.#mark = `# engenho ${id} `;
  }

  /** Undefined if there is none of ours. */
  read(name: string): WrittenUnit | undefined {
    const path = join(this.#directory, name);
    // A link, such as that of a masked unit, is none.
    const found = look(path);
    if (found?.isFile() !== true) return undefined;
    const content = fs.readFileSync(path, "utf8");
    if (!content.startsWith(this.#mark)) return undefined;
    const end = content.indexOf("\n");
    const [revision = ""] = content.slice(this.#mark.length, end).split(" ");
    return { revision, text: content.slice(end + 1), time: found.mtimeMs };
  }

  /**
   * Old or new at every instant. Directories are not fsynced, as `systemctl enable` does not either: what a
   * loss of power takes is written again when the store is opened.
   */
  async write({ name, text }: Unit, revision: string): Promise<void> {
    const temporary = join(this.#directory, `.engenho-${name}`);
    const advice = "(changes here are lost: use systemctl edit)";
    await writeFile(temporary, `${this.#mark}${revision} ${advice}\n${text}`, { flush: true });
    // Whatever the umask is.
    fs.chmodSync(temporary, 0o644);
    fs.renameSync(temporary, join(this.#directory, name));
  }

  /** Makes its links. Asking systemd to takes longer, and has it call for a reload. */
  enable(unit: Unit): void {
    for (const path of this.missingLinks(unit)) {
      fs.mkdirSync(dirname(path), { recursive: true });
      fs.rmSync(path, { force: true });
      fs.symlinkSync(relative(dirname(path), join(this.#directory, unit.name)), path);
    }
  }

  missingLinks({ name, links }: Unit): readonly string[] {
    const paths = links.map((link) => join(this.#directory, link));
    return paths.filter(
      (at) => !look(at)?.isSymbolicLink() || basename(fs.readlinkSync(at)) !== name,
    );
  }

  remove(name: string): void {
    fs.rmSync(join(this.#directory, name), { force: true });
  }

  /** The units of ours with such names. */
  list(isAsked: (name: string) => boolean): readonly string[] {
    const names = fs.readdirSync(this.#directory).filter(isAsked);
    return names.filter((name) => name[0] !== "." && this.read(name) !== undefined);
  }

  /** The path of what is not ours and has this unit's name or alias, a masked unit included. */
  findForeign(unit: Unit): string | undefined {
    const places = this.read(unit.name) === undefined ? this.#path : [];
    return [...places.map((each) => join(each, unit.name)), ...this.missingLinks(unit)].find(look);
  }

  /** Whether an administrator has added to it. */
  hasDropIns(name: string): boolean {
    return this.#path.some((directory) => fs.existsSync(join(directory, `${name}.d`)));
  }
}

/** A link that leads nowhere is there too. */
const look = (path: string) => fs.lstatSync(path, { throwIfNoEntry: false });
