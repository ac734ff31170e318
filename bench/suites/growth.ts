/** How the cost of each operation grows from 5,000 to 50,000 resources. */

import type { BenchCase } from "../src/bench-case.ts";
import { commandCases } from "./growth/command.ts";
import { etcdFaceCases } from "./growth/etcd-face.ts";
import { kubeFaceCases } from "./growth/kube-face.ts";
import { libraryCases } from "./growth/library.ts";

export const cases: readonly BenchCase[] = [
  ...libraryCases,
  ...kubeFaceCases,
  ...etcdFaceCases,
  ...commandCases,
];
