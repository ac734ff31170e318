/** CORE-125 and CORE-126: the rules of writes, at sizes where drivers take another path. */

import {
  limitScenario,
  optional,
  raceHeavyBatches,
  raceLargeBodies,
  restoreLargeSnapshot,
  watchAll,
  writeLargeBatches,
  writeLargeBody,
} from "../../checks/scenarios/index.ts";
import { coreMust, inSection } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";

/** Clients upload in parts from 5 MiB, and most other thresholds are lower. */
const largeKiB = 5_300;

/** A bug that shows at any size also fails these checks. */
const smallerChecks = [
  "CORE-044",
  "CORE-045",
  "CORE-082",
  "CORE-100",
  "SNAP-014",
  "EXT-008",
  "CONC-013",
  "CONC-017",
];

export const sizeRequirements: readonly Requirement[] = inSection("sizes", [
  coreMust({
    id: "CORE-125",
    title:
      "The rules of `apply`, `delete` and `restore` also hold for bodies of several megabytes, up to `maxBodyBytes`. That includes preconditions when two handles race.",
    why: "Drivers and clients store a large body in parts, and that path can forget a precondition that the usual one checks.",
    fix: "Check `expected` in the request that makes the body visible, such as the last one of a multipart upload. Give the parts of each write names of their own, so that a write which loses a race damages nothing.",
    cost: "stress",
    handles: 3,
    reliesOn: [...smallerChecks, "CORE-013", "CORE-117"],
    megabytes: 18,
    check: limitScenario(
      optional(watchAll()),
      writeLargeBody({ kiB: largeKiB }),
      optional(raceLargeBodies({ kiB: largeKiB })),
      // Eight of these nearly fill the default batch of `batchWrites`.
      optional(raceHeavyBatches({ kiB: 480 })),
    ),
  }),
  coreMust({
    id: "CORE-126",
    title:
      "The rules of writes also hold for hundreds of writes at once, and for an `atomic` restore of more than 10,000 resources, unless it rejects with `too_large`.",
    why: "Servers limit the parameters of a statement, the writes of a transaction and the rows of a result. Small stores never reach those limits.",
    fix: "Split a long batch or restore into several statements of one transaction, and keep each write's `expected` and result with it. Read every page, also of one commit's changes. Throw `too_large` if the system cannot restore that much.",
    cost: "stress",
    handles: 3,
    // Its restore keeps the process and the server so busy that other checks' writes can time out.
    runsAlone: true,
    reliesOn: [...smallerChecks, "CORE-118"],
    megabytes: 6,
    check: limitScenario(
      // Each of two handles then has more writes than the default batch of `batchWrites`.
      writeLargeBatches({ count: 390 }),
      // More than a result of 10,000 rows, and than 32,766 parameters at three for each row.
      optional(restoreLargeSnapshot({ count: 11_000 })),
    ),
  }),
]);
