/** The requirements that break connections, on the suite's own key-value server. */

import { setTimeout as sleep } from "node:timers/promises";
import { BackendError } from "@engenho/sdk";
import { expect, test } from "vitest";
import { requirements, runSuite, type Subject } from "../src/index.ts";
import { mutants } from "../mutants/index.ts";
import { remoteObjects, remotePolled } from "../mutants/subjects/remote/layers.ts";
import { remote, remoteSubject } from "../mutants/subjects/remote/subject.ts";
import type { RequirementReport } from "../src/verdict/report.ts";
import { traceLines } from "../src/report/trace-lines.ts";
import { corruptAndRepair, repeat, stressScenarios } from "../src/checks/scenarios/index.ts";
import { requirement, runAll } from "./support/fake-backend.ts";

async function resultsOf(
  subject: Subject,
  ids: readonly string[],
  options = {},
): Promise<readonly RequirementReport[]> {
  const { subjects } = await runSuite([subject], requirements, { ids, full: false, ...options });
  return subjects[0]?.requirements ?? [];
}

const onAnyServer = ["CORE-027", "CORE-121", "CORE-122", "CONC-014"];
const onSharedStores = [...onAnyServer, "EXT-016", "EXT-017", "EXT-018", "EXT-021"];

test.concurrent.each([
  [{ hasEndpoint: true }, [...onSharedStores, "CORE-028", "CONC-015", "CONC-016", "EXT-020"]],
  [{ hasEndpoint: true, hasSync: false }, [...onSharedStores, "EXT-015", "EXT-020"]],
  [{}, onSharedStores],
  [{ isExclusive: true, hasEndpoint: true }, [...onAnyServer, "CORE-120", "CONC-015"]],
  [{ isExclusive: true }, [...onAnyServer, "CORE-120"]],
])("a correct driver with %j passes", async (options, ids) => {
  const results = await resultsOf(remoteSubject(options), ids, {
    quick: process.env["SOAK"] !== "true",
  });
  expect(new Map(results.map(({ id, status, message }) => [id, message ?? status]))).toEqual(
    new Map(ids.map((id) => [id, "passed"])),
  );
});

const unchanged = (): object => ({});
const overHttp = { hasEndpoint: true, usesHttp: true };
const sweeps = ["CORE-027", "CONC-014", "EXT-020"];
const sizes = ["CORE-125", "CORE-126"];

test.concurrent.each([
  ["driver passes error replies", remoteSubject(overHttp), sweeps],
  ["object store passes error replies", remoteObjects(unchanged, overHttp)(() => {}), ["CONC-014"]],
  ["object store passes large input", remoteObjects(unchanged)(() => {}), ["CORE-123", ...sizes]],
  ["log passes large input", remotePolled(unchanged)(() => {}), sizes],
])("a correct %s", async (_, subject, ids) => {
  const results = await resultsOf(subject, ids, { quick: true });
  expect(results.map(({ status, message }) => message ?? status)).toEqual(ids.map(() => "passed"));
  expect(results.flatMap(({ notes = [] }) => notes).join("\n")).not.toContain("no error reply");
});

test("the report says that a client without HTTP got no error reply", async () => {
  const [result] = await resultsOf(remoteSubject({ hasEndpoint: true }), ["CORE-027"], {
    quick: true,
  });
  expect(result?.notes).toContainEqual(expect.stringContaining("no error reply was tried"));
});

test("a restore may be refused as too large", async () => {
  const subject = remoteSubject({}, (inner) => ({
    async commit(transaction) {
      if (transaction.puts.length <= 5_000) return await inner.commit(transaction);
      throw new BackendError("too_large", "a transaction may have 5,000 writes");
    },
  }));
  expect(await resultsOf(subject, ["CORE-126"])).toMatchObject([
    { status: "passed", notes: [expect.stringContaining("refused with too_large")] },
  ]);
});

