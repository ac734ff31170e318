/** DUR-027: what a store does when one of its files is damaged or missing. */

import { fail } from "../../../checks/assertions.ts";
import { isQuick } from "../../../stores/check-settings.ts";
import type { Context } from "../../../stores/context.ts";
import { accidents, cutInHalf } from "../../../stores/files/accidents.ts";
import { type Image, type ImageEntry, readImage } from "../../../stores/files/image.ts";
import type { Visit } from "../../../stores/files/messages.ts";
import type { StoreProcess } from "../../../stores/files/store-process.ts";
import { ExcusedTimeout } from "../../../stores/skip-signal.ts";
import { recoveryTimeoutMs, resultTimeoutMs } from "../../../stores/timing/result-timeout.ts";
import { type FilledStore, fillStore, withoutMark } from "./filled-store.ts";
import { lossOfWrite, visitsOf } from "./visits.ts";
import { isInAny, prefixTest } from "./kept-bytes.ts";

type File = readonly [path: string, entry: ImageEntry];

/** A log that is cut in half keeps about half of its resources, which is well above this share. */
const leastKept = 1 / 4;

/** More than locks and indexes take, and less than the resources of a filled store. */
const leastDataBytes = 64 * 1_024;

interface Outcome {
  /** Whether the store opened and listed its resources without an error. */
  readonly isAccepted: boolean;
  /** How it broke the requirement, if it did. */
  readonly violation?: string;
  /** What became of a write that it had accepted, if the next open lacks it. */
  readonly lostWrite?: string | undefined;
}

export async function damageIsNotMadeWorse(context: Context): Promise<void> {
  const filled = await fillStore(context);
  const { store, image } = filled;
  const isShort = isQuick(context.size);
  const files = distinctFiles(image).slice(0, isShort ? 2 : context.full ? 16 : 6);
  await store.inChildProcess(async (child) => {
    const trials = new Trials(filled, child);
    for (const [path, entry] of files) {
      let isLog = false;
      for (const accident of isShort ? accidents.slice(0, 3) : accidents) {
        if (isLog && accident.hitsStart) continue;
        const what = withoutMark(store, `${path} ${accident.text}`);
        const damaged = withFile(image, [path, { ...entry, ...accident.apply(entry.bytes) }]);
        const { isAccepted, violation, lostWrite } = await trials.run(damaged, what);
        if (violation !== undefined) fail(`after ${what} in a closed store, ${violation}`);
        if (accident !== cutInHalf) continue;
        isLog = isAccepted;
        // After other damage, an engine without checksums cannot know where its write went.
        if (lostWrite !== undefined)
          fail(
            `after ${what} in a closed store, it opened and accepted an apply, but ${lostWrite}`,
          );
      }
    }
    if (isShort) return;
    for (const [path] of smallFiles(image).slice(0, context.full ? 32 : 12)) {
      const what = withoutMark(store, `${path} was removed`);
      const { violation } = await trials.run(withoutFile(image, path), what);
      if (violation !== undefined) fail(`after ${what} from a closed store, ${violation}`);
    }
  });
}

/** The files of a store after an accident. */
interface Damaged {
  readonly image: Image;
  readonly path: string;
  /** A store that shows this share of its resources may do with its files as it likes. */
  readonly leastShare: number;
}

function withFile(image: Image, file: File): Damaged {
  return { image: new Map([...image, file]), path: file[0], leastShare: leastKept };
}

/** A store cannot know that a file is missing, so any resource that it still shows excuses it. */
function withoutFile(image: Image, path: string): Damaged {
  const rest = new Map(image);
  rest.delete(path);
  return { image: rest, path, leastShare: Number.MIN_VALUE };
}

/** Such as an index. Without its main file, no engine can tell a store from a new one. */
function smallFiles(image: Image): File[] {
  const totalBytes = filesOf(image).reduce((sum, [, { bytes }]) => sum + bytes.length, 0);
  const empty = [...image].filter(([, { type, bytes }]) => type === "file" && bytes.length === 0);
  const small = distinctFiles(image).filter(([, { bytes }]) => bytes.length < totalBytes / 4);
  return [...empty.slice(0, 3), ...small.toReversed()];
}

class Trials {
  readonly #filled: FilledStore;
  readonly #child: StoreProcess;
  readonly #reading: Visit;
  readonly #writing: Visit;
  /** A failed open can leave a lock in the process, which would make it refuse every later case. */
  #isProcessSound = false;
  /** How long the last visit of the undamaged store took. */
  #visitMs = 0;

  constructor(filled: FilledStore, child: StoreProcess) {
    const { reading, writing } = visitsOf(filled.store.backend);
    this.#filled = filled;
    this.#child = child;
    this.#reading = reading;
    this.#writing = writing;
  }

