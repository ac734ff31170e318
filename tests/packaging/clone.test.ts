/** README's first commands in a fresh clone, with the small install, and on an old Node. */

import { existsSync } from "node:fs";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { copyRepository } from "../../tools/workspace/copy-repository.ts";
import { runCommand } from "../run-command.ts";
import { fetchOldNode } from "./fetch-node.ts";
import { newcomersEnvironment } from "./newcomers-environment.ts";
import { realKubectl, serve } from "./serve.ts";

const repository = join(import.meta.dirname, "../..");

let place: string;
let clone: string;
let newcomers: NodeJS.ProcessEnv;

beforeAll(async () => {
  place = await mkdtemp(join(tmpdir(), "engenho-clone-"));
  clone = join(place, "engenho-backends");
  newcomers = await newcomersEnvironment();
  await copyRepository(repository, clone);
});

afterAll(() => rm(place, { recursive: true, force: true }));

function environmentWith(node: string): NodeJS.ProcessEnv {
  const path = [dirname(node), newcomers["PATH"]].join(delimiter);
  return { ...newcomers, PATH: path, NODE_OPTIONS: undefined, npm_config_prefer_offline: "true" };
}

async function shell(script: string): Promise<string> {
  const { code, output } = await runCommand(
    "bash",
    ["-euc", script],
    clone,
    environmentWith(process.execPath),
  );
  expect(code, output).toBe(0);
  return output;
}

async function installedMegabytes(): Promise<number> {
  return Number.parseInt(await shell("du -sm node_modules"));
}

test.for(["start", "test", "prepare"])("on an old Node, %s says so in one line", async (task) => {
  const environment = environmentWith(fetchOldNode());
  expect(await runCommand("npm", ["run", "--silent", task], clone, environment)).toEqual({
    code: 1,
    output: "Node 26 or later is required, but this is v24.21.0: upgrade Node\n",
  });
  expect(existsSync(join(clone, "node_modules"))).toBe(false);
});

test("npm start installs less than 100 MB", async () => {
  expect(await shell("npm start -- --scenario-seconds=1 --filter '/CORE-00[1-3]/'")).toContain(
    "Conformant",
  );
  expect(await installedMegabytes()).toBeLessThan(100);
});

test.skipIf(!realKubectl)("README's serve command works", async () => {
  const readme = await readFile(join(repository, "README.md"), "utf8");
  const command = /^npm run engenho -- serve [^#\n]*/m.exec(readme)?.[0] ?? "false";
  const server = await serve(`${command} --port 0`, clone, environmentWith(process.execPath));
  expect(await server.kubectl("get", "deployments", "-n", "shop")).toMatch(/^web /m);
  await server.stop();
});
