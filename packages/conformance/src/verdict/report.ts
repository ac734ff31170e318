/** The schema of `conformance.json`. Version 1 may gain fields but never loses any. */

import type { Capabilities } from "@engenho/sdk";
import type { Profile, Requirement } from "../requirements/requirement.ts";

/**
 * How a requirement failed: an `assertion` of its check, the `rejection` of a call that should
 * have succeeded, any other `error`, a `timeout`, a failed `close`, a `leak`, or a `stray`
 * (uncaught) error.
 */
export type FailureKind =
  | "assertion"
  | "rejection"
  | "error"
  | "timeout"
  | "close"
  | "leak"
  | "stray";

/** The status of one requirement. */
export type RequirementStatus = "passed" | "failed" | "skipped" | "known-failure";

/** A selected requirement, whether or not it applies to a subject. */
export type SelectedRequirement = Pick<
  RequirementReport,
  "id" | "level" | "provisional" | "profile" | "title"
>;

/** The result of one requirement for one subject. */
export interface RequirementReport {
  /** For example `CORE-001`. */
  readonly id: string;
  /** Only a MUST that is not provisional affects the verdict. */
  readonly level: Requirement["level"];
  /**
   * Set if the requirement was added in this major version. It affects the verdict from the next
   * one.
   */
  readonly provisional?: true;
  /** The profile that the requirement belongs to. */
  readonly profile: Profile;
  /** The requirement's sentence in the specification. */
  readonly title: string;
  /** The result. */
  readonly status: RequirementStatus;
  /**
   * Set if the result is inconclusive: something other than the backend, such as an overloaded
   * machine, explains a timeout. The status is `skipped`, and the message gives the reason.
   */
  readonly notJudged?: true;
  /** Set if the run was stopped before this requirement finished. The status is `skipped`. */
  readonly notRun?: true;
  /**
   * Set if the check found that the requirement does not apply. Only progress events carry such
   * results; a subject's report lists them in `notApplicableReasons`.
   */
  readonly notApplicable?: true;
  /** The kind of the first problem, if the check failed. */
  readonly failureKind?: FailureKind;
  /** The requirement that the failed assertion enforces, if that may differ from this one. */
  readonly violates?: string;
  /** A requirement that the check relies on, but whose bug cannot have caused this failure. */
  readonly rulesOut?: string;
  /** Where the failure arose: an assertion, an error or a leak. Only compare it with others. */
  readonly origin?: string;
  /** The number of calls, hooks and events on the store up to the failure. */
  readonly callCount?: number;
  /** Set if the check failed before it reached what the requirement is about. */
  readonly inSetUp?: true;
  /** Set if the check failed, and passed when it was repeated alone. The failure still counts. */
  readonly passedAlone?: true;
  /** Remarks, for example that a quick run left cases out. */
  readonly notes?: readonly string[];
  /** The notes that only follow from a run being smaller than the default. */
  readonly sizeNotes?: readonly string[];
  /** The notes that point to a likely bug, such as a reload that no fault explains. */
  readonly warnings?: readonly string[];
  /** Milliseconds spent opening the store and running the check. */
  readonly durationMs: number;
  /** Why it failed or was skipped, in one line. */
  readonly message?: string;
  /** The mistake in the author's own methods, if their calls prove one. */
  readonly explanation?: {
    /** The first call that was wrong, in one line. */
    readonly summary: string;
    /** The calls that show it. */
    readonly lines: readonly string[];
    /** The method and the rule that it broke. Only compare it with others. */
    readonly cause: string;
    /** Set if the writes were repeated in a new store, to find out what the failure needs. */
    readonly replayed?: true;
  };
  /** Facts that may help without an explanation, such as where an error was thrown. */
  readonly remarks?: readonly string[];
  /** The calls of a concurrent history that contradict each other, drawn as one bar a line. */
  readonly timeline?: readonly string[];
  /** The trace of a failed scenario, one line per step. */
  readonly story?: readonly string[];
  /** The calls that led to the failure. Of a long history, only the most relevant ones. */
  readonly calls?: readonly TracedCall[];
  /** The number and steps of the failed scenario. Pass it to `--scenario` to replay them. */
  readonly life?: string;
  /** The seed of the failed check, derived from the run's seed and the requirement's id. */
  readonly seed?: number;
  /** The reason that the subject gives for a known failure. */
  readonly reason?: string;
  /** Set if the requirement passed although it is listed in `knownFailures`. */
  readonly unexpectedPass?: true;
  /** The directories of the stores that `--keep` left. */
  readonly keptStores?: readonly string[];
}