  async run(damaged: Damaged, what: string): Promise<Outcome> {
    if (!this.#isProcessSound) await this.#renewProcess();
    const outcome = await this.#openDamaged(damaged, what);
    if ((outcome.violation ?? outcome.lostWrite) === undefined) return outcome;
    // A failure must not depend on what earlier cases left in the process.
    await this.#child.stop();
    return await this.#openDamaged(damaged, what);
  }

  async #renewProcess(): Promise<void> {
    const { store, state, image } = this.#filled;
    let reason = "";
    for (const limitMs of [hangMs(this.#visitMs), undefined]) {
      await store.replaceFiles(image, "undamaged");
      const started = performance.now();
      const { names, error } = await this.#child.run(this.#reading, limitMs);
      this.#visitMs = performance.now() - started;
      if (names?.length === state.size) return;
      reason = error ?? "resources are missing";
      await this.#child.stop();
    }
    const message = `a child process cannot read the undamaged store: ${reason}`;
    throw new ExcusedTimeout(message, "the store may depend on more than its files");
  }

  async #openDamaged(damaged: Damaged, what: string): Promise<Outcome> {
    const { store, state } = this.#filled;
    await store.replaceFiles(damaged.image, what);
    let isAccepted = false;
    let hasWritten = false;
    let lostWrite: string | undefined;
    for (const ordinal of ["first", "second"]) {
      const result = await this.#child.run(this.#writing, hangMs(this.#visitMs));
      const { names, error } = result;
      if (hasWritten) lostWrite = lossOfWrite(result);
      hasWritten = error === undefined;
      this.#isProcessSound = error === undefined;
      isAccepted ||= names !== undefined;
      const kept = names?.filter((name) => state.has(name)).length;
      if (kept !== undefined && kept >= damaged.leastShare * state.size) continue;
      const destroyed = destroyedFile(damaged.image, damaged.path, readImage(store.place()));
      // A store that refused and changed nothing would only refuse again.
      if (kept === undefined && destroyed === undefined) break;
      if (kept === undefined || destroyed === undefined) continue;
      const [path, { bytes }] = destroyed;
      const loss = `its ${ordinal} open had ${kept} of ${state.size} resources and no error`;
      const rest = `the ${bytes.length} bytes that were left in ${withoutMark(store, path)}`;
      const violation = `${loss}; after an apply and a close, ${rest} were overwritten or removed`;
      return { isAccepted, violation };
    }
    return { isAccepted, lostWrite };
  }
}

/**
 * An engine may loop forever on a damaged file. This ends it before the check times out, but not
 * so soon that a slow store would pass for one that hangs.
 */
function hangMs(visitMs: number): number {
  return Math.min(Math.max(0.8 * resultTimeoutMs(), 3 * visitMs), 0.8 * recoveryTimeoutMs());
}

/**
 * A file whose content is no longer in any file. Appending to it or moving it aside keeps it. Files
 * other than the damaged one count only if they are large, because any open rewrites small ones.
 */
function destroyedFile(before: Image, damagedPath: string, after: Image): File | undefined {
  const remaining = filesOf(after).map(([, { bytes }]) => bytes);
  const isKept = prefixTest(remaining);
  // To SQLite an empty file is a new database, so it rightly discards that file's `-wal`.
  const isEmptied = before.get(damagedPath)?.bytes.length === 0;
  const destroyed = filesOf(before)
    .filter(([path]) => !isEmptied || !path.startsWith(`${damagedPath}-`))
    .filter(([, { bytes }]) => !isKept(bytes))
    // A store may also save the damaged file inside another one, such as after a header.
    .filter(([path, { bytes }]) => path !== damagedPath || !isInAny(remaining, bytes));
  const own = destroyed.find(([path]) => path === damagedPath);
  if (own !== undefined) return own;
  // Zeros are space that was allocated in advance.
  const dataBytes = destroyed.reduce((sum, [, { bytes }]) => sum + bytes.filter(Boolean).length, 0);
  return dataBytes > leastDataBytes ? destroyed[0] : undefined;
}

/** The files that are not empty, largest first. */
function filesOf(image: Image): File[] {
  return [...image]
    .filter(([, { type, bytes }]) => type === "file" && bytes.length > 0)
    .sort(([, a], [, b]) => b.bytes.length - a.bytes.length);
}

/** One file of each sort, so that an index is not crowded out by a file for each resource. */
function distinctFiles(image: Image): File[] {
  const sorts = Map.groupBy(filesOf(image), ([path, { bytes }]) => {
    const depth = path.split("/").length;
    const extension = /\.[^./]*$/.exec(path)?.[0];
    return `${depth} ${extension} ${Math.round(Math.log2(bytes.length))}`;
  });
  return [...sorts.values()].flatMap((files) => (files.length > 3 ? files.slice(0, 1) : files));
}
