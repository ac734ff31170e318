/** Which scratch stores a run leaves, and which a later run removes. */

import type { ChildProcess } from "node:child_process";
import {
  appendFileSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runCommand } from "./support/run-command.ts";

const subject = "test/fixtures/stores-on-server.ts";
const passing = [subject, "--filter", "CORE-072"];

function setUp() {
  const root = mkdtempSync(join(tmpdir(), "leftovers-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const server = join(root, "server");
  mkdirSync(server);
  return {
    server,
    environment: { SERVER: server, TMPDIR: root, XDG_CACHE_HOME: root },
    notes: () => globSync(join(root, "**/*.jsonl")),
  };
}

test.each(["1", "2"])(
  "--keep with %s workers leaves a store until --remove-kept",
  async (workers) => {
    const { server, environment, notes } = setUp();
    const args = [subject, "--filter", "/CORE-0(72|83)/", "--keep", "--workers", workers];
    const { stdout } = await runCommand(args, environment);
    const [, directory = "", name] =
      /kept for CORE-083: (\S+) \(store name (\S+)\)/.exec(stdout) ?? [];
    expect(stdout).toContain(`${subject} --remove-kept`);

    await runCommand(passing, environment);
    expect([readdirSync(server), existsSync(directory)]).toEqual([[name], true]);

    expect(await runCommand([subject, "--remove-kept"], environment)).toMatchObject({ status: 0 });
    expect([readdirSync(server), existsSync(directory), notes()]).toEqual([[], false, []]);
  },
);

test("a run removes the stores of a killed run, and no others", async () => {
  const { server, environment, notes } = setUp();
  const hanging = Promise.withResolvers<ChildProcess>();
  const args = [subject, "--filter", "CORE-083", "--timeout", "3600"];
  const killed = runCommand(args, { ...environment, HANGS: "yes" }, (child) => {
    onTestFinished(() => void child.kill("SIGKILL"));
    child.stderr?.once("data", () => hanging.resolve(child));
  });
  const child = await hanging.promise;
  mkdirSync(join(server, "conformance-of-another-user"));

  await runCommand(passing, environment);
  expect(readdirSync(server)).toHaveLength(2);

  child.kill("SIGKILL");
  await killed;
  const foreign = JSON.stringify({ directory: server, seed: 1, state: "open" });
  for (const file of notes()) appendFileSync(file, `\n${foreign}\nnull\n{"direc`);
  expect((await runCommand(passing, environment)).stdout).toContain("removed 1 leftover");
  expect([readdirSync(server), notes()]).toEqual([["conformance-of-another-user"], []]);
});
