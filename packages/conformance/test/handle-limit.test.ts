/** One limit on handles covers a run, and a requirement can have the run to itself. */

import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "vitest";
import { requirements } from "../src/index.ts";
import { remoteSubject } from "../mutants/subjects/remote/subject.ts";
import { grantedHandles } from "../src/run/admission.ts";
import { countHandles } from "./support/count-handles.ts";
import { fakeSubject, requirement, runAll } from "./support/fake-backend.ts";

test("no check on a server has more handles than it reserved", async () => {
  const { subject, peaks } = countHandles(remoteSubject({ hasEndpoint: true }));
  const thoroughSeconds = process.env["SOAK"] === "true" ? undefined : 1;
  await runAll(requirements, subject, { thoroughSeconds });
  const over = requirements.filter((each) => (peaks.get(each.id) ?? 0) > grantedHandles(each, 16));
  expect(over.map(({ id }) => `${id} had ${peaks.get(id)}`)).toEqual([]);
  expect(peaks.get("DUR-008")).toBeGreaterThan(2);
  expect(peaks.get("all")).toBeLessThanOrEqual(16);
});

test("crash tests pass within the lowest limit", async () => {
  const { subject, peaks } = countHandles(remoteSubject());
  const ids = ["DUR-003", "DUR-008", "SNAP-013"];
  const report = await runAll(requirements, subject, { ids, maxHandles: 6 });
  expect(report.requirements.map(({ status }) => status)).toEqual(ids.map(() => "passed"));
  expect(peaks.get("all")).toBeLessThanOrEqual(6);
});

test("nothing runs beside a requirement that runs alone, not even one that sleeps", async () => {
  const events: string[] = [];
  const noting = (name: string) => async (): Promise<void> => {
    events.push(`${name} starts`);
    await sleep(20);
    events.push(`${name} ends`);
  };
  const suite = [
    requirement("T-1", noting("first"), { runsAlone: true }),
    requirement("T-2", noting("second"), { runsAlone: true }),
    requirement("WATCH-038", noting("sleeper")),
  ];
  await runAll(suite, fakeSubject({ steps: true }));
  expect(events).toEqual(
    ["sleeper", "first", "second"].flatMap((name) => [`${name} starts`, `${name} ends`]),
  );
});
