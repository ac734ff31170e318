/** A child process proves that it has the parent's store before the backend gets any blame. */

import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { encodeMessage, readMessages } from "../src/stores/children/channel.ts";
import { childNodeOptions } from "../src/stores/children/node-options.ts";
import { outcomeOf } from "../src/verdict/outcome.ts";
import correct from "./fixtures/killed/correct.ts";
import { runOne } from "./support/fake-backend.ts";
import { runCommand } from "./support/run-command.ts";
import { commandWithHabit } from "./support/with-habit.ts";

const otherStore = /^a child process has another store: .*; each import .* environment variable$/;

test.each([
  ["new directory on import", "module", "DUR-002,DUR-027", otherStore],
  ["wipes on import", "module", "DUR-001", otherStore],
  ["scratch of each process", "address", "DUR-001", /testing\.scratch\(\) returns another address/],
  ["location of each process", "address", "DUR-001", otherStore],
  ["throws in a child", "module", "DUR-002", /no test runner here; .* without vitest/],
  ["exits in a child", "module", "DUR-026", /cannot import the subject: the process ended \(3\)/],
  ["waits in a child", "module", "DUR-002", /cannot import the subject: the process ended/],
] as const)("a subject with the habit '%s' is inconclusive", async (habit, target, ids, why) => {
  const { status, report } = await commandWithHabit(habit, target, ["--filter", ids]);
  expect(report.requirements.map((each) => [each.id, outcomeOf(each), each.message])).toEqual(
    ids.split(",").map((id) => [id, "inconclusive", expect.stringMatching(why)]),
  );
  expect(status).toBe(2);
});

test("a plugin is at fault if one address is another store in another process", async () => {
  const args = ["--filter", "DUR-001"];
  const { status, report } = await commandWithHabit("keeps data in memory", "address", args);
  expect(report.requirements[0]?.message).toMatch(/resources after kill 1/);
  expect(status).toBe(1);
});

test("what a library passes to process.send is not a result", async () => {
  const args = ["--filter", "DUR-026,DUR-027", "--workers", "2"];
  const { report } = await commandWithHabit("sends messages, rewrites in place", "module", args);
  expect(report.requirements.map(outcomeOf)).toEqual(["failed", "passed"]);
});

test("a child runs under a limit on file size, and through a wrapper", async () => {
  const replies: string[] = [];
  const report = await runOne(async (context) => {
    const store = await context.openAnother();
    const entry = new URL("fixtures/writing-child.ts", import.meta.url);
    let answered = Promise.withResolvers<string>();
    const child = await store.startChild<number, string>(entry, {
      onReply: (reply) => answered.resolve(reply),
      fileSizeLimit: 51_200,
      wrapper: ["env", "WRAPPED=yes"],
    });
    for (const size of [51_200, 51_201]) {
      answered = Promise.withResolvers();
      child.send(size);
      replies.push(await answered.promise);
    }
  }, correct);
  expect(report.message).toBeUndefined();
  expect(replies).toEqual(["written yes", "EFBIG yes"]);
});

test.each([1, 3, 1_000])("messages arrive whole in chunks of %i bytes", async (size) => {
  const sent = ["one", { bytes: Buffer.alloc(100, 1), count: 2n }, []];
  const bytes = Buffer.concat([...sent, "torn"].map(encodeMessage)).subarray(0, -1);
  const pipe = new PassThrough();
  const received: unknown[] = [];
  readMessages(pipe, (message) => received.push(message));
  for (let at = 0; at < bytes.length; at += size) pipe.write(bytes.subarray(at, at + size));
  await new Promise((resolve) => pipe.end().on("end", resolve));
  expect(received).toEqual(sent);
});

test("a child gets neither the debugger nor the script of its parent", () => {
  const kept = ["--import", "./hooks.js", "--conditions=source"];
  const omitted = ["--inspect-port", "9229", "--input-type=module", "-e", "main()"];
  expect(childNodeOptions([...omitted, ...kept, "--inspect"])).toEqual(kept);
});

test.each([
  ["--known-failure DUR-001", 0],
  ["--skip DUR-001 --skip DUR-002", 0],
  ["--skip DUR-001 --skip DUR-002 --known-failure CONC-018", 0],
  ["--skip DUR-002 --known-failure CONC-018", 2],
])("a bucket in memory with %s has status %i", async (flags, expected) => {
  const args = ["test/fixtures/map-bucket.ts", "--filter", "CORE-001,CONC-018,DUR-001,DUR-002"];
  expect(await runCommand([...args, ...flags.split(" ")])).toMatchObject({ status: expected });
});

test("listing DUR-001 does not accept a child that cannot import the subject", async () => {
  const args = ["--filter", "DUR-002", "--known-failure", "DUR-001"];
  expect(await commandWithHabit("throws in a child", "module", args)).toMatchObject({ status: 2 });
});
