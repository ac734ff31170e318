/** Simultaneous opens of an exclusive store. */

import fs from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { BackendError, createBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import {
  type Report,
  requirements,
  type RunOptions,
  runSuite,
  type Subject,
} from "../src/index.ts";
import { memoryDriver } from "./correct/systems.ts";
import { creations, lockFileSubject } from "./fixtures/lock-file.ts";
import { runCommand } from "./support/run-command.ts";

function run(subject: Subject, options: RunOptions = { quick: true }): Promise<Report> {
  return runSuite([subject], requirements, {
    ids: ["CORE-017"],
    repeatFailures: false,
    ...options,
  });
}

/** A correct lock, which each open tries to take after `prepare`. */
function lockingAfter(prepare: (isHeld: () => boolean) => Promise<unknown>): Subject {
  const held = new Set<string>();
  const open: Subject["open"] = async ({ directory }) => {
    await prepare(() => held.has(directory));
    if (held.has(directory)) throw new BackendError("locked", "it is open", { verb: "open" });
    held.add(directory);
    const driver = { ...memoryDriver(), close: async () => void held.delete(directory) };
    return await createBackend(driver, { name: "lock", capabilities: { sharing: "exclusive" } });
  };
  return { name: "lock", open, reopen: open };
}

test.each(Object.entries(creations))("a lock file from %s fails a quick run", async (_, create) => {
  const { open } = fs.promises;
  const { exitStatus, subjects } = await run(lockFileSubject(create));
  expect(subjects[0]?.requirements).toMatchObject([
    { violates: "CORE-017", message: expect.stringMatching(/^simultaneous opens/) },
  ]);
  expect(exitStatus).toBe(1);
  expect(fs.promises.open).toBe(open);
});

test.each([
  ["writeFile", "1"],
  ["open", "2"],
])("so does one from %s that was saved on import (%s workers)", async (SAVED, workers) => {
  const args = ["--quick", "--filter", "CORE-001,CORE-017", "--workers", workers];
  const { status, stdout } = await runCommand(["test/fixtures/saved-calls.ts", ...args], { SAVED });
  expect(stdout).toContain("simultaneous opens of an exclusive store gave more than one handle");
  expect(status).toBe(1);
});

test("a smoke run races only if the failure is listed", async () => {
  const lockFile = lockFileSubject(creations.open);
  expect((await run(lockFile, { smoke: true })).exitStatus).toBe(0);
  const listed = await run(
    { ...lockFile, knownFailures: { "CORE-017": "a race" } },
    { smoke: true },
  );
  expect(listed.result).toBe("known-failures");
});

test("all contenders may fail, with any error", async () => {
  let contenders = 0;
  const subject = lockingAfter(async () => {
    contenders++;
    await Promise.resolve();
    const isContended = contenders > 1;
    await Promise.resolve();
    contenders--;
    if (isContended) throw new Error("busy");
  });
  expect((await run(subject)).exitStatus).toBe(0);
});

test("a store that waits for its lock passes, and gets few rounds", async () => {
  let opens = 0;
  const subject = lockingAfter(async (isHeld) => {
    opens++;
    await sleep(1);
    if (isHeld()) await sleep(300);
  });
  expect((await run(subject)).exitStatus).toBe(0);
  expect(opens).toBeLessThan(40);
});
