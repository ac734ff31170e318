/** Remembers each subject's failures between runs, for `--failed`. */

import { createHash } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join, resolve } from "node:path";
import type { Report, SubjectReport } from "../verdict/report.ts";
import { makeReportDirectory, replaceFile } from "../report/write-reports.ts";

/** The failed or inconclusive requirements of one subject, and the settings that found them. */
export interface LastFailures {
  readonly ids: readonly string[];
  readonly seed: number;
  readonly full: boolean;
  readonly scenarioSeconds?: number | undefined;
  readonly quick?: boolean | undefined;
}

type Target = Pick<SubjectReport, "module" | "address" | "program">;

/** Returns undefined if nothing is recorded, or the record cannot be read. */
export function readLastFailures(target: Target): LastFailures | undefined {
  try {
    const record = JSON.parse(readFileSync(fileOf(target), "utf8")) as LastFailures;
    return Array.isArray(record.ids) && Number.isSafeInteger(record.seed) ? record : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Adds this run's failures to the record and removes what passed. Requirements that did not run
 * stay recorded, so repeating one failure does not forget the others.
 */
export async function recordFailures(report: Report): Promise<void> {
  // A replayed scenario is only a part of its requirement.
  if (report.settings?.scenario !== undefined) return;
  for (const subject of report.subjects) {
    const earlier = readLastFailures(subject);
    const failed = subject.requirements.filter((r) => r.status === "failed" || r.notJudged);
    const unfinished = subject.requirements.filter(({ notRun }) => notRun);
    const wasChecked = (id: string): boolean =>
      report.requirements.some((each) => each.id === id) && !unfinished.some((r) => r.id === id);
    const ids = [
      ...(earlier?.ids ?? []).filter((id) => !wasChecked(id)),
      ...failed.map((r) => r.id),
    ];
    const file = fileOf(subject);
    if (ids.length === 0) {
      rmSync(file, { force: true });
      continue;
    }
    const { seed, full, settings } = report;
    const size =
      settings?.quick === true ? { quick: true } : { scenarioSeconds: settings?.scenarioSeconds };
    const current = { seed, full, ...size };
    await makeReportDirectory(dirname(file));
    await replaceFile(file, JSON.stringify({ ...(failed.length > 0 ? current : earlier), ids }));
  }
}

function fileOf(target: Target): string {
  return `${cachePathOf(target)}.json`;
}

/** What the paths of a target's files in the cache start with. */
export function cachePathOf({ module, address, program }: Target): string {
  // An address may be a relative path, so the working directory is part of its identity.
  const identity =
    module === undefined ? `${process.cwd()} ${address ?? program?.join(" ")}` : resolve(module);
  const name = createHash("sha256").update(identity).digest("hex").slice(0, 16);
  return join(cacheDirectory(), "engenho-conformance", name);
}

/** `XDG_CACHE_HOME` if it is set, else the project's `node_modules/.cache`, else `~/.cache`. */
function cacheDirectory(): string {
  const configured = process.env["XDG_CACHE_HOME"];
  if (configured) return configured;
  return existsSync("node_modules") ? resolve("node_modules/.cache") : join(homedir(), ".cache");
}
