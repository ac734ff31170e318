/** Builds reports of any size for testing the renderers. */

import { defaultCapabilities } from "@engenho/sdk";
import { requirements as suite } from "../../src/requirements/index.ts";
import { profiles } from "../../src/requirements/requirement.ts";
import type {
  Report,
  RequirementReport,
  RequirementStatus,
  SelectedRequirement,
  SubjectReport,
} from "../../src/verdict/report.ts";
import { summarizeProfiles } from "../../src/verdict/summarize-profiles.ts";

/**
 * Chooses a result from the indexes of the requirement and the subject. Undefined means not
 * applicable.
 */
export type Outcomes = (requirement: number, subject: number) => RequirementStatus | undefined;

/** Texts of the usual length. */
const message =
  'expected the list to be ordered by namespace, then name: Service/a/b comes before Service/-/z, counterexample ["a","b"]; fast-check { seed: 1290887, path: "4:1:0" }';

/** A mix of passed, failed, skipped, known and not applicable results. */
const mixed: Outcomes = (requirement, subject) => {
  const place = requirement * 7 + subject * 3;
  if (subject > 0 && place % 31 === 5) return "failed";
  if (place % 37 === 9) return "skipped";
  if (place % 41 === 11) return "known-failure";
  return place % 13 === 4 ? undefined : "passed";
};

/** A report with this many subjects and requirements, using the suite's real sentences. */
export function sampleReport(
  subjects: readonly string[],
  count: number = suite.length,
  outcomes: Outcomes = mixed,
): Report {
  const requirements = Array.from({ length: count }, (_, index) => selected(index, count)).toSorted(
    (one, other) => profiles.indexOf(one.profile) - profiles.indexOf(other.profile),
  );
  return {
    schema: "engenho.conformance/v1",
    kit: { version: "1.2.3" },
    date: "2026-01-02T03:04:05.678Z",
    seed: 7,
    full: false,
    command: "npx conformance",
    selection: { profiles: null, filter: null },
    environment: { node: "24.1.0", platform: "linux", arch: "x64", cpus: 2 },
    requirements,
    subjects: subjects.map((name, index) => result(name, index, requirements, outcomes)),
  };
}

/** Picks requirements evenly from the whole suite, repeating them if necessary. */
function selected(index: number, count: number): SelectedRequirement {
  const place = Math.floor((index * suite.length) / count);
  const one = suite[place];
  if (one === undefined) throw new Error("the suite is empty");
  const { id, title, profile } = one;
  const isAgain = index > 0 && Math.floor(((index - 1) * suite.length) / count) === place;
  return { id: isAgain ? `${id}-${index}` : id, level: "MUST", profile, title };
}

function result(
  name: string,
  index: number,
  suiteOfRun: readonly SelectedRequirement[],
  outcomes: Outcomes,
): SubjectReport {
  const requirements = suiteOfRun.flatMap((each, place): readonly RequirementReport[] => {
    const status = outcomes(place, index);
    return status === undefined
      ? []
      : [{ ...each, durationMs: (place * 13) % 97, ...reported(status) }];
  });
  return {
    name,
    module: `./backends/${index}/conformance.ts`,
    backend: name,
    capabilities: defaultCapabilities,
    profiles: summarizeProfiles(requirements, false, suiteOfRun),
    requirements,
    notApplicable: suiteOfRun.length - requirements.length,
    errors: [],
    durationMs: 1_000 * (index + 1) + 234,
  };
}

function reported(
  status: RequirementStatus,
): Pick<RequirementReport, "status" | "message" | "reason" | "seed" | "origin"> {
  if (status === "passed") return { status };
  if (status === "skipped") return { status, message: "the subject has no crash()" };
  if (status === "failed") return { status, message, seed: 1290887, origin: "one assertion" };
  return { status, message, seed: 1290887, reason: "sorts by UTF-16, fixed in 2.0" };
}
