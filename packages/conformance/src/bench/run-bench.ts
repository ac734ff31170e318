/** Measures every subject at two sizes. */

import { currentMachine } from "@engenho/sdk/internal";
import { Fixtures } from "../checks/fixtures/fixtures.ts";
import { currentEnvironment } from "../run/environment.ts";
import { kitVersion } from "../run/kit-version.ts";
import { noteSubject, withStoreNotes } from "../run/leftovers.ts";
import { findObstacle } from "../run/obstacles/find-obstacle.ts";
import { type PreparedSubject, prepareSubject } from "../run/prepare/prepare-subject.ts";
import { type CheckSettings, resolveSettings } from "../stores/check-settings.ts";
import { CannotRunError } from "../subject/cannot-run-error.ts";
import { safeName } from "../subject/safe-text.ts";
import type { Subject } from "../subject/subject.ts";
import type { BenchReport, SubjectResult } from "./bench-report.ts";
import { bytesFor, measureSize } from "./bench-subject.ts";
import { fastGrowth, type SizeResult } from "./growth.ts";
import { measures } from "./measures.ts";
import type { Progress } from "./messages.ts";

export const defaultResources: number = 2_000;

/** A system that gives its resources a meaning, such as Kubernetes, does real work for each. */
export const defaultManagedResources: number = 200;

export interface BenchOptions {
  /** The size of the large store. */
  readonly resources: number | undefined;
  readonly baseline: Subject | undefined;
  readonly timeoutMs: number | undefined;
  /** Ends the run, which removes its stores and rejects with the signal's reason. */
  readonly signal: AbortSignal;
  readonly print: (line: string) => void;
  readonly onProgress: (name: string, resources: number, progress: Progress) => void;
}

type Measured = Pick<SubjectResult, "sizes" | "problems">;

/** Rejects with a CannotRunError if a subject does not open, or its server is in the way. */
export async function runBench(
  subjects: readonly Subject[],
  options: BenchOptions,
): Promise<BenchReport> {
  const all = options.baseline === undefined ? subjects : [...subjects, options.baseline];
  const noted = await Promise.all(all.map((subject) => noteSubject(subject)));
  const settings = resolveSettings({ timeoutMs: options.timeoutMs });
  return await withStoreNotes(noted, options.print, (noteDirectories) =>
    measureAll(all, { ...settings, noteDirectories }, options),
  );
}

async function measureAll(
  subjects: readonly Subject[],
  settings: CheckSettings,
  options: BenchOptions,
): Promise<BenchReport> {
  const date = new Date().toISOString();
  const entrants: PreparedSubject[] = [];
  for (const subject of subjects) {
    options.signal.throwIfAborted();
    entrants.push(await prepareSubject(subject, settings));
  }
  const isManaged = entrants.some(
    ({ capabilities, subject }) => !new Fixtures(capabilities, subject).acceptsAnything(),
  );
  const large = options.resources ?? (isManaged ? defaultManagedResources : defaultResources);
  const sizes = [Math.round(large / 10), large];
  for (const { subject } of entrants) await refuseFullServer(subject, sizes, settings);

  const results: SubjectResult[] = [];
  for (const entrant of entrants)
    results.push(await measureEntrant(entrant, sizes, settings, options));
  return {
    schema: "engenho.bench/v1",
    kit: { version: kitVersion() },
    date,
    environment: currentEnvironment(),
    machine: currentMachine(),
    measures,
    resources: sizes,
    subjects: results,
  };
}

async function refuseFullServer(
  subject: Subject,
  sizes: readonly number[],
  settings: CheckSettings,
): Promise<void> {
  const bytes = sizes.reduce((sum, size) => sum + bytesFor(size), 0);
  const line = await findObstacle(subject, settings, { stage: "check", bytes });
  if (line !== undefined) throw new CannotRunError(`${line}; a lower --resources needs less room`);
}

/** Other work on the machine can look like growth, so a mark has to show in a second pass too. */
async function measureEntrant(
  { subject, capabilities }: PreparedSubject,
  sizes: readonly number[],
  settings: CheckSettings,
  options: BenchOptions,
): Promise<SubjectResult> {
  const name = safeName(subject.name);
  const isBaseline = subject.name === options.baseline?.name;
  const about = { name, isBaseline, durability: capabilities.durability };
  const first = await measureSizes(subject, sizes, settings, options);
  const suspects = isBaseline ? [] : fastGrowth(first.sizes).map(({ measure }) => measure);
  if (suspects.length === 0 || first.problems.length > 0) return { ...about, ...first, growth: [] };
  options.print(`${name}: a cost seems to grow faster than its job, so it is measured again`);
  const second = await measureSizes(subject, sizes, settings, options);
  const growth = fastGrowth(second.sizes).filter(({ measure }) => suspects.includes(measure));
  return { ...about, ...second, growth };
}

/** Stops at the first size that fails. */
async function measureSizes(
  subject: Subject,
  sizes: readonly number[],
  settings: CheckSettings,
  { signal, onProgress }: BenchOptions,
): Promise<Measured> {
  const results: SizeResult[] = [];
  const problems: string[] = [];
  for (const [index, resources] of sizes.entries()) {
    // Earlier stores may have used the same server.
    await refuseFullServer(subject, sizes.slice(index), settings);
    const show = (progress: Progress): void =>
      onProgress(safeName(subject.name), resources, progress);
    show({ step: "starting" });
    const outcome = await measureSize({ subject, resources, settings, signal, onProgress: show });
    problems.push(...outcome.problems);
    if (outcome.figures === undefined) break;
    results.push({ resources, figures: outcome.figures });
  }
  return { sizes: results, problems };
}
