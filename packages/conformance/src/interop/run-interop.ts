/** Sends every subject's snapshot into every subject and back: the matrix. */

import { decodeEnvelope, decodeSnapshot, encodeSnapshot, type SnapshotEntry } from "@engenho/sdk";
import { CannotRunError } from "../runner/cannot-run-error.ts";
import { refuseSameNames } from "../runner/refuse-same-names.ts";
import {
  type CheckOptions,
  type CheckSettings,
  resolveSettings,
} from "../runner/check-settings.ts";
import { formatDuration, settleUnlessIdle, timedOut } from "../runner/deadline.ts";
import { errorLine } from "../runner/error-line.ts";
import type { Manifest } from "../fixtures/fixtures.ts";
import { OpenStores } from "../runner/open-stores.ts";
import { type PreparedSubject, prepareSubject } from "../runner/prepare-subject.ts";
import { createScope, runInScope } from "../runner/requirement-scope.ts";
import { captureStrayErrors } from "../runner/stray-errors.ts";
import type { Subject } from "../runner/subject.ts";
import { currentEnvironment } from "../report/environment.ts";
import { kitVersion } from "../report/kit-version.ts";
import { restores, snapshots } from "../fixtures/snapshot-claims.ts";
import { refusal } from "./can-hold.ts";
import type { CellResult, InteropCell, InteropReport, LeftOut } from "./interop-report.ts";
import { rustSnapshot } from "./rust-snapshot.ts";
import { type Journey, type OpenStore, travel, travelOneWay, type TravelStore } from "./travel.ts";
import { isMadeUp, travellersOf } from "./travellers.ts";

/** The row of what the Rust implementation has written. */
const rust = "rust";

/** How a run goes. */
export interface InteropOptions extends CheckOptions {
  /** Told of each cell as it is done. */
  readonly observe?: ((cell: InteropCell) => void) | undefined;
}

/**
 * Fills the matrix, row by row. A subject that loses something makes a cell that says so; rejects with a
 * CannotRunError if one does not open, or two have the same name.
 */
export async function runInterop(
  subjects: readonly Subject[],
  options: InteropOptions = {},
): Promise<InteropReport> {
  const date = new Date().toISOString();
  const settings = resolveSettings(options);
  const names = subjects.map(({ name }) => name);
  refuseSameNames(subjects);
  if (names.includes(rust))
    throw new CannotRunError(`no subject may be called ${rust}: give it another name`);
  const errors: string[] = [];
  const stopCapturing = captureStrayErrors((error) =>
    errors.push(`nobody caught: ${errorLine(error)}`),
  );
  try {
    const prepared: PreparedSubject[] = [];
    for (const subject of subjects) prepared.push(await prepareSubject(subject, settings));
    const cells: InteropCell[] = [];
    for (const from of [...prepared, undefined]) {
      for (const to of prepared) {
        const cell = await fill(from, to, settings);
        cells.push(cell);
        options.observe?.(cell);
      }
    }
    return {
      schema: "engenho.interop/v1",
      kit: { version: kitVersion() },
      date,
      environment: currentEnvironment(),
      subjects: names,
      cells,
      errors,
    };
  } finally {
    stopCapturing();
  }
}

/** One cell; without `from` it is the Rust implementation's. */
async function fill(
  from: PreparedSubject | undefined,
  to: PreparedSubject,
  settings: CheckSettings,
): Promise<InteropCell> {
  const cell = { from: from?.subject.name ?? rust, to: to.subject.name };
  const nowhere = {
    ...cell,
    result: "impossible",
    resources: 0,
    aspects: {},
    leftOut: [],
  } as const;
  if (from !== undefined && !snapshots(from.capabilities))
    return { ...nowhere, problems: [`${cell.from} makes no snapshots`] };
  if (!restores(to.capabilities)) return { ...nowhere, problems: [`${cell.to} restores none`] };

  const entries = decodeSnapshot(rustSnapshot());
  const all = from === undefined ? entries.map(asManifest) : travellersOf(from, to);
  const ends = from === undefined ? [to] : [from, to];
  const { held, leftOut } = sort(all, ends, from === undefined ? () => true : isMadeUp);
  if (held.length === 0)
    return { ...nowhere, leftOut, problems: ["there is no resource that both claim to hold"] };

  const journey = await withStores(ends, settings, (open) => {
    const there = open(to);
    if (from !== undefined) return travel(held, open(from), there);
    const kept = new Set(held.map(({ ref }) => ref));
    const sent = entries.filter(({ ref }) => kept.has(ref));
    // Whole, it goes as Rust has spelled it; of a part, only the envelopes are.
    const canonical = encodeSnapshot(sent);
    return travelOneWay(leftOut.length === 0 ? rustSnapshot() : canonical, canonical, there);
  });
  return { ...cell, resources: held.length, leftOut, ...journey };
}

