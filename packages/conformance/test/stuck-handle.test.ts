/** Handles that never recover from a fault. */

import { BackendError } from "@engenho/sdk";
import { expect, test } from "vitest";
import type { Connection } from "../mutants/subjects/remote/connection.ts";
import { type RemoteBug, remoteSubject } from "../mutants/subjects/remote/subject.ts";
import { requirements, type Subject } from "../src/index.ts";
import type { RequirementReport } from "../src/verdict/report.ts";
import { runAll } from "./support/fake-backend.ts";

const neverReconnects: RemoteBug = (inner) => {
  let first: Connection | undefined;
  return { connection: () => (first ??= inner.connection()) };
};

/** Reconnects as soon as a request fails, and gives up if that attempt fails too. */
const reconnectsOnce: RemoteBug = (inner, { api }) => {
  let hasGivenUp = false;
  return {
    async commit(transaction) {
      if (hasGivenUp) throw new BackendError("unavailable", "not connected", { outcome: "none" });
      try {
        return await inner.commit(transaction);
      } catch (error) {
        await api.restarts().catch(() => (hasGivenUp = true));
        throw error;
      }
    },
  };
};

async function onBusyMachine(subject: Subject, id: string): Promise<RequirementReport | undefined> {
  const report = await runAll(requirements, subject, {
    ids: [id],
    quick: true,
    timeoutMs: 5_000,
    repeatFailures: false,
    measureSlowness: () => "the machine is slow",
  });
  return report.requirements[0];
}

test.concurrent.each([
  ["CORE-122", {}, neverReconnects],
  ["EXT-017", {}, neverReconnects],
  ["CONC-014", { hasEndpoint: true }, reconnectsOnce],
])("%s with %j fails a stuck handle whatever the load", async (id, options, bug) => {
  const result = await onBusyMachine(remoteSubject(options, bug), id);
  expect(result).toMatchObject({
    status: "failed",
    message: expect.stringContaining("never recovered"),
  });
});

test.concurrent("a handle is not blamed if a new one fails too", async () => {
  const subject = remoteSubject({}, (inner, { api }) => ({
    async commit(transaction) {
      if ((await api.restarts()) === 0) return await inner.commit(transaction);
      throw new BackendError("unavailable", "the server is starting", { outcome: "none" });
    },
  }));
  expect(await onBusyMachine(subject, "CORE-122")).toMatchObject({ notJudged: true });
});
