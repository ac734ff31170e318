/** What a run has found so far. */

import type { Requirement } from "../requirements/requirement.ts";
import { resolveSettings } from "../stores/check-settings.ts";
import type { Report } from "../verdict/report.ts";
import { withVerdict } from "../verdict/verdict.ts";
import { describeRequirement } from "./describe-requirement.ts";
import { currentEnvironment } from "./environment.ts";
import { kitVersion } from "./kit-version.ts";
import { recordSize } from "./recorded-size.ts";
import type { RunOptions } from "./run-options.ts";
import { type Selection, selectRequirements } from "./select-requirements.ts";
import { SubjectRecord } from "./subject-record.ts";

/** Gives a whole report at any moment, so that a run which breaks off still has one. */
export class RunRecord {
  readonly selected: readonly Requirement[];
  /** In the order of the names. */
  readonly subjects: readonly SubjectRecord[];
  /** Aborted by the first failure, if the run stops there. */
  readonly bail: AbortController = new AbortController();
  readonly #head: Omit<Report, "subjects">;

  constructor(
    names: readonly string[],
    suite: readonly Requirement[],
    options: RunOptions,
    workers: number,
  ) {
    this.selected = selectRequirements(suite, options);
    this.subjects = names.map((name) => new SubjectRecord(name, this.selected));
    const settings = resolveSettings(options);
    const { seed, full, replay, timeoutMs } = settings;
    const acceptsKnownFailures = (options.knownFailures ?? options.knownFlaky) !== undefined;
    this.#head = {
      schema: "engenho.conformance/v1",
      kit: { version: kitVersion() },
      date: new Date().toISOString(),
      seed,
      full,
      settings: {
        ...(full && options.full === undefined && { fullBecauseOfCi: true }),
        ...recordSize(settings),
        ...(replay !== undefined && { scenario: replay }),
        timeoutMs,
        workers,
      },
      ...(acceptsKnownFailures && { acceptsKnownFailures }),
      selection: describeSelection(suite, this.selected, options),
      environment: currentEnvironment(),
      requirements: this.selected.map(describeRequirement),
    };
  }

  report(): Report {
    const subjects = this.subjects.map((subject) => subject.report());
    const isIncomplete = subjects.some(({ requirements }) => requirements.some((r) => r.notRun));
    const stopped = this.bail.signal.aborted ? "bail" : "interrupted";
    const [error] = this.subjects.flatMap(({ stoppedBy }) => stoppedBy ?? []);
    return withVerdict({
      ...this.#head,
      ...(error !== undefined && { error }),
      ...(isIncomplete && { stopped }),
      subjects,
    });
  }
}

function describeSelection(
  suite: readonly Requirement[],
  selected: readonly Requirement[],
  { profiles, filter, ids, smoke }: Selection,
): Report["selection"] {
  const skipped = selectRequirements(suite, { profiles, filter, ids, smoke })
    .filter((requirement) => !selected.includes(requirement))
    .map(({ id }) => id);
  return {
    profiles: profiles ?? null,
    filter: filter ?? null,
    ...(smoke === true && { smoke }),
    ...(ids !== undefined && { ids }),
    ...(skipped.length > 0 && { skipped }),
  };
}
