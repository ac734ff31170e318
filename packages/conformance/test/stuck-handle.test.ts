/** Handles that never recover from a fault. */

import { BackendError } from "@engenho/sdk";
import { expect, test } from "vitest";
import type { Connection } from "../mutants/subjects/remote/connection.ts";
import { remoteObjects } from "../mutants/subjects/remote/layers.ts";
import { type RemoteBug, remoteSubject } from "../mutants/subjects/remote/subject.ts";
import { requirements, type RunOptions, runSuite, type Subject } from "../src/index.ts";
import type { Report, RequirementReport } from "../src/verdict/report.ts";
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
    violates: "EXT-014",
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

/** An object store whose session ends with the first aborted call, and is never replaced. */
function expiringSession(): Subject {
  // With an error that the SDK repeats, the same result takes a minute.
  const error = new BackendError("permission_denied", "the session has expired");
  return remoteObjects((inner) => {
    let hasExpired = false;
    const inSession = async <T>(signal: AbortSignal, call: () => Promise<T>): Promise<T> => {
      if (hasExpired) throw error;
      signal.addEventListener("abort", () => (hasExpired = true));
      return await call();
    };
    return {
      list: (after, signal) => inSession(signal, () => inner.list(after, signal)),
      get: (key, signal) => inSession(signal, () => inner.get(key, signal)),
      create: (key, bytes, signal) => inSession(signal, () => inner.create(key, bytes, signal)),
    };
  })(() => {});
}

/** Refuses calls after a broken connection. With `recovers`, until soon after the next open. */
function refusing({ retryable = true, recovers = false } = {}): Subject {
  let opens = 0;
  return remoteSubject({ hasEndpoint: true, feedTimeoutMs: 2_000 }, (inner) => {
    opens++;
    let first: Connection | undefined;
    let opensAtBreak: number | undefined;
    let refusalsLeft = 3;
    return {
      connection() {
        first ??= inner.connection();
        if (!first.isClosed) return first;
        opensAtBreak ??= opens;
        if (recovers && opens > opensAtBreak && refusalsLeft-- <= 0) return inner.connection();
        throw new BackendError("unavailable", "not connected", { retryable });
      },
    };
  });
}

function afterSilence(subject: Subject, options: RunOptions = {}): Promise<Report> {
  return runSuite([subject], requirements, {
    ids: ["EXT-019"],
    quick: true,
    timeoutMs: 10_000,
    repeatFailures: false,
    measureSlowness: () => undefined,
    ...options,
  });
}

const stuck = expect.stringMatching(/^the handle did not reconnect: the handle never recovered/);

test.concurrent.each([
  ["an expired session", expiringSession()],
  ["an error that is not retryable", refusing({ retryable: false })],
])("%s fails the run, although a SHOULD finds it", async (_, subject) => {
  const { exitStatus, subjects } = await afterSilence(subject);
  expect(subjects[0]?.requirements).toMatchObject([
    { status: "failed", level: "MUST", violates: "EXT-014", message: stuck },
  ]);
  expect(exitStatus).toBe(1);
});

test.concurrent.each([
  ["lists the check", Object.assign(refusing(), { knownFailures: { "EXT-019": "accepted" } }), {}],
  ["skips EXT-014", refusing(), { skip: ["EXT-014"] }],
])("a run that %s keeps its status", async (_, subject, options) => {
  const { exitStatus, subjects } = await afterSilence(subject, options);
  expect(subjects[0]?.requirements).toMatchObject([{ level: "SHOULD", message: stuck }]);
  expect(exitStatus).toBe(0);
});

test.concurrent("a handle that recovers soon after a new one works is only slow", async () => {
  const { exitStatus, subjects } = await afterSilence(refusing({ recovers: true }));
  expect(subjects[0]?.requirements).toMatchObject([
    { level: "SHOULD", message: expect.stringMatching(/^the handle did not reconnect within/) },
  ]);
  expect(subjects[0]?.requirements[0]?.remarks?.join()).toContain("raise --timeout");
  expect(exitStatus).toBe(0);
});