/** A call, hook or watch event in the trace of a failure, or a count of omitted ones. */
export interface TracedCall {
  /**
   * The number of the line in `story` that it belongs to, from 1. It is 0 before the first step.
   */
  readonly step: number;
  /** The call with its arguments, and its result or error code. */
  readonly text: string;
  /** Set if the text only counts calls that were left out. */
  readonly omitted?: true;
}

/**
 * `not-conformant`: a MUST failed, or a known failure passed. `partial`: a MUST was skipped, was
 * inconclusive, did not run or is a known failure. Otherwise `conformant`. SHOULDs and provisional
 * requirements are counted but do not affect the result.
 */
export type ProfileResult = "conformant" | "partial" | "not-conformant";

/** The results of one profile. */
export interface ProfileReport {
  /** The verdict. */
  readonly result: ProfileResult;
  /** The number of requirements that passed. */
  readonly passed: number;
  /** The number that failed, including SHOULDs, provisional ones and unexpected passes. */
  readonly failed: number;
  /** The number that lacked a hook, were inconclusive or did not run. */
  readonly skipped: number;
  /** How many of the skipped ones were inconclusive, if any. */
  readonly notJudged?: number;
  /** How many of the skipped ones did not run because the run was stopped, if any. */
  readonly notRun?: number;
  /** The number of known failures. */
  readonly knownFailures: number;
  /** The number of selected requirements that do not apply. */
  readonly notApplicable: number;
}

/** The results for one subject. */
export interface SubjectReport {
  /** The subject's name. */
  readonly name: string;
  /** The path of the subject's module, as given on the command line. */
  readonly module?: string;
  /** The address that was tested instead of a module, with any secrets masked. */
  readonly address?: string;
  /**
   * The arguments that selected a driver program instead of a module: `--exec` and `--address`,
   * with any secrets masked.
   */
  readonly program?: readonly string[];
  /** The backend's own name. It is empty if the run broke off before a store was opened. */
  readonly backend: string;
  /** The package that contains the plugin, or else the subject's module, if it has a version. */
  readonly package?: {
    /** Its name in package.json. */
    readonly name: string;
    /** Its version in package.json. */
    readonly version: string;
  };
  /**
   * The capabilities that the backend declares. They decide which requirements apply. The object is
   * empty if the run broke off before a store was opened.
   */
  readonly capabilities: Capabilities;
  /** The profiles in which at least one selected requirement applies. */
  readonly profiles: Readonly<Partial<Record<Profile, ProfileReport>>>;
  /** In the order of the suite. */
  readonly requirements: readonly RequirementReport[];
  /** The number of selected requirements that do not apply. */
  readonly notApplicable: number;
  /** Why each of them does not apply, by requirement id. */
  readonly notApplicableReasons?: Readonly<Record<string, string>>;
  /** What was not tested for lack of an optional hook, or on this platform, one line each. */
  readonly notJudged?: readonly string[];
  /** The optional hooks that `notJudged` is about, such as `fail()`. */
  readonly missingHooks?: readonly string[];
  /** Errors that belong to no requirement. Any error makes every profile `not-conformant`. */
  readonly errors: readonly string[];
  /** The wall time for this subject, in milliseconds. */
  readonly durationMs: number;
}

