/** The child process of a memory measurement. It prints its sample as JSON. */

import { settledMemory } from "@engenho/sdk/internal";
import type { Trial } from "./bench-case.ts";
import { loadSuite } from "./load-suites.ts";
import type { MemorySample, MemoryTask } from "./memory.ts";

const task = JSON.parse(process.argv[2] ?? "") as MemoryTask;
const { cases } = await loadSuite(task.suite);
const benchCase = cases.find(({ name }) => name === task.case);
const contestant = [benchCase?.subject, benchCase?.floor, ...(benchCase?.peers ?? [])].find(
  (one) => one?.name === task.contestant,
);
if (benchCase === undefined || contestant === undefined) throw new Error("no such contestant");

const opened = await contestant.open(benchCase.operations[task.size], task.size);
console.log(JSON.stringify(await measure(opened)));
await opened.close?.();

async function measure(trial: Trial): Promise<MemorySample> {
  if (trial.bytes !== undefined) return { figure: trial.bytes };
  const before = await settledMemory();
  await trial.run();
  const after = await settledMemory();
  return { figure: after.resident - before.resident, heap: after.heap - before.heap };
}
