/** What a run has learned about one subject so far. */

import type { Capabilities } from "@engenho/sdk";
import { whyNotApplicable } from "../requirements/applicability.ts";
import type { Requirement } from "../requirements/requirement.ts";
import { gapsOf } from "../runtime/gaps.ts";
import { openFileGaps } from "../stores/leaks/open-files.ts";
import { missingHook } from "../subject/missing-hook.ts";
import { packageOf } from "../subject/package-of.ts";
import { safeName, safeText } from "../subject/safe-text.ts";
import { stoppedAttempt } from "../verdict/attempt.ts";
import { judge } from "../verdict/judge.ts";
import type { RequirementReport, SubjectReport } from "../verdict/report.ts";
import { summarizeProfiles } from "../verdict/summarize-profiles.ts";
import { describeRequirement } from "./describe-requirement.ts";
import { currentEnvironment } from "./environment.ts";
import { missingHooks } from "./prepare/missing-hooks.ts";
import type { PreparedSubject } from "./prepare/prepare-subject.ts";

/** The part of a report that is known once the subject has been opened. */
type Description = Pick<
  SubjectReport,
  "backend" | "package" | "capabilities" | "missingHooks" | "notJudged"
>;

/** Gives a whole report at any moment, without calling the subject. */
export class SubjectRecord {
  /** Errors that belong to no requirement. */
  readonly errors: string[] = [];
  /** The requirements that have ended, by id. */
  readonly results: Map<string, RequirementReport> = new Map();
  /** Why each requirement that the subject's declarations rule out does not apply, by id. */
  readonly unmet: Map<string, string> = new Map();
  /** When its checks began and ended, by `performance.now`. */
  startedMs: number | undefined;
  endedMs: number | undefined;
  /** The error that stopped its checks, and with them the run. */
  stoppedBy: string | undefined;
  readonly #name: string;
  readonly #selected: readonly Requirement[];
  #description: Description = { backend: "", capabilities: {} as Capabilities };

  constructor(name: string, selected: readonly Requirement[]) {
    this.#name = name;
    this.#selected = selected;
  }

  /** Records what the subject and its backend declare. */
  describe(prepared: PreparedSubject): void {
    const { subject, backend, capabilities } = prepared;
    for (const requirement of this.#selected) {
      const reason = whyNotApplicable(requirement, capabilities, subject);
      if (reason !== undefined) this.unmet.set(requirement.id, reason);
    }
    const hooks = missingHooks(prepared, this.#selected);
    const { runtime } = currentEnvironment();
    const tested = packageOf(subject);
    this.#description = {
      // A backend without a name fails a requirement, and still gets a report.
      backend: typeof backend === "string" ? safeName(backend) : backend,
      ...(tested !== undefined && { package: tested }),
      capabilities,
      ...(hooks.length > 0 && { missingHooks: hooks.map(({ hook }) => hook) }),
      notJudged: [
        ...hooks.map(
          ({ name, hook, untested }) => `${untested} (${missingHook(name, subject, hook)})`,
        ),
        ...openFileGaps(),
        ...gapsOf(runtime).map((gap) => `${gap} (hidden on ${runtime})`),
      ],
    };
  }

  /** The results in suite order. Requirements that have not ended count as not run. */
  report(): SubjectReport {
    const reasons = new Map(this.unmet);
    const requirements: RequirementReport[] = [];
    for (const requirement of this.#selected) {
      if (this.unmet.has(requirement.id)) continue;
      const result = this.results.get(requirement.id) ?? notRun(requirement);
      if (result.notApplicable === true) reasons.set(result.id, result.message ?? "");
      else requirements.push(result);
    }
    const endedMs = this.endedMs ?? performance.now();
    return {
      name: safeName(this.#name),
      ...this.#description,
      profiles: summarizeProfiles(requirements, this.errors.length > 0, this.#selected),
      requirements,
      notApplicable: this.#selected.length - requirements.length,
      ...(reasons.size > 0 && { notApplicableReasons: Object.fromEntries(reasons) }),
      errors: this.errors.map((error) => safeText(error)),
      durationMs: Math.round(endedMs - (this.startedMs ?? endedMs)),
    };
  }
}

function notRun(requirement: Requirement): RequirementReport {
  const nothingAccepted = {
    reasons: new Map(),
    flaky: [],
    failures: [],
    suite: [],
    isQuick: false,
  };
  return judge(describeRequirement(requirement), [stoppedAttempt], nothingAccepted).report;
}
