/**
 * The Kubernetes API in memory and on etcd, beside a real kube-apiserver and a bare HTTP server.
 */

import type { BenchCase } from "../src/bench-case.ts";
import { applyCases } from "./face/applies.ts";
import { etcdGetCases } from "./face/etcd-gets.ts";
import { get } from "./face/gets.ts";
import { processCases } from "./face/processes.ts";

export const cases: readonly BenchCase[] = [get, ...etcdGetCases, ...applyCases, ...processCases];
