/** Distributes jobs over worker processes, and replaces a worker that a mutant crashes. */

import { type ChildProcess, fork } from "node:child_process";
import { statSync } from "node:fs";
import { tmpdir } from "node:os";
import type { Job, Verdict } from "./verdict.ts";

/**
 * A tmpfs on Linux. Each mutant gets about a thousand store directories, and on a disk they take a
 * third of the time.
 */
const memory = "/dev/shm";

/** Returns the verdicts in job order, and calls `observe` with each one as it arrives. */
export async function runJobs(
  jobs: readonly Job[],
  workers: number,
  observe: (verdict: Verdict) => void,
): Promise<readonly Verdict[]> {
  const verdicts: Verdict[] = [];
  const queue = jobs.entries();
  const lane = async (): Promise<void> => {
    let worker = startWorker();
    try {
      // The workers share one iterator, so each job runs once.
      for (const [index, job] of queue) {
        const answer = await ask(worker, job);
        verdicts[index] = answer.verdict;
        observe(answer.verdict);
        if (answer.isOver) worker = startWorker();
      }
    } finally {
      worker.kill();
    }
  };
  const lanes = Math.min(workers, jobs.length);
  await Promise.all(Array.from({ length: lanes }, lane));
  return verdicts;
}

function startWorker(): ChildProcess {
  return fork(new URL("./worker.ts", import.meta.url), {
    execArgv: ["--conditions=@engenho/source"],
    serialization: "advanced",
    env: { ...process.env, TMPDIR: isDirectory(memory) ? memory : tmpdir() },
  });
}

function isDirectory(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

async function ask(
  worker: ChildProcess,
  job: Job,
): Promise<{ readonly verdict: Verdict; readonly isOver: boolean }> {
  const { promise, resolve } = Promise.withResolvers<Verdict | string>();
  const onExit = (code: number | null, signal: string | null): void =>
    resolve(`its process ended with ${signal ?? code}`);
  worker.once("message", resolve);
  worker.once("exit", onExit);
  worker.send(job);
  const answer = await promise;
  worker.off("message", resolve);
  worker.off("exit", onExit);
  if (typeof answer !== "string") return { verdict: answer, isOver: false };
  const nothing = { kills: [], others: [], passed: 0, checked: 0, durationMs: 0 };
  return { verdict: { ...job, ...nothing, isRight: false, faults: [answer] }, isOver: true };
}
