/**
 * The directory backend: durable writes against a C loop and other databases, and reads against the
 * memory backend.
 */

import type { BenchCase } from "../src/bench-case.ts";
import { readCases } from "./fs/reads.ts";
import { sustainedCases } from "./fs/sustained.ts";
import { writeCases } from "./fs/writes.ts";

export const cases: readonly BenchCase[] = [...writeCases, ...sustainedCases, ...readCases];
