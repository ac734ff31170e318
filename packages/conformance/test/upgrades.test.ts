/** `--previous`, `previous` and `openPrevious`. The mutants cover what each requirement finds. */

import { once } from "node:events";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { BackendError, type BackendPlugin } from "@engenho/sdk";
import { describe, expect, onTestFinished, test } from "vitest";
import { twoLayouts } from "../mutants/subjects/two-layouts.ts";
import { pluginSubject, type Report, requirements, wrapSubject } from "../src/index.ts";
import { plugin } from "../templates/log/src/plugin.ts";
import { runAll } from "./support/fake-backend.ts";
import { runCommand } from "./support/run-command.ts";
import { runVitest } from "./support/run-vitest.ts";

const ids = ["DUR-031", "DUR-032", "DUR-033", "DUR-034"];
const templates = join(import.meta.dirname, "../templates");
const logPlugin = join(templates, "log/src/plugin.ts");
const correct = twoLayouts("none")(() => {});

function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "upgrades-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
}

async function run(args: readonly string[], environment: Record<string, string> = {}) {
  const directory = temporaryDirectory();
  const options = ["--quick", "--timeout=120", "--report", directory, "--format=json"];
  const variables = { ...environment, XDG_CACHE_HOME: directory };
  const { status, stdout, stderr } = await runCommand([...args, ...options], variables);
  const report = JSON.parse(readFileSync(join(directory, "conformance.json"), "utf8")) as Report;
  const results = report.subjects[0]?.requirements ?? [];
  const statuses = Object.fromEntries(results.map((each) => [each.id, each.status]));
  return { status, output: stdout + stderr, statuses };
}

test("--filter upgrade selects every requirement that needs the last release", () => {
  const upgrades = requirements.filter(({ section }) => section === "upgrades");
  expect(upgrades.length).toBeGreaterThan(0);
  expect(upgrades.filter(({ title }) => !title.includes("upgrade"))).toEqual([]);
});

describe("a subject", () => {
  test("with a correct migration passes, also when it is wrapped", async () => {
    const wrapped = { ...wrapSubject(correct, (same) => same), module: correct.module as string };
    const report = await runAll(requirements, wrapped, { ids, quick: true });
    expect(report.requirements).toMatchObject(ids.map((id) => ({ id, status: "passed" })));
  });

  test("that migrates under its lock passes beside a second process, and on a full disk", async () => {
    const racing = ["DUR-036", "DUR-037", "DUR-038"];
    const report = await runAll(requirements, correct, { ids: racing, quick: true });
    expect(report.requirements).toMatchObject(racing.map((id) => ({ id, status: "passed" })));
  });

  test("that refuses older stores passes with a warning", async () => {
    const reopen = () => Promise.reject(new BackendError("unsupported", "run shop-migrate"));
    const report = await runAll(requirements, { ...correct, reopen }, { ids, quick: true });
    expect(report.requirements).toMatchObject([
      { id: "DUR-031", status: "passed", warnings: [expect.stringContaining("run shop-migrate")] },
    ]);
    expect(report.notApplicable).toBe(3);
  });

  test("is not blamed if its last release cannot create a store", async () => {
    const openPrevious = () => Promise.reject(new Error("the tables are too new"));
    const report = await runAll(requirements, { ...correct, openPrevious }, { ids });
    const message = expect.stringContaining("the tables are too new");
    expect(report.requirements).toMatchObject(ids.map(() => ({ status: "skipped", message })));
  });

  test("is refused if its last release takes a scratch store for the user's", async () => {
    const address = `log:${join(temporaryDirectory(), "shop")}`;
    const previous: BackendPlugin = {
      ...plugin,
      parse: (_, context) => plugin.parse(address, context),
    };
    await expect(pluginSubject(plugin, address, { previous })).rejects.toThrow(/does not tell/);
  });
});

