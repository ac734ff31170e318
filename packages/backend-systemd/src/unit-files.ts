/**
 * A store's unit files. They share a directory with other units, and are recognized by a comment in
 * their first line.
 */

import { createHash } from "node:crypto";
import fs from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { promisify } from "node:util";
import { ChangedDirectories } from "./changed-directories.ts";
import type { Unit } from "./unit.ts";

const fsync = promisify(fs.fsync);

/** One of the store's unit files, as it is on disk. */
export interface WrittenUnit {
  /** The revision of the resource that the file was written for. */
  readonly revision: string;
  /** The content after the first line. */
  readonly text: string;
  /** Whether the text matches the checksum in the first line. The first release wrote none. */
  readonly isIntact: boolean;
}

/** Removes the first line if it marks the file as some store's. */
export function withoutMark(content: string): string {
  return content.replace(/^# engenho [\da-f-]{36} .*\n/, "");
}

/**
 * Reads and writes the units of one store. Only fsync is asynchronous: for small files the thread
 * pool is slower.
 */
export class UnitFiles {
  /** Every directory in which systemd looks for unit files. */
  readonly searchPath: readonly string[];
  readonly #directory: string;
  readonly #mark: string;
  readonly #changed = new ChangedDirectories();

  constructor(directory: string, searchPath: readonly string[], storeId: string) {
    this.#directory = directory;
    this.searchPath = [...new Set([directory, ...searchPath])];
    this.#mark = `# engenho ${storeId} `;
  }

  /** Returns undefined if the store has no unit file with this name. */
  read(name: string): WrittenUnit | undefined {
    const path = join(this.#directory, name);
    // A link, such as that of a masked unit, is never the store's file.
    const stats = lstat(path);
    if (stats?.isFile() !== true) return undefined;
    const content = fs.readFileSync(path, "utf8");
    if (!content.startsWith(this.#mark)) return undefined;
    const endOfLine = content.indexOf("\n");
    const [revision = "", checksum] = content.slice(this.#mark.length, endOfLine).split(" ");
    const text = content.slice(endOfLine + 1);
    return { revision, text, isIntact: checksum === checksumOf(text) };
  }

  /**
   * The path of the file or link that systemd finds under this name, whether or not it is the
   * store's.
   */
  locate(name: string): string | undefined {
    // An apply searches ten times, and `join` would take as long as the system call.
    const paths = this.searchPath.map((directory) => `${directory}/${name}`);
    return paths.find((path) => lstat(path) !== undefined);
  }

  /**
   * The content of the file that `locate` finds. Undefined for a link, which may lead out of the
   * machine's root.
   */
  readAny(name: string): string | undefined {
    const path = this.locate(name);
    if (path === undefined || lstat(path)?.isFile() !== true) return undefined;
    return fs.readFileSync(path, "utf8");
  }

  /**
   * Replaces the file atomically. It is durable shortly afterwards, or after `sync`. The name may
   * be that of a drop-in: `web.service.d/limits.conf`.
   */
  async write({ name, text }: Unit, revision: string): Promise<void> {
    const path = join(this.#directory, name);
    if (fs.mkdirSync(dirname(path), { recursive: true })) fs.chmodSync(dirname(path), 0o755);
    const temporary = join(dirname(path), `.engenho-${basename(name)}`);
    const advice = "(changes here are lost: use systemctl edit)";
    const firstLine = `${this.#mark}${revision} ${checksumOf(text)} ${advice}`;
    const file = fs.openSync(temporary, "w");
    try {
      fs.writeFileSync(file, `${firstLine}\n${text}`);
      // The mode must not depend on the umask.
      fs.fchmodSync(file, 0o644);
      await fsync(file);
    } finally {
      fs.closeSync(file);
    }
    fs.renameSync(temporary, path);
    this.noteChange(path);
  }

  /** Call this after a file or link has been created or removed, to make that durable. */
  noteChange(path: string): void {
    this.#changed.add(dirname(path));
    // The file's own directory may have come or gone with it.
    this.#changed.add(this.#directory);
  }

  /** Resolves when every earlier change of a file or link is durable. */
  sync(): Promise<void> {
    return this.#changed.sync();
  }

  /** Creates the unit's links. Having systemd do it is slower, and would require a reload. */
  enable(unit: Unit): void {
    for (const path of this.missingLinks(unit)) {
      fs.mkdirSync(dirname(path), { recursive: true });
      fs.rmSync(path, { force: true });
      fs.symlinkSync(relative(dirname(path), join(this.#directory, unit.name)), path);
      this.noteChange(path);
    }
  }

  missingLinks({ name, links }: Unit): readonly string[] {
    const paths = links.map((link) => join(this.#directory, link));
    return paths.filter(
      (path) => !lstat(path)?.isSymbolicLink() || basename(fs.readlinkSync(path)) !== name,
    );
  }

  remove(name: string): void {
    const path = join(this.#directory, name);
    if (lstat(path) === undefined) return;
    fs.rmSync(path);
    this.noteChange(path);
    const isLastDropIn = name.includes("/") && fs.readdirSync(dirname(path)).length === 0;
    if (isLastDropIn) fs.rmdirSync(dirname(path));
  }

  /** The names of the store's units that match. */
  list(matches: (name: string) => boolean): readonly string[] {
    if (!fs.existsSync(this.#directory)) return [];
    const names = fs.readdirSync(this.#directory).filter(matches);
    return names.filter((name) => !name.startsWith(".") && this.read(name) !== undefined);
  }

  /** The paths of the store's drop-ins that match, relative to the unit directory. */
  listDropIns(matches: (path: string) => boolean): readonly string[] {
    if (!fs.existsSync(this.#directory)) return [];
    return fs
      .readdirSync(this.#directory, { withFileTypes: true })
      .filter((entry) => entry.isDirectory() && entry.name.endsWith(".d"))
      .flatMap(({ name }) =>
        fs.readdirSync(join(this.#directory, name)).map((file) => `${name}/${file}`),
      )
      .filter((path) => !path.includes("/.") && matches(path) && this.read(path) !== undefined);
  }

  /**
   * The path of a file that is not the store's and has this unit's name or alias. That includes a
   * masked unit.
   */
  findForeign(unit: Unit): string | undefined {
    const directories = this.read(unit.name) === undefined ? this.searchPath : [];
    const sameName = directories.map((directory) => join(directory, unit.name));
    return [...sameName, ...this.missingLinks(unit)].find((path) => lstat(path) !== undefined);
  }

  /** The full paths of the unit's drop-ins, including those that are not the store's. */
  dropInsOf(name: string): readonly string[] {
    return this.searchPath
      .map((directory) => join(directory, `${name}.d`))
      .filter((directory) => lstat(directory)?.isDirectory())
      .flatMap((directory) => fs.readdirSync(directory).map((file) => join(directory, file)))
      .filter((path) => path.endsWith(".conf") && !basename(path).startsWith("."));
  }

  /** Whether the file with this full path is the store's. */
  isOwn(path: string): boolean {
    return this.read(relative(this.#directory, path)) !== undefined;
  }

  /** Whether the unit has a drop-in directory, as `systemctl edit` creates. */
  hasDropIns(name: string): boolean {
    return this.searchPath.some((directory) => fs.existsSync(join(directory, `${name}.d`)));
  }
}

function checksumOf(text: string): string {
  return createHash("sha256").update(text).digest("hex").slice(0, 16);
}

/** Unlike `stat`, this also finds a dangling link. */
function lstat(path: string): fs.Stats | undefined {
  return fs.lstatSync(path, { throwIfNoEntry: false });
}
