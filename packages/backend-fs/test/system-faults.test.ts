/**
 * Makes each system call of a scripted workload fail in turn, and checks the outcomes that the
 * store reported.
 */

import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { describe, expect, onTestFinished, test } from "vitest";
import { startChild } from "./child-process.ts";
import { logFile, type ScriptStep, snapshotFile } from "./script.ts";
import { makeDirectory, open, podManifest } from "./support.ts";

const slow = { timeout: 1_800_000 };

const isSoak = process.env["SOAK"] === "true";

/** `npm run soak` fails every call once. Other runs fail every twenty-fifth. */
const stride = isSoak ? 1 : 25;

const faults = { EIO: "error=EIO", ENOSPC: "error=ENOSPC", SIGKILL: "signal=KILL" } as const;

/** Why strace cannot be used here. With CI=true that is an error. */
function obstacle(): string | undefined {
  try {
    execFileSync("strace", ["-qq", "-o", "/dev/null", "true"], { stdio: "pipe" });
    return undefined;
  } catch (error) {
    const reason = `strace cannot be used: ${error instanceof Error ? error.message : String(error)}`;
    if (process.env["CI"] !== undefined) throw new Error(reason, { cause: error });
    return reason;
  }
}

type LogLine =
  | { readonly begun: ScriptStep }
  | { readonly done: ScriptStep }
  | { readonly failed: ScriptStep; readonly code: string; readonly outcome: string };

/** The result of a run: the root, the child's log, and whether the fault was injected. */
interface Run {
  readonly root: string;
  readonly log: readonly LogLine[];
  readonly hasHappened: boolean;
}

async function runScript(
  call: string,
  fault: string,
  nth: number,
  snapshot: Uint8Array,
): Promise<Run> {
  const directory = makeDirectory();
  const root = join(directory, "store");
  writeFileSync(snapshotFile(root), snapshot);
  const child = startChild(call === "fdatasync" ? "script-journal" : "script", root);
  expect(await child.nextLine()).toBe("open");
  const trace = join(directory, "trace");
  const inject = `inject=${call}:${fault}:when=${nth}`;
  const options = ["-f", "-e", `trace=${call}`, "-e", inject, "-o", trace, "-p", `${child.pid}`];
  const tracer = spawn("strace", options, { stdio: ["ignore", "ignore", "pipe"] });
  onTestFinished(() => void tracer.kill("SIGKILL"));
  const ended = once(tracer, "close");
  for await (const line of createInterface({ input: tracer.stderr }))
    if (line.includes("attached")) break;
  tracer.stderr.resume();
  child.say("go");
  await ended; // strace exits with the traced process
  await child.end("kill -9");
  const log = existsSync(logFile(root)) ? readFileSync(logFile(root), "utf8") : "";
  const hasHappened = /\(INJECTED\)|killed by SIGKILL/.test(readFileSync(trace, "utf8"));
  return {
    root,
    log: log
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line) as LogLine),
    hasHappened,
  };
}

/** The states that are consistent with a log, given the steps that may have happened. */
function allowedStates(log: readonly LogLine[]): ReadonlySet<string> {
  let states = new Set(["{}"]);
  const applied = (state: string, { name, text }: ScriptStep): string => {
    if (name === undefined) return JSON.stringify({ a: "restored" });
    const held = { ...(JSON.parse(state) as Record<string, string>) };
    delete held[name];
    return canonical(text === undefined ? held : { ...held, [name]: text });
  };
  const begun = new Map<string, ScriptStep>();
  const maybe = (step: ScriptStep): void => {
    states = new Set([...states, ...[...states].map((state) => applied(state, step))]);
  };
  for (const line of log) {
    if ("begun" in line) begun.set(JSON.stringify(line.begun), line.begun);
    else if ("done" in line) {
      states = new Set([...states].map((state) => applied(state, line.done)));
      begun.delete(JSON.stringify(line.done));
    } else {
      if (line.outcome !== "none") maybe(line.failed);
      begun.delete(JSON.stringify(line.failed));
    }
  }
  for (const step of begun.values()) maybe(step);
  return states;
}

function canonical(held: Readonly<Record<string, string>>): string {
  return JSON.stringify(
    Object.fromEntries(Object.entries(held).sort(([a], [b]) => (a < b ? -1 : 1))),
  );
}

async function stateAfter(root: string): Promise<string> {
  const backend = await open(root);
  const { items } = await backend.list("Pod", undefined, "json");
  const held = items.map(({ ref, body }): [string, string] => {
    const manifest = JSON.parse(new TextDecoder().decode(body)) as { note?: string };
    return [ref.name, manifest.note ?? ""];
  });
  await backend.close();
  return canonical(Object.fromEntries(held));
}

/** The writes that were acknowledged after a failed fsync or fdatasync. */
function acknowledgedAfterFailure(log: readonly LogLine[]): readonly LogLine[] {
  const failure = log.findIndex((line) => "failed" in line);
  return failure < 0 ? [] : log.slice(failure).filter((line) => "done" in line);
}

// Each call gets its most likely error. The soak tries every error on every call.
describe.each([
  ["fsync", "EIO"],
  // Only journal appends use this call.
  ["fdatasync", "EIO"],
  ["rename", "SIGKILL"],
  ["openat", "ENOSPC"],
  ["write", "ENOSPC"],
])("%s", slow, (call, likely) => {
  test.for(Object.entries(faults).filter(([name]) => isSoak || name === likely))(
    "%s at any call is reported with an accurate outcome",
    slow,
    async ([name, fault], { skip, annotate }) => {
      const reason = obstacle();
      if (reason !== undefined) skip(reason);
      const source = await open(join(makeDirectory(), "source"));
      await source.apply("yaml", podManifest("a", "restored"));
      const snapshot = await source.snapshot();
      let [runs, acknowledged] = [0, 0];
      for (let nth = 1, goesOn = true; goesOn; nth += stride) {
        const { root, log, hasHappened } = await runScript(call, fault, nth, snapshot);
        const about = `${call} ${nth} ${name}: ${JSON.stringify(log)}`;
        expect([...allowedStates(log)], about).toContain(await stateAfter(root));
        expect(call.endsWith("sync") ? acknowledgedAfterFailure(log) : [], about).toEqual([]);
        goesOn = hasHappened;
        runs++;
        acknowledged += log.filter((line) => "done" in line).length;
      }
      expect(runs, "the fault never happened").toBeGreaterThan(1);
      await annotate(`${runs} runs, ${acknowledged} acknowledged writes, each there`);
    },
  );
});