describe("the command", () => {
  const onLog = (directory: string): string[] => [
    `log:${join(directory, "shop")}`,
    `--backend=log=${logPlugin}`,
  ];

  test("says how to test an upgrade, if it has not", async () => {
    const { status, output } = await run([
      ...onLog(temporaryDirectory()),
      "--filter=DUR-030,DUR-031",
    ]);
    expect(status, output).toBe(0);
    expect(output).toContain("add --previous MODULE");
  });

  test("passes --previous to its workers and replays, and removes older stores", async () => {
    const old = temporaryDirectory();
    cpSync(join(templates, "log/src"), old, { recursive: true });
    writeFileSync(join(old, "package.json"), '{"type":"module"}');
    const source = readFileSync(logPlugin, "utf8");
    const withSuffix = source.replace("resolve(base, target)", "resolve(base, `${target}.db`)");
    writeFileSync(join(old, "plugin.ts"), withSuffix);
    const directory = temporaryDirectory();
    const args = ["--previous", join(old, "plugin.ts"), "--filter=DUR-031,DUR-034", "--workers=2"];
    const { output, statuses } = await run([...onLog(directory), ...args]);
    expect(statuses).toEqual({ "DUR-031": "failed", "DUR-034": "failed" });
    expect(output).toMatch(/all \d+ resources are missing/);
    expect(output).toMatch(/--previous \S+plugin.ts .*--filter DUR-031/);
    expect(output).not.toContain("add --previous");
    expect(readdirSync(directory)).toEqual([]);
  });

  test.each([
    [["memory:", "--previous=./missing.ts"], /--previous: .*no such file/],
    [["memory:", "memory:", "--previous=./old.ts"], /only one address/],
    [["subjects/in-memory.ts", "--previous=./old.ts"], /pass `previous` to pluginSubject/],
    [["memory:", "--previous="], /needs a module or a command/],
  ])("refuses %j", async (args, message) => {
    const { status, stderr } = await runCommand(args);
    expect(stderr).toMatch(message);
    expect(status).toBe(2);
  });

  test.each([
    ["renames its table and migrates", true, "passed"],
    ["forgets the migration", false, "failed"],
  ])("judges a driver program that %s", async (_, migrates, expected) => {
    const first = join(templates, "python/driver.py");
    const second = join(temporaryDirectory(), "driver.py");
    const migration = `        elif version == 1:
            self.db.execute("${migrates ? "ALTER TABLE entries RENAME TO resources" : "CREATE TABLE resources AS SELECT * FROM entries LIMIT 0"}")
            self.db.execute("PRAGMA user_version = 2")
`;
    const source = readFileSync(first, "utf8")
      .replaceAll(/(EXISTS|FROM|INTO) entries/g, "$1 resources")
      .replace("LAYOUT_VERSION = 1", "LAYOUT_VERSION = 2")
      .replace("        elif version !=", `${migration}$&`);
    writeFileSync(second, source);
    const programs = [`--exec=python3 "${second}"`, `--previous=python3 "${first}"`];
    const { output, statuses } = await run([
      ...programs,
      `--filter=${ids.join(",")}`,
      "--workers=1",
    ]);
    expect(statuses, output).toEqual(Object.fromEntries(ids.map((id) => [id, expected])));
  });
});

describe("a store on a server", () => {
  async function startServer() {
    const values = new Map<string | undefined, string>();
    const answer = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
      const body = await text(request).catch(() => undefined);
      if (request.method === "PUT" && body !== undefined) values.set(request.url, body);
      if (request.method === "DELETE") values.delete(request.url);
      response.end(request.method === "GET" ? (values.get(request.url) ?? "null") : "null");
    };
    const server = createServer((request, response) => void answer(request, response));
    await once(server.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void server.close());
    return { values, SERVER: String((server.address() as AddressInfo).port) };
  }

  test.each([
    ["relayed", "unsafe", /killed after 3 of its requests: all 3 resources are missing/],
    ["hidden", "unsafe", /killed during its open: all 3 resources are missing/],
    ["hidden", "safe", /^Conformant/m],
  ])("with a %s endpoint has its %s migration killed", async (ENDPOINT, MIGRATION, message) => {
    const { values, SERVER } = await startServer();
    const args = ["test/fixtures/two-releases.ts", "--filter=DUR-033"];
    const { output } = await run(args, { SERVER, ENDPOINT, MIGRATION });
    expect(output).toMatch(message);
    expect([...values.keys()]).toEqual([]);
  });

  test("fails if two processes can both migrate it", async () => {
    const { values, SERVER } = await startServer();
    const { output } = await run(["test/fixtures/two-releases.ts", "--filter=DUR-037"], { SERVER });
    expect(output).toMatch(/migrate under one lock: .* after 1 of its requests/s);
    expect([...values.keys()]).toEqual([]);
  });

  test.each([
    ["unsafe", /connection was cut after 3 of its requests: all 3 resources are missing/],
    ["safe", /^Conformant/m],
  ])("has the connection of its %s migration cut", async (MIGRATION, message) => {
    const { SERVER } = await startServer();
    const args = ["test/fixtures/two-releases.ts", "--filter=DUR-038"];
    expect((await run(args, { SERVER, MIGRATION })).output).toMatch(message);
  });

  test("passes under vitest with a safe migration", async () => {
    const { SERVER } = await startServer();
    const { status, results, output } = await runVitest(["upgrade.ts"], { SERVER });
    expect(status, output).toBe(0);
    const checks = results.filter(({ title }) => title.startsWith("DUR-"));
    expect(checks.map((each) => each.status)).toEqual(["passed", "passed"]);
  });
});
