/**
 * The commands and the code in README work as they are written, in a fresh copy of the repository.
 */

import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { copyRepository } from "../../tools/workspace/copy-repository.ts";
import { runCommand } from "../run-command.ts";
import { type CodeBlock, codeBlocks } from "../../tools/workspace/code-blocks.ts";
import { newcomersEnvironment } from "./newcomers-environment.ts";
import { hasChanged, releasedPages, typedBlocks } from "./released-project.ts";
import { runBlock, shownOutput, shownStatus } from "./run-block.ts";
import { realKubectl, serve } from "./serve.ts";

const repository = join(import.meta.dirname, "../..");
const typed = typedBlocks(join(repository, "README.md"));

// Only for an installation that hangs. The suite has its own limits.
const timeout = 1_800_000;

const isSoak = process.env["SOAK"] === "true";

let place: string;
let environment: NodeJS.ProcessEnv;

beforeAll(async () => {
  place = await mkdtemp(join(tmpdir(), "engenho-readme-"));
  environment = await newcomersEnvironment();
  await copyRepository(repository, join(place, "engenho-backends"));
});

afterAll(() => rm(place, { recursive: true, force: true }));

// README's `npm test` is what runs this file.
test("npm start installs, and both backends pass every requirement", { timeout }, async () => {
  const { code, output } = await shell(
    isSoak ? "npm start -- --no-quick --seed $SEED" : "npm start",
    "engenho-backends",
  );
  expect(code, output).toBe(0);
  expect(output.includes("quick run. For a whole one: npm start -- --no-quick")).toBe(!isSoak);
  // This is CI's only run of the whole suite on the filesystem, and a failed SHOULD does not change
  // the exit code.
  const report = await readFile(join(place, "engenho-backends/reports/conformance.json"), "utf8");
  const subjects: readonly { requirements: { status: string }[] }[] = JSON.parse(report).subjects;
  const others = subjects.map(({ requirements }) =>
    requirements.filter(({ status }) => status !== "passed"),
  );
  expect(others).toEqual([[], []]);
});

test.skipIf(!realKubectl)(
  "the serve command applies every manifest, and stops on Ctrl-C",
  async () => {
    const command = typed
      .find((block) => isForClone(block) && block.code.includes(" serve "))
      ?.code.trim();
    const server = await serve(`${command} --port 0`, join(place, "engenho-backends"), environment);
    expect(await server.kubectl("get", "all", "-n", "shop")).toMatch(
      /service\/web.*deployment.apps\/web/s,
    );
    expect(await server.stop()).not.toMatch(/warning|error|refus|invalid|cannot/i);
    expect(existsSync(server.kubeconfig)).toBe(false);
  },
);

const released = releasedPages("README.md").filter(hasChanged);

describe.for([
  { project: "project", blocks: typed },
  ...released.map(({ blocks }) => ({ project: "released-project", blocks })),
])("in $project", ({ project, blocks }) => {
  beforeAll(async () => {
    await mkdir(join(place, project));
  });

  test.for(blocks.filter((block) => !isForClone(block) && !isServing(block)))(
    "line $line: $language",
    { timeout },
    async (block) => {
      const directory = join(place, project);
      const reader = { directory, environment, rewrite: (text: string) => text };
      const { code, output } = await runBlock(block, reader);
      expect(code, output).toBe(shownStatus(block));
      for (const shown of shownOutput(block)) expect(output).toContain(shown);
    },
  );
});

test.skipIf(!realKubectl)("README's backend answers kubectl", async () => {
  const server = await serve(
    `${typed.find(isServing)?.code.trim()} --port 0`,
    join(place, "project"),
    environment,
  );
  await server.kubectl("create", "configmap", "hello");
  expect(await server.kubectl("get", "configmaps")).toContain("hello");
});

test("pnpm installs the tarballs as docs/installing.md says", { timeout }, async () => {
  const page = codeBlocks(await readFile(join(repository, "docs/installing.md"), "utf8"));
  const script = page.find(({ code }) => code.includes("pnpm add"))?.code ?? "false";
  await mkdir(join(place, "pnpm"));
  await writeFile(join(place, "pnpm/package.json"), "{}");
  const pnpm = join(repository, "node_modules/.bin/pnpm");
  const commands = script
    .replaceAll("path/to", place)
    .replace("pnpm add", `${pnpm} add --prefer-offline`);
  const { code, output } = await shell(`${commands}node_modules/.bin/engenho doctor`, "pnpm");
  expect(code, output).toBe(0);
  expect(output).toMatch(/^ok +etcd:/m);
});

/** npm's tasks are for the clone. The other blocks are for a project next to it. */
function isForClone({ code }: CodeBlock): boolean {
  return /^npm (start|run) /.test(code);
}

function isServing({ code }: CodeBlock): boolean {
  return code.startsWith("npx engenho serve ");
}

function shell(script: string, directory: string): ReturnType<typeof runCommand> {
  return runCommand("bash", ["-euc", script], join(place, directory), environment, timeout);
}
