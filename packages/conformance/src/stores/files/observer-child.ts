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
import { descriptors, listenToParent, sendToParent } from "../children/channel.ts";
import type { FromChild, ToChild } from "../children/messages.ts";
import { spawnNode } from "../children/spawn-node.ts";
import { changesBetween, type FileChange } from "./changes.ts";
import { bytesIn, listFiles, type Listing, readImage } from "./image.ts";
import type { Checkpoint, KillImage, Lifecycle, Reply, Result } from "./messages.ts";

/** Bounds the memory for the images of each phase. */
const maxBytesPerPhase = 64 * 2 ** 20;

const { process: child, send: sendToChild } = spawnNode<ToChild<Lifecycle>>(
  new URL("./store-child.ts", import.meta.url),
  { stdout: "ignore", stderr: "inherit", leadsGroup: true, hasCheckpoints: true },
  onChildMessage,
);
let place: StorePlace | undefined;
let observer: Observer | undefined;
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

  constructor(observed: StorePlace, { imagesPerChange }: Lifecycle) {
    this.#place = observed;
    this.#imagesPerChange = imagesPerChange;
    this.#listing = listFiles(observed);
    this.#watch("", observed.mark);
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
  sendToParent({ type: "reply", reply: message } satisfies FromChild<Reply>);
}

function onChildMessage(message: FromChild<Result>): void {
  if (message.type === "reply") reply({ ...message.reply, images: observer?.images ?? [] });
  // During a lifecycle, the checkpoints say which processes there are.
  else if (message.type !== "helpers") sendToParent(message);
  else if (observer === undefined) latest = { ...latest, helpers: message.helpers };
}

/** Waits for the child, because a lock file may count a zombie's process id as alive. */
function end(): void {
  killGroups(groups());
  if (child.exitCode !== null || child.signalCode !== null) process.exit();
  child.once("exit", () => process.exit());
}

function observe(job: Lifecycle): void {
  observer = new Observer(place as StorePlace, job);
  const checkpoints = child.stdio.at(descriptors.checkpoints) as Duplex;
  createInterface({ input: checkpoints }).on("line", (line) => {
    // Whatever has changed by now belongs to the earlier moment.
    observer?.pauseIfChanged();
    const next = JSON.parse(line) as Checkpoint;
    if (next.phase !== latest.phase || next.acknowledged > latest.acknowledged) reply("progress");
    latest = next;
    checkpoints.write("\n");
  });
}

process.on("SIGTERM", end);
process.on("uncaughtException", (error) => {
  if (observer === undefined) end();
  else reply({ error: error.message });
});
child.on("exit", (code, signal) => {
  if (observer !== undefined)
    return reply({ images: observer.images, error: `the process ended (${signal ?? code})` });
  // The parent takes this for the end of the child, which never became ready.
  killGroups(groups());
  process.exit(code ?? 1);
});
listenToParent((message: ToChild<Lifecycle>) => {
  if (message.type === "target") place = message.target.place;
  else observe(message.request);
  sendToChild(message);
}).on("close", end);
