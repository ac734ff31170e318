/** The health checks, metrics and log lines that the faces share. */

import { ManualClock } from "@engenho/testbed";
import { expect, onTestFinished, test, vi } from "vitest";
import { BackendError, createInMemoryBackend } from "../src/index.ts";
import { Monitor } from "../src/internal/index.ts";

async function monitored() {
  const store = await createInMemoryBackend();
  const clock = new ManualClock();
  const lines: string[] = [];
  const monitor = new Monitor(store, { log: (line) => void lines.push(line) }, clock);
  onTestFinished(async () => {
    monitor.close();
    await store.close();
  });
  const kinds = vi.spyOn(store as Required<typeof store>, "kinds");
  return {
    store,
    clock,
    lines,
    monitor,
    kinds,
    stop: () => kinds.mockRejectedValue(new BackendError("unavailable", "no connection")),
    resume: () => kinds.mockResolvedValue([]),
    codeOf: async (path: string) => (await monitor.answer(path))?.code,
  };
}

const request = { verb: "GET", resource: "pods", code: "500", target: "/a\nb", startedAt: 0 };

test("an outage fails readiness but not liveness, and its start and end are logged once", async () => {
  const { clock, lines, monitor, stop, resume, codeOf } = await monitored();
  expect(await codeOf("/readyz")).toBe(200);
  stop();
  expect([await codeOf("/readyz"), await codeOf("/healthz")]).toEqual([503, 503]);
  expect([await codeOf("/livez"), await codeOf("/readyz/nonsense")]).toEqual([200, undefined]);
  expect((await monitor.answer("/metrics"))?.body).toContain("\nengenho_store_up 0\n");
  resume();
  await clock.move(2_000);
  expect(lines).toEqual([
    "error: the store is unavailable: no connection",
    "the store is available again",
  ]);
});

test("a store that comes and goes fills no log, and the last line is true", async () => {
  const { clock, lines, stop, resume, codeOf } = await monitored();
  for (let round = 0; round < 50; round++) {
    resume();
    await codeOf("/readyz");
    stop();
    await codeOf("/readyz");
  }
  expect(lines).toHaveLength(10);
  await clock.move(61_000);
  expect(lines.slice(10)).toEqual(["error: the store is unavailable: no connection"]);
});

test("the log does not advise deleting an entry to which access was denied", async () => {
  const { store, clock, lines } = await monitored();
  const diagnostics = {
    ...store.diagnostics(),
    damaged: [{ where: "a", reason: "no", denied: true }],
  };
  vi.spyOn(store, "diagnostics").mockReturnValue(diagnostics);
  await clock.move(2_000);
  expect(lines).toEqual([expect.stringContaining("no; correct its owner or mode")]);
});

test("a healthy store is not called", async () => {
  const { clock, kinds } = await monitored();
  await clock.move(10_000);
  expect(kinds).not.toHaveBeenCalled();
});

test("each kind of failure gives one line a minute, which counts the others", async () => {
  const { clock, lines, monitor } = await monitored();
  const fail = (kind: string): void =>
    monitor.record({ ...request, failure: { kind, message: kind } });
  for (const kind of ["no_space", "no_space", "corrupt", "no_space"]) fail(kind);
  await clock.move(60_000);
  fail("no_space");
  expect(lines.map((line) => line.replace(/^error: GET \S+ 500: /, ""))).toEqual([
    "no_space",
    "corrupt",
    "no_space (and 2 more since the last such line)",
  ]);
});

test("metrics count requests, and escape their labels", async () => {
  const { monitor } = await monitored();
  monitor.record({ ...request, resource: 'a"b', startedAt: performance.now() - 3_000 });
  const lines = (await monitor.answer("/metrics"))?.body.split("\n");
  expect(lines).toEqual(
    expect.arrayContaining([
      String.raw`engenho_requests_total{verb="GET",resource="a\"b",code="500"} 1`,
      'engenho_request_duration_seconds_bucket{verb="GET",le="2.5"} 0',
      'engenho_request_duration_seconds_bucket{verb="GET",le="+Inf"} 1',
      'engenho_request_duration_seconds_count{verb="GET"} 1',
    ]),
  );
});
