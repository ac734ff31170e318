/**
 * A container's output, from the journal. As in Kubernetes, a log belongs to one run of the
 * container.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { BackendError, type LogSelection } from "@engenho/sdk";
import { type JournalEntry, readJournal } from "./journal.ts";
import { hasStopped, type ObservedContainer, type ObservedPod } from "./observe-pod.ts";
import { containerUnitName } from "./pod.ts";
import type { Run } from "./pod-directory.ts";

/**
 * How often a followed log is read. Polling shares the code of a plain read, and is unaffected by
 * journal rotation.
 */
const pollMs = 300;

export interface LogSource {
  /** The machine's root directory. */
  readonly root: string;
  readonly observe: () => Promise<ObservedPod>;
}

/** @throws BackendError `invalid_reference` if the container is unknown or has no such run. */
export async function openLogs(
  { root, observe }: LogSource,
  options: LogSelection,
  signal: AbortSignal,
): Promise<AsyncIterable<Uint8Array>> {
  const observed = await observe();
  const container = chooseContainer(observed, options.container);
  const run = chooseRun(
    { ...container, waiting: container.waiting ?? observed.waiting },
    options.previous === true,
  );
  const since = Math.max(run.started, (options.since?.getTime() ?? 0) * 1_000);
  const selection = [`--root=${root}`, ...matchesOf(observed, container)];

  /** The journal identifies a run only by time: it ends where the next begins. */
  const stateOfRun = async (): Promise<{ isOver: boolean; until: number }> => {
    const latest = (await observe()).containers.find(
      (each) => each.container.name === container.container.name,
    );
    const later = [latest?.previousRun, latest?.run].find(
      (each) => each !== undefined && each.started > run.started,
    );
    const isOver =
      latest === undefined ||
      later !== undefined ||
      latest.run?.end !== undefined ||
      hasStopped(latest);
    return { isOver, until: later?.started ?? Infinity };
  };

  async function* entries(): AsyncGenerator<JournalEntry> {
    let position = `--since=@${(since / 1e6).toFixed(6)}`;
    let tail = options.tail;
    for (let wasOver = run.end !== undefined; !signal.aborted;) {
      const { isOver, until } = await stateOfRun();
      const found =
        tail === undefined
          ? readJournal([...selection, position], signal)
          : readTail([...selection, position], until, tail, signal);
      for await (const entry of found) {
        if (entry.time >= until) return;
        position = `--after-cursor=${entry.cursor}`;
        yield entry;
      }
      // The last output of a container reaches the journal a moment after its end, so it is read
      // once more.
      if (options.follow !== true || wasOver) return;
      wasOver = isOver;
      tail = undefined;
      await sleep(pollMs, undefined, { signal }).catch(() => undefined);
    }
  }
  return format(entries(), options.timestamps === true);
}

/**
 * Yields the last lines before `until`. For no lines, it yields an empty entry that has the
 * position of the last one.
 */
async function* readTail(
  selection: readonly string[],
  until: number,
  count: number,
  signal: AbortSignal,
): AsyncGenerator<JournalEntry> {
  const newestFirst: JournalEntry[] = [];
  let lines = 0;
  for await (const entry of readJournal([...selection, "--reverse"], signal)) {
    if (entry.time >= until) continue;
    if (count === 0) {
      yield { ...entry, text: Buffer.alloc(0) };
      return;
    }
    if (newestFirst.length === 0 || !entry.isPartial) lines += 1;
    if (lines > count) break;
    newestFirst.push(entry);
  }
  yield* newestFirst.toReversed();
}

async function* format(
  entries: AsyncIterable<JournalEntry>,
  withTimes: boolean,
): AsyncGenerator<Uint8Array> {
  let isAtLineStart = true;
  for await (const { time, text, isPartial } of entries) {
    if (text.length === 0) continue;
    const nanoseconds = `${String(time % 1e6).padStart(6, "0")}000`;
    const prefix =
      withTimes && isAtLineStart
        ? `${new Date(time / 1_000).toISOString().slice(0, 20)}${nanoseconds}Z `
        : "";
    yield Buffer.concat([Buffer.from(prefix), text]);
    isAtLineStart = !isPartial;
  }
}

function chooseContainer({ containers }: ObservedPod, name: string | undefined): ObservedContainer {
  const mains = containers.filter(({ container }) => !container.isInit);
  const only = mains.length === 1 ? mains[0] : undefined;
  const chosen =
    name === undefined ? only : containers.find(({ container }) => container.name === name);
  if (chosen !== undefined) return chosen;
  const problem =
    name === undefined ? "the Pod has several containers" : `the Pod has no container ${name}`;
  const names = containers.map(({ container }) => container.name).join(", ");
  throw new BackendError("invalid_reference", `${problem}: choose one of ${names}`, {
    field: "container",
  });
}

function chooseRun(
  { container, run, previousRun, waiting }: ObservedContainer,
  wantsPrevious: boolean,
): Run {
  // While a container waits to restart, its latest run is also the previous one, as in its status.
  const isBetweenRuns = run?.end !== undefined && waiting !== undefined;
  const chosen = wantsPrevious && !isBetweenRuns ? previousRun : run;
  if (chosen !== undefined) return chosen;
  const problem = wantsPrevious
    ? "has no previous run"
    : `is waiting to start: ${waiting?.reason ?? "see the Pod's status"}`;
  throw new BackendError("invalid_reference", `the container ${container.name} ${problem}`, {
    field: "container",
  });
}

function matchesOf(
  { pod, hasLegacyUnits }: ObservedPod,
  { container }: ObservedContainer,
): readonly string[] {
  if (!hasLegacyUnits) return [`CONTAINER_NAME=${pod.name}_${container.name}`];
  // Such a container writes to its unit's standard output.
  const unit = container.isInit ? `${pod.name}.service` : containerUnitName(pod, container);
  return [`_SYSTEMD_UNIT=${unit}`, "_TRANSPORT=stdout"];
}
