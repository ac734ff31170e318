/** Runs `conformance redis://…` on a real server, as a user of the plugin would. */

import { execFile } from "node:child_process";
import { once } from "node:events";
import { cp, mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Report, requirements, runSuite } from "@engenho/conformance";
import { conformanceBin, serverForTests, startValkey, suiteShare, valkey } from "@engenho/testbed";
import { afterAll, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";

const server = await serverForTests(valkey);
const running = server && (await startValkey(server));
afterAll(() => running?.close());

const address = `redis://127.0.0.1:${running?.port}/shop`;
const example = join(import.meta.dirname, "..");

let directory = "";
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), "redis-example-"));
  onTestFinished(() => rm(directory, { recursive: true }));
});

/** Returns the exit status, and the id, status and message of each result that is not a pass. */
async function conformance(source: string, ...options: string[]) {
  const backend = `redis=${join(source, "plugin.ts")}`;
  const args = [conformanceBin, address, "--backend", backend, "--report", directory, "--no-full"];
  args.push("--timeout=120", `--seed=${process.env["SEED"]}`);
  const env = { ...process.env, XDG_CACHE_HOME: directory };
  const status = await new Promise((resolve) => {
    execFile(process.execPath, [...args, ...options], { env }, (error) =>
      resolve(error?.code ?? 0),
    );
  });
  const report = JSON.parse(await readFile(join(directory, "conformance.json"), "utf8")) as Report;
  const results = report.subjects.flatMap((subject) => subject.requirements);
  return {
    status,
    passed: results.filter((each) => each.status === "passed").map(({ id }) => id),
    others: results.filter((each) => each.status !== "passed"),
  };
}

// The command has its own timeout for a store that makes no progress.
describe.skipIf(running === undefined)("on a real server", { timeout: 0 }, () => {
  test("the plugin passes, including broken connections", async () => {
    const onBrokenConnections = [
      "CORE-026",
      "CONC-014",
      "DUR-024",
      "EXT-015",
      "EXT-018",
      "EXT-019",
      "EXT-021",
    ];
    const share = suiteShare(...onBrokenConnections);
    const size = process.env["SOAK"] === "true" ? [] : ["--quick"];
    const { status, passed, others } = await conformance(join(example, "src"), ...size, ...share);
    expect(others.map(({ id, message }) => `${id} ${message}`)).toEqual([]);
    expect(passed).toEqual(expect.arrayContaining(onBrokenConnections));
    expect(status).toBe(0);
  });

  test("without its gap check, the plugin fails", async () => {
    const source = join(directory, "src");
    await cp(join(example, "src"), source, { recursive: true });
    await cp(join(example, "package.json"), join(directory, "package.json"));
    await symlink(join(example, "node_modules"), join(directory, "node_modules"));
    const correct = await readFile(join(source, "changes.ts"), "utf8");
    const broken = correct.replace(/else if \(records\[0\].*\) \{/, "else if (false) {");
    expect(broken).not.toBe(correct);
    await writeFile(join(source, "changes.ts"), broken);

    const { status, others } = await conformance(source, "--filter", "EXT-015");
    expect(others).toMatchObject([{ id: "EXT-015", status: "failed" }]);
    expect(status).toBe(1);
  });

  test("the subject module has the same hooks, and restarts the server", async () => {
    // The testbed's server is a child of this process, so the command asks this process.
    await using control = createServer((_, response) => {
      void running?.restart().then(() => response.end());
    });
    await once(control.listen(0, "127.0.0.1"), "listening");
    const url = `http://127.0.0.1:${(control.address() as AddressInfo).port}`;
    vi.stubEnv("REDIS_STORE", address);
    vi.stubEnv("REDIS_RESTART", `"${process.execPath}" -e "fetch('${url}')"`);
    const { default: subject } = await import("../conformance.ts");
    const ids = ["CORE-122", "DUR-001", "EXT-017"];
    const quick = process.env["SOAK"] !== "true";
    const { subjects } = await runSuite([subject], requirements, { ids, quick });
    expect(subjects[0]?.requirements).toMatchObject(ids.map(() => ({ status: "passed" })));
  });
});
