/**
 * Packs many files into one message between threads, because a message costs more than a small
 * file's content.
 */

import { crc32 } from "node:zlib";

/** A read error as plain data. */
export interface ReadProblem {
  /** The errno name, such as `EACCES`. */
  readonly errno?: string | undefined;
  /** The `BackendError` code, if this is not a system error. */
  readonly code?: "conflict" | "too_large";
  readonly message: string;
}

/** Converts a system error to a {@link ReadProblem}. */
export function readProblem(error: unknown): ReadProblem {
  const { code, message } = error as NodeJS.ErrnoException;
  return { errno: code, message };
}

/**
 * The result of a read request: all of the requested files, or as many of the first ones as fit in
 * a message.
 */
export interface PackedFiles {
  /** The concatenated file contents. */
  readonly bytes: ArrayBuffer;
  /** Three numbers for each file: its length, its mtime in microseconds and its CRC-32. */
  readonly facts: Float64Array<ArrayBuffer>;
  /** The read errors by file index. A failed file has length 0. */
  readonly problems: ReadonlyMap<number, ReadProblem>;
}

/** One file from a pack. */
export interface UnpackedFile {
  /** A view into the pack's shared buffer. */
  readonly bytes: Uint8Array;
  readonly modified: number;
  readonly checksum: number;
  readonly problem: ReadProblem | undefined;
}

const factsPerFile = 3;

/**
 * The size at which a pack is full. It bounds the memory waiting in each thread's message queue.
 */
const maxPackBytes = 1024 * 1024;

/** Builds a {@link PackedFiles}. */
export class FilePack {
  #bytes = new Uint8Array(64 * 1024);
  #length = 0;
  readonly #facts: number[] = [];
  readonly #problems = new Map<number, ReadProblem>();

  /** Whether the remaining files should go into another pack. */
  get isFull(): boolean {
    return this.#length >= maxPackBytes;
  }

  /** Adds a file; the bytes are copied. */
  add(bytes: Uint8Array, modified: number): void {
    const end = this.#length + bytes.length;
    if (end > this.#bytes.length) {
      const larger = new Uint8Array(Math.max(end, 2 * this.#bytes.length));
      larger.set(this.#bytes.subarray(0, this.#length));
      this.#bytes = larger;
    }
    this.#bytes.set(bytes, this.#length);
    this.#length = end;
    this.#facts.push(bytes.length, modified, crc32(bytes));
  }

  /** Adds a file that could not be read. */
  addProblem(problem: ReadProblem): void {
    this.#problems.set(this.#facts.length / factsPerFile, problem);
    this.#facts.push(0, 0, 0);
  }

  packed(): PackedFiles {
    return {
      bytes: this.#bytes.buffer.slice(0, this.#length),
      facts: Float64Array.from(this.#facts),
      problems: this.#problems,
    };
  }
}

/** Unpacks the files, in request order. */
export function unpackFiles({ bytes, facts, problems }: PackedFiles): readonly UnpackedFile[] {
  const files: UnpackedFile[] = [];
  let at = 0;
  for (let fact = 0; fact < facts.length; fact += factsPerFile) {
    const length = facts[fact] ?? 0;
    files.push({
      bytes: new Uint8Array(bytes, at, length),
      modified: facts[fact + 1] ?? 0,
      checksum: facts[fact + 2] ?? 0,
      problem: problems.get(files.length),
    });
    at += length;
  }
  return files;
}
