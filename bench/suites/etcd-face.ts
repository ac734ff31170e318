/**
 * The etcd face beside real etcd on the same disk. Both sync each write.
 */

import type { BenchCase } from "../src/bench-case.ts";
import { comparisonCases } from "./etcd-face/comparisons.ts";
import { createCases } from "./etcd-face/creates.ts";
import { pauseCases } from "./etcd-face/pauses.ts";
import { peakCases } from "./etcd-face/peaks.ts";
import { realEtcd } from "./etcd-face/servers.ts";
import { startCases } from "./etcd-face/starts.ts";
import { transactionCases } from "./etcd-face/transactions.ts";

export const cases: readonly BenchCase[] =
  realEtcd === undefined
    ? []
    : [
        ...createCases,
        ...transactionCases,
        ...startCases,
        ...pauseCases,
        ...comparisonCases,
        ...peakCases,
      ];
