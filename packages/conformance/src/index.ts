/** A conformance suite for any StoreBackend. */

export type {
  Context as CheckContext,
  Endable,
  Instance,
  Killed,
  StepListener,
  Store,
} from "./stores/context.ts";
export { CannotRunError } from "./subject/cannot-run-error.ts";
export type { CheckOptions, RunSize } from "./stores/check-settings.ts";
export {
  checkLinearizability,
  type LinearizabilityOptions,
  type LinearizabilityVerdict,
} from "./checks/linearizability/check-linearizability.ts";
export type {
  Operation,
  OperationInput,
  OperationResult,
} from "./checks/linearizability/operation.ts";
export {
  HistoryRecorder,
  type RecordedWrite,
  type RecordingOptions,
} from "./checks/history-recorder.ts";
export { checkWatches, type WatchVerdict } from "./checks/watches/check-watches.ts";
export type {
  ObservedEvent,
  ObservedWatch,
  ShownResource,
} from "./checks/watches/observed-watch.ts";
export type { WatchRule, WatchViolation } from "./checks/watches/watch-violation.ts";
export type { Script, ScriptApply, ScriptCall, ScriptDelete } from "./stores/kill/script.ts";
export { currentRequirement } from "./stores/leaks/requirement-scope.ts";
export type { FailureKind } from "./verdict/report.ts";
export type { RequirementOutcome } from "./verdict/outcome.ts";
export type { RunEvent } from "./run/run-subject.ts";
export type { RunOptions } from "./run/run-options.ts";
export { runSuite } from "./run/run-suite.ts";
export { type ExtraHooks, pluginSubject } from "./subject/plugin-subject.ts";
export { storeName } from "./subject/store-name.ts";
export { samplesFrom } from "./subject/samples-from.ts";
export type { Selection } from "./run/select-requirements.ts";
export {
  type Damage,
  defineSubject,
  type ManifestRequest,
  type OutsideWriter,
  type Sample,
  type StoreContext,
  type Subject,
  type SubjectManifest,
} from "./subject/subject.ts";
export { type BackendWrapper, wrapSubject } from "./subject/wrap-subject.ts";
export { type Relay, type RelayOptions, startRelay } from "./stores/relay/relay.ts";
export { createSimulatedDisk, type SimulatedDisk } from "./checks/fixtures/simulated-disk.ts";
export type { ReportFormat } from "./report/report-files.ts";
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
} from "./verdict/report.ts";
export { writeReports } from "./report/write-reports.ts";
export { requirements } from "./requirements/index.ts";
export type { Profile, Requirement } from "./requirements/requirement.ts";
