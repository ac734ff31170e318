/**
 * The etcd face on a journaled directory, beside real etcd on the same disk. Both sync each write.
 */

import type { BenchCase } from "../src/bench-case.ts";
import { createCases } from "./etcd-face/creates.ts";
import { realEtcd } from "./etcd-face/servers.ts";
import { transactionCases } from "./etcd-face/transactions.ts";

export const cases: readonly BenchCase[] =
  realEtcd === undefined ? [] : [...createCases, ...transactionCases];
