/**
 * The host of driver programs: optional methods, and every way in which a program can misbehave.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { openProgramBackend } from "../../src/program/index.ts";

const command = ["python3", join(import.meta.dirname, "program.py")];
// PYTHONUNBUFFERED would hide a missing flush.
const environment = { ...process.env, PYTHONUNBUFFERED: undefined };

const open = (address: string, options = {}) =>
  openProgramBackend({ command, address, environment, ...options });
const configMap = (name: string) =>
  Buffer.from(JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name } }));

function isRunning(pid: unknown): boolean {
  const stat = `/proc/${Number(pid)}/stat`;
  try {
    return !readFileSync(stat, "utf8").includes(") Z ");
  } catch (error) {
    if (existsSync(stat)) throw error;
    return false;
  }
}

test.each([
  ["exits", /status 1 before it answered open.*cannot import psycopg/],
  ["prints", /connecting.*stderr/],
  ["unknown id", /unknown id 99/],
  ["twice", /request 1 twice/],
  ["future", /"protocol" is 2/],
  ["misspelled", /capabilities\.durability/],
  ["invalid base64", /load.*base64/],
  ["entries not a list", /load.*"entries"/],
  ["long line", /128 MiB/],
  ["same page", /"next" repeats/],
  ["endless pages", /no new entry/],
])("a program that misbehaves (%s) is reported in one line", async (mode, message) => {
  const error = await open(mode).catch((thrown) => thrown);
  expect(error).toMatchObject({ name: "BackendError", verb: "open" });
  expect(error.message).toMatch(/^.*program\.py.*$/);
  expect(error.message).toMatch(message);
});

test.each([
  ["no-such-program", "not found"],
  [import.meta.filename, "not executable"],
])("%s cannot be started", async (file, message) => {
  await expect(open("", { command: [file] })).rejects.toThrow(message);
});

test("a missing flush is named", async () => {
  await expect(open("no flush", { timeoutMs: 500 })).rejects.toThrow("flush");
});

test("a flood on stderr does not block the program", async () => {
  await using store = await open("floods");
  expect(await store.apply("json", configMap("a"))).toMatchObject({ operation: "created" });
});

test("a program that dies in a write leaves its outcome unknown, and fails the store", async () => {
  await using store = await open("dies in a write");
  await expect(store.apply("json", configMap("a"))).rejects.toMatchObject({
    code: "unavailable",
    outcome: "unknown",
    message: expect.stringContaining("status 3 before it answered put"),
  });
  expect(store.diagnostics().state).toBe("failed");
});

test("a program that dies while idle fails the store", async () => {
  await using store = await open("idle");
  process.kill(Number(store.diagnostics()["pid"]), "SIGKILL");
  await expect.poll(() => store.diagnostics().state).toBe("failed");
  await expect(store.list("ConfigMap", undefined, "json")).rejects.toMatchObject({
    code: "unavailable",
  });
});

test("a program that ignores the end of its input is killed", async () => {
  const store = await open("ignores the end", { timeoutMs: 5_000 });
  await expect(store.close()).rejects.toThrow("did not exit");
  expect(isRunning(store.diagnostics()["pid"])).toBe(false);
});

test("close also ends the program's children", async () => {
  const store = await open("has a child");
  expect(isRunning(store.name)).toBe(true);
  await store.close();
  await expect.poll(() => isRunning(store.name)).toBe(false);
});

test.each(["SIGINT", "SIGKILL"] as const)(
  "a stuck program does not outlive a host that gets %s",
  async (signal) => {
    const host = `
    import { openProgramBackend } from ${JSON.stringify(new URL("../../src/program/index.ts", import.meta.url))};
    const store = await openProgramBackend({ command: ${JSON.stringify(command)}, address: "has a child" });
    store.apply("json", Buffer.from(${JSON.stringify(configMap("a").toString())}));
    console.log(store.name, String(store.diagnostics().pid));`;
    const child = spawn(process.execPath, ["--eval", host], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    const pids = String(await once(child.stdout, "data"))
      .trim()
      .split(" ");
    expect(pids.map(isRunning)).toEqual([true, true]);
    child.kill(signal);
    await expect.poll(() => pids.map(isRunning)).toEqual([false, false]);
  },
);

test("check, live and error codes reach the caller", async () => {
  await using store = await open("optional");
  await expect(store.apply("json", configMap("refused"))).rejects.toMatchObject({
    code: "invalid_manifest",
    field: "metadata.name",
  });
  await expect(store.apply("json", configMap("foreign"))).rejects.toMatchObject({
    code: "conflict",
    retryable: false,
  });
  const { ref } = await store.apply("json", configMap("a"));
  expect(await store.live?.(ref)).toEqual({ ref, ready: false, reason: "starting", object: {} });
});

test("damaged entries are reported", async () => {
  await using store = await open("damaged");
  expect(store.diagnostics().damaged).toEqual([{ where: "row 7", reason: "bad checksum" }]);
  await expect(store.list("ConfigMap", undefined, "json")).rejects.toMatchObject({
    code: "corrupt",
  });
});

test("a notification makes the host poll before pollMs has passed", async () => {
  await using store = await open("notifies");
  // The change has no valid envelope, so it shows as a damaged entry.
  await expect.poll(() => store.diagnostics().counts.damaged).toBe(1);
});

test("a write that is never answered fails, although polls are answered", async () => {
  await using store = await open("drops a write", { timeoutMs: 5_000 });
  await expect(store.apply("json", configMap("a"))).rejects.toThrow("did not answer put");
});

test("close reports a program that exits with an error", async () => {
  const store = await open("fails at the end");
  await expect(store.close()).rejects.toThrow("the last commit failed");
});

test("errors of the program lose the address's password", async () => {
  await using store = await open("db://app:hunter2@host");
  await expect(store.apply("json", configMap("a"))).rejects.toThrow("cannot reach db://***@host");
});

test("the stderr of a program that exits loses the address's password", async () => {
  await expect(open("exits://app:hunter2@host")).rejects.toThrow("cannot reach exits://***@host");
});
