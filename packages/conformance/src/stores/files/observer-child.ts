/**
 * Runs a lifecycle in a child of its own, and pauses that child whenever the store's files change.
 * The files of a paused process are those that a kill would leave, so one process yields many crash
 * images. The suite's own event loop is too busy to react in time.
 *
 * The child waits before each of its `node:fs` calls. Changes by native code, other threads and
 * other programs are known only from the kernel's events, so a brief state of theirs can be missed.
 */

import { type FSWatcher, watch } from "node:fs";
import { basename, join } from "node:path";
import { createInterface } from "node:readline";
import type { Duplex } from "node:stream";
import { killGroups, send, whilePaused } from "../../subject/program/process-signals.ts";
import type { StorePlace } from "../../subject/store-place.ts";
import { changesBetween, type FileChange } from "./changes.ts";
import { forkChild } from "./fork-child.ts";
import { bytesIn, listFiles, type Listing, readImage } from "./image.ts";
import type { Checkpoint, KillImage, Lifecycle, Reply, Request } from "./messages.ts";

/** Bounds the memory for the images of each phase. */
const maxBytesPerPhase = 64 * 2 ** 20;

const child = forkChild("store");
let latest: Checkpoint = { phase: "open", acknowledged: 0, helpers: [] };

function groups(): readonly number[] {
  return child.pid === undefined ? [] : [...latest.helpers, child.pid];
}

/**
 * Equal for changes that look alike. A name with digits is probably one of many, such as a resource
 * or a temporary file. The count of writes tells the second open from the first.
 */
function shapeOf({ kind, path }: FileChange): string {
  const sort = basename(path).replaceAll(/[^.]*\d[^.]*/g, "*");
  return `${latest.phase} ${latest.acknowledged > 0} ${kind} ${sort}`;
}

class Observer {
  readonly images: KillImage[] = [];
  readonly #place: StorePlace;
  readonly #imagesPerChange: number;
  readonly #counts = new Map<string, number>();
  readonly #bytes = { open: 0, write: 0, idle: 0, close: 0 };
  readonly #watchers = new Map<string, FSWatcher>();
  #listing: Listing;
  #hasJustPaused = false;

  constructor(place: StorePlace, { imagesPerChange }: Lifecycle) {
    this.#place = place;
    this.#imagesPerChange = imagesPerChange;
    this.#listing = listFiles(place);
    this.#watch("", place.mark);
    this.#watchDirectories();
  }

  pauseIfChanged(): void {
    if (this.#hasChanged()) this.#pause();
  }

  #hasChanged(): boolean {
    return changesBetween(this.#listing, listFiles(this.#place)).length > 0;
  }

  #pause(): void {
    for (const group of groups()) send(group, "SIGSTOP");
    const before = this.#listing;
    this.#listing = listFiles(this.#place);
    // Waiting until every thread has stopped is the costly part, and only an image needs it.
    if (this.#wantsImage(changesBetween(before, this.#listing)))
      whilePaused(groups(), () => this.#takeImage(before));
    this.#watchDirectories();
    for (const group of groups()) send(group, "SIGCONT");
  }

  /** A rare change, such as a compaction, must not be crowded out by those of every write. */
  #wantsImage(changes: readonly FileChange[]): boolean {
    if (this.#bytes[latest.phase] >= maxBytesPerPhase) return false;
    return changes.some((each) => (this.#counts.get(shapeOf(each)) ?? 0) < this.#imagesPerChange);
  }

  #takeImage(before: Listing): void {
    this.#listing = listFiles(this.#place);
    const changes = changesBetween(before, this.#listing);
    const image = readImage(this.#place);
    // A server that the child did not start is not paused.
    if (changes.length === 0 || this.#hasChanged()) return;
    for (const shape of new Set(changes.map(shapeOf)))
      this.#counts.set(shape, (this.#counts.get(shape) ?? 0) + 1);
    const { phase, acknowledged } = latest;
    this.#bytes[phase] += bytesIn(this.#listing);
    this.images.push({ phase, acknowledged, changes, image });
  }

  /** Node's recursive watch reports too late on Linux, where it is written in JavaScript. */
  #watchDirectories(): void {
    for (const [path, watcher] of this.#watchers) {
      if (this.#listing.has(path)) continue;
      watcher.close();
      this.#watchers.delete(path);
    }
    for (const [path, stats] of this.#listing) {
      if (!stats.isDirectory() || this.#watchers.has(path)) continue;
      try {
        this.#watchers.set(path, this.#watch(path, ""));
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
      }
    }
  }

  #watch(path: string, mark: string): FSWatcher {
    return watch(join(this.#place.directory, path), (_, name) => {
      // Events come in bursts, and one pause covers a burst.
      if (this.#hasJustPaused || name?.includes(mark) === false) return;
      this.#pause();
      this.#hasJustPaused = true;
      setImmediate(() => {
        this.#hasJustPaused = false;
        this.pauseIfChanged();
      });
    });
  }
}

function reply(message: Reply): void {
  if (process.connected) process.send?.(message);
}

/** Waits for the child, because a lock file may count a zombie's process id as alive. */
function end(): void {
  killGroups(groups());
  if (child.exitCode !== null || child.signalCode !== null) process.exit();
  child.once("exit", () => process.exit());
}

process.on("disconnect", end).on("SIGTERM", end);
process.on("uncaughtException", (error) => reply({ error: error.message }));
process.once("message", (request: Request & { readonly job: Lifecycle }) => {
  const observer = new Observer(request.target.place, request.job);
  const { images } = observer;
  const checkpoints = child.stdio[4] as Duplex;
  createInterface({ input: checkpoints }).on("line", (line) => {
    // Whatever has changed by now belongs to the earlier moment.
    observer.pauseIfChanged();
    const next = JSON.parse(line) as Checkpoint;
    if (next.phase !== latest.phase || next.acknowledged > latest.acknowledged) reply("progress");
    latest = next;
    checkpoints.write("\n");
  });
  child.on("message", (message: Reply) =>
    reply(typeof message === "string" ? message : { ...message, images }),
  );
  child.on("exit", (code, signal) =>
    reply({ images, error: `the process ended (${signal ?? code})` }),
  );
  child.send(request);
});
