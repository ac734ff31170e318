/**
 * Runs `systemd-analyze`. Starting it costs more than an apply, so runs are shared and remembered.
 */

import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { batched } from "../batched.ts";
import { isMountPoint, typeOf } from "./unit-names.ts";

/** What systemd logs when it loads a unit. */
export interface Remark {
  /** Undefined if it is about the whole unit. */
  readonly line: number | undefined;
  /** False for a notice, and for the level info. */
  readonly isWarning: boolean;
  readonly message: string;
}

interface Request {
  /** Undefined if any name of this type gives the same remarks. */
  readonly name: string | undefined;
  readonly type: string;
  readonly text: string;
}

/** The syslog priority of a warning. Lower numbers are more severe. */
const warningPriority = 4;

/**
 * By a hash of the request. The same text is often applied again, or under many names. After an
 * upgrade of systemd, a process that keeps running may report the earlier version's remarks.
 */
const recent = new Map<string, Promise<readonly Remark[]>>();
const maxRecent = 1_024;

const verifyInBatch = batched(verifyAll);

/** Concurrent calls share one process. @throws Error If the program cannot be run. */
export function remarksOn(unit: string, unitText: string): Promise<readonly Remark[]> {
  // systemd skips `X-` settings, and uses the name only for specifiers and mount points.
  const text = unitText.replaceAll(/^X-[^\\\r\n]*$/gm, "X-=");
  const name = text.includes("%") || isMountPoint(unit) ? unit : undefined;
  const request = { name, type: typeOf(unit).toLowerCase(), text };
  const key = createHash("sha256").update(`${name}\n${request.type}\n${text}`).digest("base64");
  const known = recent.get(key);
  if (known !== undefined) return known;

  const remarks = verifyInBatch(request).then((results) => results.get(request) ?? []);
  if (recent.size >= maxRecent) recent.clear();
  recent.set(key, remarks);
  remarks.catch(() => recent.delete(key));
  return remarks;
}

let capabilities: ReadonlySet<string> | undefined;
const listCapabilities = batched<void, ReadonlySet<string>>(async () => {
  if (capabilities !== undefined) return capabilities;
  const words = (await analyze(["capability"])).output.match(/\bcap_\w+|\b\d+\b/g);
  // An empty list would make every capability look misspelled for as long as this process runs.
  if (words === null) throw Object.assign(new Error("no capabilities"), { code: "ENODATA" });
  capabilities = new Set(words);
  return capabilities;
});

/**
 * The lowercase names and the numbers of the capabilities.
 * @throws Error If the program cannot be run.
 */
export function knownCapabilities(): Promise<ReadonlySet<string>> {
  return listCapabilities();
}

async function verifyAll(
  requests: readonly Request[],
): Promise<ReadonlyMap<Request, readonly Remark[]>> {
  const results = new Map<Request, readonly Remark[]>();
  for (const files of separateNamesakes(requests)) {
    const remarks = await verify(files);
    for (const [name, request] of files) results.set(request, remarks.get(logNameOf(name)) ?? []);
  }
  return results;
}

/** Gives each request a file name. Those that would share a name in the log go to separate runs. */
function separateNamesakes(requests: readonly Request[]): readonly Map<string, Request>[] {
  const runs: Map<string, Request>[] = [];
  const counts = new Map<string, number>();
  for (const [index, request] of requests.entries()) {
    const name = request.name ?? `engenho-unit-${index}.${request.type}`;
    const count = counts.get(logNameOf(name)) ?? 0;
    counts.set(logNameOf(name), count + 1);
    (runs[count] ??= new Map()).set(name, request);
  }
  return runs;
}

/** systemd loads a template under the name of an instance that it makes up. */
function logNameOf(name: string): string {
  return name.replace(/@.*/, "@");
}

/** Returns the remarks by the result of `logNameOf`. */
async function verify(
  files: ReadonlyMap<string, Request>,
): Promise<ReadonlyMap<string, readonly Remark[]>> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "engenho-unit-"));
  for (const [name, { text }] of files) writeFileSync(join(directory.path, name), text);
  const paths = [...files.keys()].map((name) => join(directory.path, name));
  // Without the machine's other units, the analysis takes a fifth of the time.
  const { log } = await analyze(["verify", "--man=no", ...paths], {
    SYSTEMD_UNIT_PATH: directory.path,
  });
  const remarks = log.split("\n").flatMap((line) => parseRemark(line, directory.path));
  return Map.groupBy(remarks, ({ name }) => logNameOf(name));
}

/**
 * Reads `<28>/tmp/web.service:7: message` and `<28>web.service: message`. Other lines are about no
 * unit, or continue a value that has an escaped line break.
 */
function parseRemark(
  logLine: string,
  directory: string,
): readonly (Remark & { readonly name: string })[] {
  const [, level, rest = ""] = /^<(\d+)>(.*)/.exec(logLine) ?? [];
  const [, name, line, message] = rest.startsWith(`${directory}/`)
    ? (/^(\S+):(\d+): (.*)/.exec(rest.slice(directory.length + 1)) ?? [])
    : (/^(\S+):() (.*)/.exec(rest) ?? []);
  if (name === undefined || message === undefined) return [];
  // The higher bits are the syslog facility.
  const isWarning = Number(level) % 8 <= warningPriority;
  return [{ name, line: line ? Number(line) : undefined, isWarning, message }];
}

/** @throws Error If the program cannot be run. An exit status other than 0 is a result. */
function analyze(
  words: readonly string[],
  variables: NodeJS.ProcessEnv = {},
): Promise<{ readonly output: string; readonly log: string }> {
  const env = {
    PATH: "/usr/bin:/bin",
    // At this level, systemd reports the settings that it has removed.
    SYSTEMD_LOG_LEVEL: "info",
    SYSTEMD_LOG_TARGET: "console-prefixed",
    ...variables,
  };
  return new Promise((resolve, reject) => {
    execFile("systemd-analyze", words, { env, maxBuffer: Infinity }, (error, output, log) => {
      if (error !== null && typeof error.code !== "number") reject(error);
      else resolve({ output, log });
    });
  });
}
