/** Asks `systemd-analyze` which parts of a unit systemd would ignore. The running manager only writes that to its journal. */

import { execFile } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { lineProblem, unitProblem } from "./remark-wording.ts";
import { fieldOf, type RenderedUnit } from "./render-unit.ts";
import { isMountPoint, typeOf, unitOf } from "./unit-names.ts";
import type { Assignment } from "./unit-syntax.ts";

/** A warning or an error that systemd logs when it loads a unit. */
interface Remark {
  /** Undefined if it is about the whole unit. */
  readonly line: number | undefined;
  readonly message: string;
}

export interface Analysis {
  /** One line for each setting that does not have the effect that it asks for. */
  readonly warnings: readonly string[];
  /** Why the unit cannot be loaded, if it cannot. */
  readonly reasons: readonly string[];
}

/** Each analysis starts a process, and the same text is often applied again or under many names. */
const recent = new Map<string, readonly Remark[]>();
const maxRecent = 64;

export async function analyzeUnit(unit: RenderedUnit): Promise<Analysis> {
  const remarks = await remarksOn(unit);
  const ofLines = remarks.filter(({ line }) => line !== undefined);
  const ofUnit = remarks.filter(({ line }) => line === undefined);
  // The other remarks on the whole unit are about its dependencies, which the analysis does not see.
  const ignored = ofUnit.filter(({ message }) => /ignoring/i.test(message));
  const fatal = ofUnit.filter(({ message }) => /refusing/i.test(message));
  const describe = (remark: Remark): string => describeRemark(remark, unit);
  return {
    warnings: [...[...ofLines, ...ignored].map(describe), ...(await unknownCapabilities(unit))],
    reasons: [...ofLines, ...fatal].map(describe),
  };
}

async function remarksOn({ name, text }: RenderedUnit): Promise<readonly Remark[]> {
  // systemd skips `X-` settings, and uses the name only for specifiers and mount points.
  const content = text.replaceAll(/^X-[^\\\r\n]*$/gm, "X-=");
  const isNamed = content.includes("%") || isMountPoint(unitOf(name));
  const file = isNamed ? unitOf(name) : `unit.${typeOf(name).toLowerCase()}`;
  const key = `${file}\n${content}`;
  const remarks = recent.get(key) ?? (await verify(file, content));
  if (recent.size >= maxRecent) recent.clear();
  recent.set(key, remarks);
  return remarks;
}

async function verify(file: string, text: string): Promise<readonly Remark[]> {
  const directory = await mkdtemp(join(tmpdir(), "engenho-unit-"));
  try {
    const path = join(directory, file);
    await writeFile(path, text);
    // Without the machine's other units, the analysis takes a fifth of the time.
    const { log } = await analyze(["verify", "--man=no", path], { SYSTEMD_UNIT_PATH: directory });
    return log.split("\n").flatMap((line) => parseRemark(line, path));
  } finally {
    await rm(directory, { recursive: true });
  }
}

/** Reads `<28>/tmp/web.service:7: message` and `<28>web.service: message`. */
function parseRemark(logLine: string, path: string): readonly Remark[] {
  const rest = logLine.replace(/^<\d+>/, "");
  const hasLine = rest.startsWith(`${path}:`);
  const [, line, message] = hasLine
    ? (/^(\d+): (.*)/.exec(rest.slice(path.length + 1)) ?? [])
    : (/^(\S+): (.*)/.exec(rest) ?? []);
  // A value with an escaped line break continues on a line of its own.
  const isOfUnit = rest.startsWith(basename(path).replace(/@.*/, "@"));
  if (message === undefined || !(hasLine || isOfUnit)) return [];
  return [{ line: hasLine ? Number(line) : undefined, message }];
}

function describeRemark({ line, message }: Remark, unit: RenderedUnit): string {
  if (line === undefined) return unitProblem(message);
  const assignment = unit.assignments.find((one) => one.firstLine <= line && line <= one.lastLine);
  const place = assignment === undefined ? `line ${line}` : fieldOf(unit, assignment);
  return `${place}: ${lineProblem(message)}`;
}

/** systemd drops a capability that it does not know, such as one without `CAP_`, and logs nothing. */
async function unknownCapabilities(unit: RenderedUnit): Promise<readonly string[]> {
  const isCapabilityList = ({ key, value }: Assignment): boolean =>
    /^(AmbientCapabilities|CapabilityBoundingSet)$/.test(key) && /\w/.test(value);
  const warnings: string[] = [];
  for (const assignment of unit.assignments.filter(isCapabilityList)) {
    const words = assignment.value.match(/[^\s~"']+/g) ?? [];
    const { isSuccess } = await analyze(["capability", "--", ...words]);
    const problem = "has a capability that systemd does not know, and ignores";
    const fix = "systemd-analyze capability lists the names";
    if (!isSuccess) warnings.push(`${fieldOf(unit, assignment)} ${problem}: ${fix}`);
  }
  return warnings;
}

/** @throws Error If the program cannot be run. An exit status other than 0 is a result. */
function analyze(
  words: readonly string[],
  variables: NodeJS.ProcessEnv = {},
): Promise<{ readonly isSuccess: boolean; readonly log: string }> {
  const env = {
    PATH: "/usr/bin:/bin",
    SYSTEMD_LOG_LEVEL: "warning",
    SYSTEMD_LOG_TARGET: "console-prefixed",
    ...variables,
  };
  return new Promise((resolve, reject) => {
    execFile("systemd-analyze", words, { env, maxBuffer: Infinity }, (error, _, log) => {
      if (error !== null && typeof error.code !== "number") reject(error);
      else resolve({ isSuccess: error === null, log });
    });
  });
}
