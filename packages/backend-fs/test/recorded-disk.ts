/**
 * Records which names and bytes were fsynced, so that a power loss can be simulated on a real
 * directory.
 */

import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { type FileOperations, secondsOf } from "../src/file-operations.ts";
import { directOperations as direct } from "./direct-operations.ts";

interface FileNode {
  content: Content;
  /** The state that survives a power loss. Undefined if nothing was ever synced. */
  safe: Content | undefined;
}

interface Content {
  readonly bytes: Uint8Array;
  readonly modified: number | undefined;
}

interface DirectoryNode {
  readonly names: Map<string, Node>;
  safe: ReadonlyMap<string, Node>;
}

type Node = FileNode | DirectoryNode;

const noContent: Content = { bytes: new Uint8Array(), modified: undefined };

/** A real directory whose changes all go through `operations`. */
export class RecordedDisk {
  readonly #directory: string;
  readonly #top: DirectoryNode = { names: new Map(), safe: new Map() };
  #cuts = 0;

  /** @param directory An empty directory that is itself durable. */
  constructor(directory: string) {
    this.#directory = directory;
  }

  /**
   * Whether all content was created through `operations`. False once another process has written.
   */
  isWhole(): boolean {
    const found = readdirSync(this.#directory, { recursive: true, withFileTypes: true });
    return found.every((entry) => {
      // The lock file holds no data and is not recorded.
      if (!entry.isFile() || entry.name === "_lock") return true;
      const path = join(entry.parentPath, entry.name);
      const node = this.#find(path);
      // Tests take away the permission to read. Only root could still compare such a file.
      if ((statSync(path).mode & 0o400) === 0) return node !== undefined;
      return (
        node !== undefined &&
        "content" in node &&
        Buffer.compare(node.content.bytes, readFileSync(path)) === 0
      );
    });
  }

  /**
   * Writes out a state that a power loss could leave now. An unsynced name points to its old or new
   * target. A file has its synced bytes, its new bytes, or part of them.
   *
   * @param to An empty directory.
   * @param seed Decides what is lost, together with the number of the call.
   */
  losePower(to: string, seed: number): void {
    const cut = this.#cuts++;
    let choices = 0;
    const choose = (count: number): number => {
      const hash = createHash("sha256").update(`${seed} ${cut} ${choices++}`).digest();
      return hash.readUInt32BE() % count;
    };
    makeSurvivors(this.#top, to, new Moves(this.#top, choose), choose);
  }

  /**
   * Each change is recorded in the event loop turn that makes it, so that no other operation can
   * intervene. An fsync counts only when it completes.
   */
  readonly operations: FileOperations = {
    ...direct,
    create: async (path, mode) => {
      const file = await direct.create(path, mode);
      this.#parent(path).names.set(basename(path), { content: noContent, safe: undefined });
      return file;
    },
    write: async (file, bytes) => {
      await direct.write(file, bytes);
      const node = this.#file(file.path);
      node.content = { ...node.content, bytes: bytes.slice() };
    },
    writeAt: async (file, bytes, position) => {
      await direct.writeAt(file, bytes, position);
      const node = this.#file(file.path);
      const whole = Buffer.concat([node.content.bytes.subarray(0, position), bytes]);
      node.content = { ...node.content, bytes: whole };
    },
    truncate: async (file, length) => {
      await direct.truncate(file, length);
      const node = this.#file(file.path);
      node.content = { ...node.content, bytes: node.content.bytes.slice(0, length) };
    },
    setModified: async (file, modified) => {
      await direct.setModified(file, modified);
      const node = this.#file(file.path);
      node.content = { ...node.content, modified };
    },
    sync: async (file) => {
      const node = this.#node(file.path);
      const { safe } = "names" in node ? { safe: new Map(node.names) } : { safe: node.content };
      await direct.sync(file);
      Object.assign(node, { safe });
    },
    syncData: async (file) => {
      const node = this.#file(file.path);
      const { bytes } = node.content;
      await direct.syncData(file);
      node.safe = { bytes, modified: node.safe?.modified };
    },
    rename: async (from, to) => {
      await direct.rename(from, to);
      const node = this.#node(from);
      this.#parent(from).names.delete(basename(from));
      this.#parent(to).names.set(basename(to), node);
    },
    unlink: async (path) => {
      await direct.unlink(path);
      this.#parent(path).names.delete(basename(path));
    },
    makeDirectory: async (path, mode) => {
      await direct.makeDirectory(path, mode);
      this.#parent(path).names.set(basename(path), { names: new Map(), safe: new Map() });
    },
    removeDirectory: async (path) => {
      await direct.removeDirectory(path);
      this.#parent(path).names.delete(basename(path));
    },
    removeTree: async (path) => {
      await direct.removeTree(path);
      this.#parent(path).names.delete(basename(path));
    },
  };

  #parent(path: string): DirectoryNode {
    return this.#node(dirname(path)) as DirectoryNode;
  }

  #file(path: string): FileNode {
    return this.#node(path) as FileNode;
  }

