/** What a quick run of the built `conformance` command costs an author. */

import type { BenchCase } from "../src/bench-case.ts";
import { cpuPerCall } from "./conformance/cpu-per-call.ts";
import { peakMemory } from "./conformance/peak-memory.ts";

export const cases: readonly BenchCase[] = [cpuPerCall, peakMemory(1), peakMemory(2)];
