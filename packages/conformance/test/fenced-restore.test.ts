/** EXT-011 on a store that refuses other clients during a restore. */

import { expect, test } from "vitest";
import { fencedRestore } from "../mutants/subjects/fenced-restore.ts";
import { requirements } from "../src/index.ts";
import { runAll } from "./support/fake-backend.ts";

test("a restore may keep other writers out until it ends", async () => {
  let refusals = 0;
  const subject = fencedRestore({ staysFenced: false, reached: () => void refusals++ });
  const report = await runAll(requirements, subject, { ids: ["EXT-011"] });
  expect(report.requirements).toMatchObject([{ status: "passed" }]);
  expect(refusals).toBeGreaterThan(0);
});