test("a subject that names an endpoint and ignores the relay is skipped, not passed", async () => {
  const subject = { ...remoteSubject(), endpoint: { host: "127.0.0.1", port: 1 } };
  const direct: Subject = {
    ...subject,
    open: (context) => subject.open({ ...context, endpoint: undefined }),
  };
  expect(await resultsOf(direct, ["EXT-016"])).toMatchObject([
    { status: "skipped", message: expect.stringContaining("did not connect to the relay") },
  ]);
});

test("a rollback does not apply if the hooks cannot make one", async () => {
  const subject = remoteSubject();
  const opened = new Set<string>();
  const strict: Subject = {
    ...subject,
    open(context) {
      opened.add(context.directory);
      return subject.open(context);
    },
    async crash(context, survivor) {
      if (opened.has(survivor.directory)) throw new Error("the store exists");
      return await (subject.crash?.(context, survivor) ?? subject.open(survivor));
    },
  };
  const { subjects } = await runSuite([strict], requirements, { ids: ["EXT-018"] });
  expect(subjects[0]?.notApplicableReasons).toHaveProperty("EXT-018");
});

test("a reconnect that times out states the limit, and shows the calls even if it is inconclusive", async () => {
  const stuck = remote((inner) => {
    const first = inner.connection();
    return { connection: () => first };
  })(() => {});
  // If a new handle worked, the old one would be at fault whatever the load.
  const down = new Set<string>();
  const subject: Subject = {
    ...stuck,
    compact: async ({ directory }) => void down.add(directory),
    reopen: (context) =>
      down.has(context.directory) || !stuck.reopen
        ? Promise.reject(new Error("no answer"))
        : stuck.reopen(context),
  };
  const limits: (number | undefined)[] = [];
  const measureSlowness = (limitMs?: number): string => {
    limits.push(limitMs);
    return "the machine is slow";
  };
  const [result] = await resultsOf(subject, ["EXT-017"], { timeoutMs: 6_000, measureSlowness });
  expect(result).toMatchObject({ notJudged: true });
  expect(result?.message).toContain("the handle did not reconnect within 6 s");
  expect(traceLines(result as RequirementReport).join("\n")).toContain("disconnect()");
  // The attempt has an excuse, so it is repeated once.
  expect(limits).toEqual([6_000, 6_000]);
});

test("a blocked process does not use up an outage before the client has retried", async () => {
  const mutant = mutants.find(({ id }) => id === "reconnects-only-once");
  const subject = mutant?.make(() => {}) as Subject;
  let outages = 0;
  const block = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_300);
  const disconnect: Subject["disconnect"] = async (context) => {
    const reconnect = await subject.disconnect?.(context);
    // The third outage is the long one.
    if (++outages === 3) setTimeout(block, 50);
    return reconnect;
  };
  const options = { repeatFailures: false, measureSlowness: () => undefined };
  expect(await resultsOf({ ...subject, disconnect }, ["EXT-016"], options)).toMatchObject([
    { status: "failed" },
  ]);
});

test("corruption scenarios hold in a store with a default namespace", async () => {
  const scripts = [repeat(6, corruptAndRepair({ repair: "apply" }))];
  const check = requirement("T-1", stressScenarios({ scripts, stepPool: [] }));
  const subject = remoteSubject({ isExclusive: true, defaultNamespace: "default" });
  expect((await runAll([check], subject)).requirements).toMatchObject([{ status: "passed" }]);
});

test("watches may all reject during a long outage, also those that miss nothing", async () => {
  const subject = remoteSubject({ feedTimeoutMs: 2_000 });
  const slowToReturn: Subject = {
    ...subject,
    async disconnect(context) {
      const reconnect = await subject.disconnect?.(context);
      return async () => {
        await sleep(2_500);
        await reconnect?.();
      };
    },
  };
  expect(await resultsOf(slowToReturn, ["EXT-017"])).toMatchObject([{ status: "passed" }]);
});