/** Gives `work` a way to open stores of subjects; closes and removes them, whatever becomes of it. */
async function withStores(
  subjects: readonly PreparedSubject[],
  settings: CheckSettings,
  work: (open: (subject: PreparedSubject) => OpenStore) => Promise<Journey>,
): Promise<Pick<InteropCell, "aspects" | "problems" | "result">> {
  const { seed, timeoutMs } = settings;
  // Only its progress is followed: what nobody caught is told of the whole run.
  const scope = { ...createScope("interop", settings), ended: true };
  const stores = new Map(subjects.map((each) => [each, new OpenStores(each.subject, seed)]));
  const open =
    (subject: PreparedSubject): OpenStore =>
    async (): Promise<TravelStore> => {
      const instance = await stores.get(subject)?.openFresh();
      if (instance === undefined) throw new TypeError("a store of a subject that takes no part");
      const isKept =
        subject.capabilities.durability !== "none" && subject.subject.reopen !== undefined;
      const { backend } = instance;
      return { backend, stored: async () => (isKept ? await instance.reopen() : backend) };
    };
  const broken = (...problems: string[]): Journey => ({ aspects: {}, problems });
  const all = [...stores.values()];
  const journey = await runInScope(scope, () =>
    settleUnlessIdle(work(open), timeoutMs, scope),
  ).catch((error: unknown) => broken(errorLine(error)));
  const late =
    journey === timedOut ? [`timed out after ${formatDuration(timeoutMs)} without progress`] : [];
  const settled = journey === timedOut ? broken() : journey;
  for (const each of all) {
    const unclosed = await runInScope(scope, () => each.close(timeoutMs));
    settled.problems.push(...unclosed.problems);
    late.push(...unclosed.late);
  }
  const isOpen = late.length > 0 && settled.problems.length === 0;
  const slowness = isOpen ? settings.measureSlowness() : undefined;
  if (slowness !== undefined) late.splice(0, Infinity, `${late[0]}; ${slowness}`);
  const problems = [...settled.problems, ...late].map((line) =>
    all.reduce((text, each) => each.withoutPaths(text), line),
  );
  for (const each of all) problems.push(...(await each.remove()));
  const { aspects } = settled;
  const result = slowness === undefined ? resultOf({ aspects, problems }) : "not judged";
  return { aspects, problems, result };
}

function resultOf({ aspects, problems }: Journey): CellResult {
  if (problems.length > 0) return "differs";
  return aspects.snapshot === "same" ? "identical" : "equal";
}

/** Which of them each of these subjects holds, and why the others are left out; `isOwn` knows what the suite has made up. */
function sort(
  manifests: readonly Manifest[],
  subjects: readonly PreparedSubject[],
  isOwn: (manifest: Manifest) => boolean,
): { readonly held: readonly Manifest[]; readonly leftOut: readonly LeftOut[] } {
  const held: Manifest[] = [];
  const reasons = new Map<string, number>();
  for (const manifest of manifests) {
    const why = subjects.flatMap(({ subject, capabilities }) => {
      const isOdd = subject.manifest !== undefined && isOwn(manifest);
      const reason = isOdd ? "checks what it holds" : refusal(capabilities, manifest);
      return reason === undefined ? [] : [`${subject.name} ${reason}`];
    })[0];
    if (why === undefined) held.push(manifest);
    else reasons.set(why, (reasons.get(why) ?? 0) + 1);
  }
  return { held, leftOut: [...reasons].map(([why, count]) => ({ why, count })) };
}

/** What an entry of a snapshot holds; without a format it is an envelope and nothing else. */
function asManifest({ ref, envelope }: SnapshotEntry): Manifest {
  const { format, payload } = decodeEnvelope(envelope);
  return { ref, format: format ?? "native", body: payload };
}
