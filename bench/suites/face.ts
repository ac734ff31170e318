/** The Kubernetes API over a store in memory, beside a real kube-apiserver and a bare HTTP server. */

import type { BenchCase } from "../src/bench-case.ts";
import { applyCases } from "./face/applies.ts";
import { get } from "./face/gets.ts";
import { processCases } from "./face/processes.ts";

export const cases: readonly BenchCase[] = [get, ...applyCases, ...processCases];
