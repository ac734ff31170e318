/**
 * Measures the cost of reading growing inputs, as code blocks executed and bytes allocated. Counts
 * are nearly the same on every machine, unlike times. Prints one JSON line per family. It runs in
 * its own process because it counts everything in the process.
 */

import { type Profiler, Session } from "node:inspector/promises";
import { allocatedBy } from "./allocated-by.ts";
import type { CostFamily, Reader } from "./cost-families.ts";

/** The cost of one input. */
export interface Cost {
  /** The input's size in bytes. */
  readonly size: number;
  readonly steps: number;
  /** Bytes allocated, including those already garbage collected. */
  readonly bytes: number;
}

/** A family's costs, in order of input size. */
export interface FamilyCost {
  readonly family: string;
  readonly costs: readonly Cost[];
}

/** From the command line: a reader or `all`, and sizes in bytes. */
const [wanted = "all", ...sizeArguments] = process.argv.slice(2);
const sizes = sizeArguments.map(Number);

// Start before importing the readers: code that is compiled earlier has no block counters.
const session = new Session();
session.connect();
await session.post("Profiler.enable");
await session.post("Profiler.startPreciseCoverage", { callCount: true, detailed: true });

const { costFamilies } = await import("./cost-families.ts");
const { readers } = await import("./readers.ts");

for (const family of costFamilies) {
  if (wanted !== "all" && family.reader !== wanted) continue;
  const costs: Cost[] = [];
  readers[family.reader](family.make(1_024));
  for (const size of sizes) costs.push(await measure(family, size));
  console.log(JSON.stringify({ family: family.name, costs } satisfies FamilyCost));
}
session.disconnect();

async function measure({ make, reader }: CostFamily, size: number): Promise<Cost> {
  const input = make(size);
  return {
    size: input.length,
    steps: await stepsOf(reader, input),
    bytes: allocatedBy(() => readers[reader](input)),
  };
}

async function stepsOf(reader: Reader, input: Uint8Array): Promise<number> {
  await session.post("Profiler.takePreciseCoverage");
  readers[reader](input);
  const { result } = await session.post("Profiler.takePreciseCoverage");
  return result
    .filter(isCounted)
    .flatMap(blockCounts)
    .reduce((sum, count) => sum + count, 0);
}

/** Our sources, and those of the library that parses YAML. */
function isCounted({ url }: Profiler.ScriptCoverage): boolean {
  return url.includes("/packages/sdk/src/") || url.includes("/node_modules/yaml/");
}

function blockCounts({ functions }: Profiler.ScriptCoverage): number[] {
  return functions.flatMap(({ ranges }) => ranges.map(({ count }) => count));
}
