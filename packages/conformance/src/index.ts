/** A conformance suite for any StoreBackend. */

export type {
  CheckContext,
  Endable,
  Instance,
  Killed,
  StepListener,
} from "./runner/check-context.ts";
export { CannotRunError } from "./runner/results/cannot-run-error.ts";
export type { CheckOptions, LifeSettings } from "./runner/check-settings.ts";
export {
  checkLinearizability,
  type LinearizabilityOptions,
  type LinearizabilityVerdict,
} from "./checkers/linearizability/check-linearizability.ts";
export type {
  Operation,
  OperationInput,
  OperationResult,
} from "./checkers/linearizability/operation.ts";
export {
  HistoryRecorder,
  type RecordedWrite,
  type RecordingOptions,
} from "./checkers/history-recorder.ts";
export { checkWatches, type WatchVerdict } from "./checkers/watches/check-watches.ts";
export type {
  ObservedEvent,
  ObservedWatch,
  ShownResource,
} from "./checkers/watches/observed-watch.ts";
export type { WatchRule, WatchViolation } from "./checkers/watches/watch-violation.ts";
export type { Script, ScriptApply, ScriptCall, ScriptDelete } from "./runner/kill/script.ts";
export { currentRequirement } from "./runner/leaks/requirement-scope.ts";
export type { FailureKind } from "./runner/results/findings.ts";
export type { RequirementOutcome } from "./runner/results/outcome.ts";
export type { RunEvent } from "./runner/run-subject.ts";
export { runSuite, type RunOptions } from "./runner/run-suite.ts";
export { type ExtraHooks, pluginSubject } from "./runner/subject/plugin-subject.ts";
export { storeName } from "./runner/subject/store-name.ts";
export { samplesFrom } from "./runner/subject/samples-from.ts";
export type { Selection } from "./runner/select-requirements.ts";
export {
  type Damage,
  defineSubject,
  type ManifestRequest,
  type OutsideWriter,
  type Sample,
  type StoreContext,
  type Subject,
  type SubjectManifest,
} from "./runner/subject/subject.ts";
export { type BackendWrapper, wrapSubject } from "./runner/subject/wrap-subject.ts";
export { type Relay, type RelayOptions, startRelay } from "./fixtures/relay/relay.ts";
export { createSimulatedDisk, type SimulatedDisk } from "./fixtures/simulated-disk.ts";
export { renderReport, type ReportFormat } from "./report/formats.ts";
export {
  isConformant,
  type Environment,
  type ProfileReport,
  type ProfileResult,
  type Report,
  type RequirementReport,
  type RequirementStatus,
  type RunSettings,
  type SelectedRequirement,
  type SubjectReport,
  type TracedCall,
} from "./report/report.ts";
export { isUndecided } from "./report/verdict.ts";
export { writeReports } from "./report/write-reports.ts";
export { requirements } from "./requirements/index.ts";
export type { Profile, Requirement } from "./requirements/requirement.ts";
