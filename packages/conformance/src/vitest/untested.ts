/** The requirements that a run under vitest could not test, which `strict` does not accept. */

import { durabilityKilledRequirements } from "../requirements/durability/killed.ts";
import type { Requirement } from "../requirements/requirement.ts";
import type { PreparedSubject } from "../run/prepare/prepare-subject.ts";
import { applicable } from "../run/run-subject.ts";
import { sourceOf } from "../subject/subject-source.ts";
import type { Subject } from "../subject/subject.ts";
import type { RequirementReport } from "../verdict/report.ts";
import { judgeRun } from "../verdict/verdict.ts";

export const lacksModule: string =
  "the subject has no module for a child process to import: export it by default from a file of its own, with module: import.meta.url";

/** Whether a requirement kills a child process, and simulates that if there is no `module`. */
export function isKillTest({ id }: Requirement): boolean {
  return durabilityKilledRequirements.some((each) => each.id === id);
}

/** The requirements that the command would test in a child process, but this run cannot. */
export function needingModule(
  selected: readonly Requirement[],
  prepared: PreparedSubject,
): readonly Requirement[] {
  const { subject } = prepared;
  if (sourceOf(subject) !== undefined) return [];
  // A spread would lose the methods of a class instance.
  const withModule = new Proxy<Subject>({} as Subject, {
    get: (_, key): unknown => (key === "module" ? import.meta.url : Reflect.get(subject, key)),
  });
  const applying = applicable(selected, prepared);
  return applicable(selected, { ...prepared, subject: withModule }).filter(
    (each) => !applying.includes(each) || (isKillTest(each) && subject.reopen !== undefined),
  );
}

/** Whether the command would exit with 0 for this result alone, if it accepts known failures. */
export function satisfiesCommand(
  report: RequirementReport,
  { subject, backend, capabilities }: PreparedSubject,
): boolean {
  const alone = {
    name: subject.name,
    backend,
    capabilities,
    profiles: {},
    requirements: [report],
    notApplicable: 0,
    notJudged: [],
    errors: [],
    durationMs: 0,
  };
  return judgeRun({ subjects: [alone], acceptsKnownFailures: true }).exitStatus === 0;
}

/** @param reasons Why each requirement was not tested, by its id. */
export function untestedLines(name: string, reasons: ReadonlyMap<string, string>): string[] {
  if (reasons.size === 0) return [];
  const groups = Map.groupBy([...reasons.keys()].toSorted(), (id) => reasons.get(id));
  return [
    `Not tested for ${name}, although required:`,
    ...[...groups].map(([reason, ids]) => `  ${ids.join(", ")}: ${reason}`),
    "To make these tests fail, pass { strict: true } to conformance().",
  ];
}