  #node(path: string): Node {
    const node = this.#find(path);
    if (node === undefined) throw new Error(`${path} was not made through the recorded disk`);
    return node;
  }

  #find(path: string): Node | undefined {
    let node: Node | undefined = this.#top;
    const isBelow = path.startsWith(`${this.#directory}/`);
    const below = isBelow ? path.slice(this.#directory.length) : relative(this.#directory, path);
    for (const name of below.split("/")) {
      if (name === "") continue;
      node = node !== undefined && "names" in node ? node.names.get(name) : undefined;
    }
    return node;
  }
}

/**
 * ext4, XFS and Btrfs journal a rename as one change, so a moved file is at its old or its new
 * path, never at neither.
 */
class Moves {
  readonly #choose: (count: number) => number;
  readonly #decided = new Map<Node, boolean>();
  readonly #names = new Map<Node, number>();

  constructor(top: DirectoryNode, choose: (count: number) => number) {
    this.#choose = choose;
    this.#count(top);
  }

  /** Whether a name points to its new node after the power loss. */
  isDone(before: Node | undefined, after: Node | undefined): boolean {
    for (const node of [after, before]) {
      if (node === undefined || (this.#names.get(node) ?? 0) < 2) continue;
      const decided = this.#decided.get(node) ?? this.#choose(2) === 1;
      this.#decided.set(node, decided);
      return decided;
    }
    return this.#choose(2) === 1;
  }

  /** The number of unsynced names of each file, including former ones. */
  #count({ names, safe }: DirectoryNode): void {
    for (const name of new Set([...safe.keys(), ...names.keys()])) {
      const [before, after] = [safe.get(name), names.get(name)];
      if (after !== undefined && "names" in after) this.#count(after);
      if (before === after) continue;
      for (const node of [before, after])
        if (node !== undefined) this.#names.set(node, (this.#names.get(node) ?? 0) + 1);
    }
  }
}

function makeSurvivors(
  { names, safe }: DirectoryNode,
  to: string,
  moves: Moves,
  choose: (count: number) => number,
): void {
  for (const name of new Set([...safe.keys(), ...names.keys()])) {
    const before = safe.get(name);
    const after = names.get(name);
    const node = before === after || moves.isDone(before, after) ? after : before;
    if (node === undefined) continue;
    const path = join(to, name);
    if ("names" in node) {
      mkdirSync(path);
      makeSurvivors(node, path, moves, choose);
    } else {
      const { bytes, modified } = survivingContent(node, choose);
      writeFileSync(path, bytes);
      if (modified !== undefined) utimesSync(path, secondsOf(modified), secondsOf(modified));
    }
  }
}

function survivingContent({ content, safe }: FileNode, choose: (count: number) => number): Content {
  if (content === safe) return content;
  // The mtime is lost or kept independently of the content.
  if (content.bytes === safe?.bytes) return choose(2) === 1 ? content : safe;
  // Losing an append does not lose the synced bytes before it.
  const kept = commonLength(content.bytes, safe?.bytes ?? noContent.bytes);
  const half = kept + Math.floor((content.bytes.length - kept) / 2);
  const isLost = (at: number): boolean => at >= kept && at < half;
  switch (choose(4)) {
    case 0:
      return safe ?? noContent;
    case 1:
      return { ...content, bytes: content.bytes.slice(0, half) };
    case 2:
      return { ...content, bytes: content.bytes.map((byte, at) => (isLost(at) ? 0 : byte)) };
    default:
      return content;
  }
}

/** The length of the common prefix of two byte sequences. */
function commonLength(a: Uint8Array, b: Uint8Array): number {
  const length = Math.min(a.length, b.length);
  let at = 0;
  while (at < length && a[at] === b[at]) at++;
  return at;
}
