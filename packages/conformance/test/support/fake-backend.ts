/** Minimal backends and requirements for testing the runner. */

import { defaultCapabilities, type StoreBackend } from "@engenho/sdk";
import type { Requirement } from "../../src/requirements/requirement.ts";
import type { RunOptions } from "../../src/run/run-options.ts";
import { runSuite } from "../../src/run/run-suite.ts";
import type { Context } from "../../src/stores/context.ts";
import type { Subject } from "../../src/subject/subject.ts";
import type { RequirementReport, SubjectReport } from "../../src/verdict/report.ts";

function nothing(): Promise<never> {
  return Promise.reject(new Error("not in this fake"));
}

/** A backend whose verbs all reject, except for the given members. */
export function fakeBackend(parts: Partial<StoreBackend> = {}): StoreBackend {
  return {
    name: "fake",
    capabilities: defaultCapabilities,
    apply: nothing,
    get: nothing,
    list: nothing,
    delete: nothing,
    watch: nothing,
    snapshot: nothing,
    restore: nothing,
    resourceCount: () => 0,
    subscriberCount: () => 0,
    diagnostics: () => ({
      contract: 1,
      backend: "fake",
      state: "open",
      lastError: null,
      counts: { resources: 0, subscribers: 0, damaged: 0 },
      damaged: [],
    }),
    close: () => Promise.resolve(),
    [Symbol.asyncDispose]: () => Promise.resolve(),
    ...parts,
  };
}

/** A subject that opens such a backend. */
export function fakeSubject(parts: Partial<Subject> = {}): Subject {
  return { name: "fake", open: () => Promise.resolve(fakeBackend()), ...parts };
}

/** A requirement with this id. By default it is a MUST of the core profile. */
export function requirement(
  id: string,
  check: (context: Context) => Promise<void> | void,
  parts: Partial<Requirement> = {},
): Requirement {
  return {
    id,
    level: "MUST",
    profile: "core",
    title: `title of ${id}`,
    check: async (context) => check(context),
    ...parts,
  };
}

/** Runs these requirements against one subject. Timeouts always fail, as on an idle machine. */
export async function runAll(
  requirements: readonly Requirement[],
  subject: Subject = fakeSubject(),
  options: RunOptions = {},
): Promise<SubjectReport> {
  const report = await runSuite([subject], requirements, {
    seed: 1,
    full: false,
    measureSlowness: () => undefined,
    ...options,
  });
  const [result] = report.subjects;
  if (result === undefined) throw new Error("the report has no subject");
  return result;
}

/** Runs one check against one subject. */
export async function runOne(
  check: (context: Context) => Promise<void> | void,
  subject?: Subject,
  options?: RunOptions,
): Promise<RequirementReport> {
  const result = await runAll([requirement("T-1", check)], subject, options);
  const [report] = result.requirements;
  if (report === undefined) throw new Error("the requirement was not run");
  return report;
}
