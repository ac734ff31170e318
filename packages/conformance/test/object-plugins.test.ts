/** What the suite accepts from a plugin of `createObjectStorePlugin`, and what it warns of. */

import { EventEmitter, on } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { BackendError } from "@engenho/sdk";
import { expect, onTestFinished, test } from "vitest";
import { objectPlugin } from "../mutants/subjects/object-plugin.ts";
import { remoteSubject } from "../mutants/subjects/remote/subject.ts";
import {
  type RequirementReport,
  requirements,
  type RunOptions,
  type Subject,
} from "../src/index.ts";
import { runAll } from "./support/fake-backend.ts";

async function resultOf(
  id: string,
  subject: Subject,
  more: RunOptions = {},
): Promise<RequirementReport | undefined> {
  const options = { ids: [id], thoroughSeconds: 0.3, timeoutMs: 30_000, ...more };
  return (await runAll(requirements, subject, options)).requirements[0];
}

test.each(["CORE-025", "CORE-123", "EXT-022"])("a correct plugin passes %s", async (id) => {
  const result = await resultOf(id, objectPlugin());
  expect(result).toMatchObject({ status: "passed" });
  expect(result?.notes).toBeUndefined();
});

test("a system may refuse `_` in a name, even if its client then leaks", async () => {
  const timers: NodeJS.Timeout[] = [];
  onTestFinished(() => timers.forEach(clearInterval));
  const subject = objectPlugin((_, store) => {
    if (!store.includes("_")) return {};
    timers.push(setInterval(() => {}, 1_000));
    throw new BackendError("unsupported", "invalid bucket name");
  });
  expect(await resultOf("CORE-025", subject)).toMatchObject({
    status: "passed",
    notes: [expect.stringContaining("could not be opened")],
  });
});

test.each([
  ["created", undefined],
  ["never sent", [expect.stringContaining("`watch` yielded nothing")]],
])("only a silent watch gets a warning (%s)", async (event, warnings) => {
  const server = new EventEmitter();
  const subject = objectPlugin((inner) => ({
    create: (key, bytes, signal) =>
      inner.create(key, bytes, signal).finally(() => server.emit("created")),
    async *watch(signal) {
      const events = on(server, event, { signal });
      yield "the server's confirmation";
      yield* events;
    },
  }));
  const result = await resultOf("CORE-123", subject);
  expect(result).toMatchObject({ status: "passed" });
  expect(result?.warnings).toEqual(warnings);
});

test("a watch may leave out its own client's writes", async () => {
  const server = new EventEmitter();
  const subject = objectPlugin((inner) => ({
    create: (key, bytes, signal) =>
      inner.create(key, bytes, signal).finally(() => server.emit("created", inner)),
    async *watch(signal) {
      for await (const [client] of on(server, "created", { signal })) if (client !== inner) yield;
    },
  }));
  const result = await resultOf("CORE-123", subject);
  expect([result?.status, result?.warnings]).toEqual(["passed", undefined]);
});

const excused = { status: "skipped", notJudged: true };

test.concurrent.for([
  { alsoSlow: "nothing", expected: { status: "failed", failureKind: "assertion" } },
  { alsoSlow: "list", expected: excused },
  { alsoSlow: "create", expected: excused },
  { alsoSlow: "machine", expected: excused },
])("an endless remove, if $alsoSlow is slow too", async ({ alsoSlow, expected }) => {
  const stuck = new Set<string>();
  const never = new Promise<never>(() => {});
  const subject = objectPlugin((inner, store) => ({
    list: (after, signal) =>
      alsoSlow === "list" && stuck.has(store) ? never : inner.list(after, signal),
    create: (key, bytes, signal) =>
      alsoSlow === "create" && stuck.has(store) ? never : inner.create(key, bytes, signal),
    remove(keys, signal) {
      if (keys.includes("0-test.missing")) stuck.add(store);
      return stuck.has(store) ? never : inner.remove(keys, signal);
    },
  }));
  const measureSlowness = () => (alsoSlow === "machine" ? "the machine is overloaded" : undefined);
  const result = await resultOf("CORE-123", subject, { timeoutMs: 5_000, measureSlowness });
  expect(result).toMatchObject(expected);
});

test.concurrent("a slow remove may outlast the time limit while keys keep going", async () => {
  const subject = objectPlugin((inner) => ({
    async remove(keys, signal) {
      for (const key of keys) await inner.remove([await sleep(200, key)], signal);
    },
  }));
  expect(await resultOf("CORE-123", subject, { timeoutMs: 5_000 })).toMatchObject({
    status: "passed",
  });
});

test("a connection needs to support only one subscription", async () => {
  const subject = objectPlugin(() => {
    const server = new EventEmitter();
    let subscription: NodeJS.Timeout | undefined;
    return {
      watch() {
        subscription = setInterval(() => server.emit("created"), 50);
        return on(server, "created");
      },
      close: async () => clearInterval(subscription),
    };
  });
  expect(await resultOf("CORE-123", subject)).toMatchObject({ status: "passed" });
});

test("EXT-022 does not pass a backend that never calls fetch", async () => {
  const report = await runAll(requirements, remoteSubject({ hasEndpoint: true }), {
    ids: ["EXT-022"],
  });
  expect(report.notApplicableReasons).toEqual({ "EXT-022": "the backend does not use `fetch`" });
});
