/** What README tells a newcomer to type works as it stands there, in a fresh copy of the repository. */

import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { afterAll, beforeAll, expect, test } from "vitest";
import { copyRepository } from "../../tools/workspace/copy-repository.ts";
import { runCommand } from "../run-command.ts";
import { codeBlocks } from "./code-blocks.ts";
import { newcomersEnvironment } from "./newcomers-environment.ts";
import { oldestNode } from "./oldest-node.ts";
import { partVerdict, quickLook, withPart } from "./suite-part.ts";

const repository = join(import.meta.dirname, "../..");
const readme = await readFile(join(repository, "README.md"), "utf8");
const [serve = "", install = "", ...later] = blocks("sh");
const [usage = "", driver = ""] = blocks("ts");

// For an installation that hangs. The suite, which takes minutes of the processor, gives up by itself where a store makes no progress.
const timeout = 1_800_000;

let place: string;
let environment: NodeJS.ProcessEnv;

beforeAll(async () => {
  place = await mkdtemp(join(tmpdir(), "engenho-readme-"));
  environment = await newcomersEnvironment();
  await copyRepository(repository, join(place, "engenho-backends"));
  await mkdir(join(place, "my-backend"));
});

afterAll(() => rm(place, { recursive: true, force: true }));

test("README has the commands and the code that are run here, and no others", () => {
  expect(serve).toMatch(/^npm run engenho -- serve .*\n$/);
  expect(install).toBe("npm start\nnpm test\n");
  expect(later).toHaveLength(1);
  expect(blocks("ts")).toHaveLength(2);
});

test("the driver in README is the one that is judged under every Node", async () => {
  const judged = await readFile(join(import.meta.dirname, "outside-project/my-backend.ts"), "utf8");
  expect(driver).toBe(judged);
});

// `npm test` is what runs this.
test("npm start installs, judges both backends and ends as README shows", { timeout }, async () => {
  const { code, output } = await shell(`npm start -- ${quickLook.join(" ")}`, "engenho-backends");
  expect(code, output).toBe(0);
  const [, shown = ""] = blocks("text");
  expect(output.split("\n")).toContain(shown.trim());
  // This is the one run of the whole suite on the filesystem, and a SHOULD that fails does not change the verdict.
  const report = await readFile(join(place, "engenho-backends/reports/conformance.json"), "utf8");
  const subjects: readonly { requirements: { status: string }[] }[] = JSON.parse(report).subjects;
  const others = subjects.map(({ requirements }) =>
    requirements.filter(({ status }) => status !== "passed"),
  );
  expect(others).toEqual([[], []]);
});

test("the first command serves manifests to kubectl, until Ctrl-C", async () => {
  const script = `${serve.trim()} --port 0`;
  const cwd = join(place, "engenho-backends");
  // Ctrl-C reaches every process of a terminal's foreground, so they are a group here too.
  const child = spawn("bash", ["-euc", script], {
    cwd,
    env: environment,
    detached: true,
    stdio: ["ignore", "pipe", "ignore"],
  });
  const interrupt = () => process.kill(-(child.pid ?? 0), "SIGINT");
  // Not "exit": npm may end before the command does, which holds the pipe too.
  const ended = new Promise((resolve) => child.once("close", resolve));
  let kubeconfig: string | undefined;
  for await (const line of createInterface(child.stdout)) {
    kubeconfig = /^export KUBECONFIG=(.*)$/.exec(line)?.[1];
    if (kubeconfig !== undefined) break;
  }
  const { clusters } = JSON.parse(await readFile(kubeconfig ?? "", "utf8"));
  const response = await fetch(`${clusters[0].cluster.server}/api/v1/namespaces/shop/services/web`);
  expect(await response.json()).toMatchObject({ kind: "Service" });
  child.stdout.resume();
  interrupt();
  await ended;
  expect(existsSync(kubeconfig ?? "")).toBe(false);
});

test(
  "a first backend is conformant after the commands that README gives",
  { timeout },
  async () => {
    await writeFile(join(place, "my-backend/my-backend.ts"), driver);
    const { code, output } = await shell(withPart(later.join("\n")), "my-backend");
    expect(code, output).toBe(0);
    expect(output).toContain(`${partVerdict}: my-backend.`);
  },
);

test("the code that uses a backend runs, also on the oldest Node that the packages take", async () => {
  const root = join(place, "my-cluster");
  const code = usage.replace("/var/lib/my-cluster", root);
  await writeFile(join(place, "my-backend/use.mts"), code);
  const run = await shell(`"${oldestNode}" use.mts`, "my-backend");
  expect(run.code, run.output).toBe(0);
  expect(run.output).toContain("added\nbookmark");
});

/** The blocks of code in this language, in order. */
function blocks(language: string): string[] {
  const written = codeBlocks(readme).filter((block) => block.language === language);
  return written.map(({ code }) => code);
}

function shell(script: string, directory: string): ReturnType<typeof runCommand> {
  return runCommand("bash", ["-euc", script], join(place, directory), environment, timeout);
}
