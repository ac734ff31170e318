/**
 * The links that enable units. systemd could create and remove them, but that is slower, needs a
 * reload, and follows `Also=` to units that are not the store's.
 */

import fs from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import type { SupervisorParts } from "../supervisor.ts";
import type { RenderedUnit } from "./render-unit.ts";
import { templateOf } from "./unit-names.ts";

export class UnitLinks {
  readonly #parts: SupervisorParts;
  readonly #directory: string;

  constructor(parts: SupervisorParts) {
    this.#parts = parts;
    this.#directory = parts.host.unitDirectory;
  }

  /** The paths of the unit's links that do not exist, or that lead to another unit. */
  missing({ name, links }: RenderedUnit): readonly string[] {
    const paths = links.map((link) => join(this.#directory, link));
    return paths.filter((path) => ![name, templateOf(name)].includes(targetName(path) ?? ""));
  }

  /**
   * The path of a file or link of another unit that is in the place of one of this unit's links.
   */
  findForeign(unit: RenderedUnit): string | undefined {
    return this.missing(unit).find((path) => fs.lstatSync(path, { throwIfNoEntry: false }));
  }

  /**
   * The path of a link that makes another unit pull this one in, in any of systemd's directories.
   */
  findNamed(name: string): string | undefined {
    const directories = this.#parts.files.searchPath.filter((path) => fs.existsSync(path));
    return directories.flatMap((one) => this.#all(one)).find((path) => basename(path) === name);
  }

  /** The path of one of the unit's links that exists, wherever it leads. */
  findAny({ links }: RenderedUnit): string | undefined {
    const paths = links.map((link) => join(this.#directory, link));
    return paths.find((path) => fs.lstatSync(path, { throwIfNoEntry: false }));
  }

  create(unit: RenderedUnit): void {
    for (const path of this.missing(unit)) {
      fs.mkdirSync(dirname(path), { recursive: true });
      fs.rmSync(path, { force: true });
      fs.symlinkSync(this.#target(unit, dirname(path)), path);
      this.#parts.files.noteChange(path);
    }
  }

  /**
   * Removes the links of an earlier version that the unit no longer has. Links from
   * `systemctl add-wants` stay.
   */
  removeOutdated(
    { name, links }: Pick<RenderedUnit, "name" | "links">,
    earlier: readonly string[],
  ): void {
    for (const link of earlier.filter((one) => !links.includes(one))) {
      const path = join(this.#directory, link);
      if ([name, templateOf(name)].includes(targetName(path) ?? "")) this.#remove(path);
    }
  }

  /** Removes every link to the unit, except those that `isKept` selects by their names. */
  removeAll(name: string, isKept: (linkName: string) => boolean): void {
    for (const path of this.#all()) {
      const linkName = basename(path);
      const isOfUnit = linkName === name || (targetName(path) === name && !isKept(linkName));
      if (isOfUnit) this.#remove(path);
    }
  }

  /**
   * An instance's links lead to its template, which may be outside the unit directory or come
   * later.
   */
  #target({ name, path }: RenderedUnit, from: string): string {
    const { root, files } = this.#parts;
    const file = path === name ? name : templateOf(name);
    const found = files.locate(file);
    if (found === undefined || dirname(found) === this.#directory)
      return relative(from, join(this.#directory, file));
    return `/${relative(root, found)}`;
  }

  #remove(path: string): void {
    fs.rmSync(path, { force: true });
    this.#parts.files.noteChange(path);
    const parent = dirname(path);
    if (parent !== this.#directory && fs.readdirSync(parent).length === 0) fs.rmdirSync(parent);
  }

  #all(directory = this.#directory): readonly string[] {
    return fs.readdirSync(directory, { withFileTypes: true }).flatMap((entry) => {
      const path = join(directory, entry.name);
      if (entry.isSymbolicLink()) return [path];
      const holdsLinks = entry.isDirectory() && /\.(wants|requires|upholds)$/.test(entry.name);
      return holdsLinks ? this.#all(path) : [];
    });
  }
}

/** The name of the file that a link leads to, or undefined if the path is not a link. */
export function targetName(path: string): string | undefined {
  const isLink = fs.lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  return isLink ? basename(fs.readlinkSync(path)) : undefined;
}
