/** Reads and rotates etcd's log file. */

import { copyFile, open, stat, truncate } from "node:fs/promises";
import { readLogLine } from "./log-line.ts";

/** The maximum number of bytes read from the end of the log. */
const TAIL_BYTES = 64 * 1024;
/** A log of this size is rotated when the member starts. */
const MAX_BYTES = 16 * 1024 * 1024;

/** The log file that etcd appends to. */
export class LogFile {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
  }

  /**
   * Rotates a large log to `<path>.1`, replacing the previous one. Returns the offset of the next
   * line.
   */
  async begin(): Promise<number> {
    const size = await this.#size();
    if (size < MAX_BYTES) return size;
    await copyFile(this.path, `${this.path}.1`);
    await truncate(this.path);
    return 0;
  }

  /** The last lines that start at or after a byte offset. */
  async tail(from = 0): Promise<readonly string[]> {
    const size = await this.#size();
    const start = Math.max(from, size - TAIL_BYTES);
    if (size <= start) return [];
    const file = await open(this.path);
    try {
      const { bytesRead, buffer } = await file.read(Buffer.alloc(size - start), 0, null, start);
      const lines = buffer.toString("utf8", 0, bytesRead).split("\n");
      if (start > from) lines.shift(); // the first line may be incomplete
      return lines.filter((line) => line !== "");
    } finally {
      await file.close();
    }
  }

  /** The most severe error message after a byte offset, the latest one if there are several. */
  async loggedError(from: number): Promise<string | undefined> {
    const lines = (await this.tail(from)).map(readLogLine);
    const most = Math.max(...lines.map(({ rank }) => rank));
    return most < 0 ? undefined : lines.findLast(({ rank }) => rank === most)?.message;
  }

  async #size(): Promise<number> {
    return stat(this.path).then(
      ({ size }) => size,
      () => 0,
    );
  }
}
