/**
 * The Kubernetes backend on a local kube-apiserver, compared with the same requests sent directly.
 */

import type { BenchCase } from "../src/bench-case.ts";
import { readCases } from "./kube/reads.ts";
import { hasServer } from "./kube/server.ts";
import { watchCases } from "./kube/watch-latency.ts";
import { writeCases } from "./kube/writes.ts";

export const cases: readonly BenchCase[] = hasServer
  ? [...writeCases, ...readCases, ...watchCases]
  : [];
