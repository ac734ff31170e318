/** What a run says about a driver that misses a failover. */

import { createBackend, withPolling } from "@engenho/sdk";
import { expect, test } from "vitest";
import { driverOf, eventOf } from "../mutants/subjects/remote/driver.ts";
import { remoteSubject } from "../mutants/subjects/remote/subject.ts";
import { createPaint } from "../src/cli/paint.ts";
import { summaryLines } from "../src/cli/summary.ts";
import { isConformant, requirements, runSuite, type Subject } from "../src/index.ts";

/** A polled log whose records all have this commit id. */
function polledSubject(commitId: string | undefined): Subject {
  return remoteSubject({
    backendOf(handle) {
      const { api, store } = handle;
      const driver = withPolling(driverOf(handle), {
        latest: async () => BigInt(await api.head(store)),
        async readAfter(position) {
          const { records } = await api.readLog(store, Number(position));
          return records.map((each) => ({
            ...eventOf(each),
            commitId,
            previousCommitId: commitId,
          }));
        },
      });
      return createBackend(driver, { name: "polled", capabilities: { durability: "process" } });
    },
  });
}

test.each([
  ["constant", false],
  [undefined, true],
])("with the commit id %s, conformant is %s", async (commitId, expected) => {
  const report = await runSuite([polledSubject(commitId)], requirements, { ids: ["EXT-021"] });
  expect(isConformant(report)).toBe(expected);
  const lines = summaryLines(report, { paint: createPaint(false), reportPath: undefined });
  expect(lines.join("\n")).toContain("does not survive a failover");
});
