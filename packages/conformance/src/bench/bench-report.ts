/** The result of `conformance bench`, as `bench.json` has it. */

import type { Machine } from "@engenho/sdk/internal";
import type { Environment } from "../verdict/report.ts";
import type { Growth, SizeResult } from "./growth.ts";
import type { Measure, MeasureName } from "./measures.ts";

export interface BenchReport {
  readonly schema: "engenho.bench/v1";
  readonly kit: { readonly version: string };
  readonly date: string;
  readonly environment: Environment;
  readonly machine: Machine;
  readonly measures: Readonly<Record<MeasureName, Measure>>;
  /** The sizes of the small and of the large store. */
  readonly resources: readonly number[];
  readonly subjects: readonly SubjectResult[];
}

export interface SubjectResult {
  readonly name: string;
  readonly isBaseline: boolean;
  /** What the backend declares. It decides much of the speed of a write. */
  readonly durability: string;
  /** The small store first. A store with a problem has no figures. */
  readonly sizes: readonly SizeResult[];
  /** Always empty for the baseline. */
  readonly growth: readonly Growth[];
  /** Wrong results, errors and timeouts. */
  readonly problems: readonly string[];
}