/** The platform of a run. It identifies neither the user nor the machine. */
export interface Environment {
  /** The Node version, such as `26.1.0`. */
  readonly node: string;
  /** Such as `Bun 1.5.0`, if the run was not on Node. `node` is then the version that it claims. */
  readonly runtime?: string;
  /** The value of `process.platform`. */
  readonly platform: string;
  /** The value of `process.arch`. */
  readonly arch: string;
  /** How many processors the run could use. */
  readonly cpus: number;
}

/** The settings that decide how much a run tests, in addition to {@link Report.full}. */
export interface RunSettings {
  /** Set if the run was at full size only because the environment had `CI=true`. */
  readonly fullBecauseOfCi?: true;
  /** The time budget for scenarios, if there was one. Below 10 means minimal or quick mode. */
  readonly scenarioSeconds?: number;
  /** Set by `--quick`: quick mode, with the checks of pages and body sizes at default size. */
  readonly quick?: true;
  /** The single scenario that was replayed, if any. */
  readonly scenario?: string;
  /** Milliseconds that a check could go without progress. */
  readonly timeoutMs: number;
  /** The number of processes that ran checks. */
  readonly workers: number;
}

/** One run of the suite. */
export interface Report {
  /** The schema version. */
  readonly schema: "engenho.conformance/v1";
  /**
   * The verdict. It follows from the other fields, so `writeReports` derives it again, and a report
   * may be changed or merged before it is written.
   */
  readonly result?:
    | "error"
    | "failed"
    | "interrupted"
    | "nothing-applies"
    | "incomplete"
    | "known-failures"
    | "inconclusive"
    | "needs-subject-file"
    | "conformant";
  /** The exit status of the `conformance` command for this run. Only 0 is a pass. */
  readonly exitStatus?: number;
  /** The error that kept the command from finishing the run, if there was one. */
  readonly error?: string;
  /** The signal that stopped the command, if there was one. */
  readonly signal?: "SIGHUP" | "SIGINT" | "SIGTERM";
  /** Set if known failures give status 0: by `--known-failure`, `--known-flaky` and `runSuite`. */
  readonly acceptsKnownFailures?: true;
  /** The suite that produced the report. */
  readonly kit: {
    /** The version of `@engenho/conformance`. */
    readonly version: string;
  };
  /** When the run began: ISO 8601, UTC. */
  readonly date: string;
  /** The seed of the run. The same seed repeats the same random choices. */
  readonly seed: number;
  /**
   * Whether the run was at full size (`--full` or `CI=true`). A smaller run may find fewer bugs.
   */
  readonly full: boolean;
  /** The other settings of the run. */
  readonly settings?: RunSettings;
  /** Why requirements did not run: `--bail` after a failure, or else a signal or an error. */
  readonly stopped?: "bail" | "interrupted";
  /** How the command was invoked, such as `npx conformance`. */
  readonly command?: string;
  /** Options that a command needs to repeat a result, such as `--backend`. */
  readonly commandOptions?: readonly string[];
  /** Which requirements were selected; null means no restriction. The verdict covers only these. */
  readonly selection: {
    /** The selected profiles. */
    readonly profiles: readonly Profile[] | null;
    /** The filter, as it was given. */
    readonly filter: string | null;
    /** Set by `--smoke`, which selects only the basic requirements. */
    readonly smoke?: true;
    /** The ids that the run was limited to, as by `--failed`. */
    readonly ids?: readonly string[];
    /** The ids that `--skip` left out. */
    readonly skipped?: readonly string[];
  };
  /** The platform of the run. */
  readonly environment: Environment;
  /**
   * The selected requirements in suite order. One that is missing from a subject's report does not
   * apply to it.
   */
  readonly requirements: readonly SelectedRequirement[];
  /** The subjects, in the order given. */
  readonly subjects: readonly SubjectReport[];
}

/** Whether the run finished, and every profile of every subject is conformant. */
export function isConformant(report: Report): boolean {
  if (report.error !== undefined || report.signal !== undefined) return false;
  return report.subjects.every(
    ({ profiles, errors }) =>
      errors.length === 0 &&
      Object.values(profiles).every((profile) => profile.result === "conformant"),
  );
}
