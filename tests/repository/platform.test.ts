/** What the task runner does on each platform and Node version. */

import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { platformProblem } from "../../tools/run/platform.mjs";
import { pinnedManifest } from "../../tools/run/small-install.mjs";
import { needsOf } from "../../tools/run/tasks.mjs";
import { withoutShell } from "../../tools/run/without-shell.mjs";

test.each([
  { platform: "linux-x64", version: "v20.0.0", task: "test" },
  { platform: "darwin-arm64", version: "v20.19.0", task: "test" },
  { platform: "linux-x64-musl", version: "v22.19.0", task: "start" },
  { platform: "linux-x64-musl", version: "v22.19.0", task: "engenho" },
  { platform: "win32-arm64", version: "v22.19.0", task: "pack" },
  { platform: "linux-x64-musl", version: "v26.1.0", task: "test" },
])("$platform with Node $version can run $task", ({ task, ...machine }) => {
  expect(platformProblem(machine, needsOf(task).node)).toBeUndefined();
});

test.each([
  { platform: "linux-x64", version: "v18.20.4", task: "start", needed: "20.0" },
  { platform: "linux-x64-musl", version: "v22.18.0", task: "start", needed: "22.19" },
  { platform: "linux-x64-musl", version: "v24.21.0", task: "test", needed: "26.0" },
])("$platform with Node $version is told in one line", ({ task, needed, ...machine }) => {
  const problem = platformProblem(machine, needsOf(task).node);
  expect(problem).toContain(`Node ${needed} or later is needed`);
  expect(problem).toContain(machine.version);
  expect(problem).not.toContain("\n");
});

test.each(["knip", "oxfmt", "oxlint", "pnpm", "tsc", "vitest"])(
  "on Windows, Node starts the script of %s",
  (tool) => {
    const [program, script = "", ...args] = withoutShell([tool, "a & b"], "win32");
    expect([program, existsSync(script), args]).toEqual(["node", true, ["a & b"]]);
  },
);

test("the small install pins every runtime dependency to the lockfile's version", () => {
  const read = (name: string): string =>
    readFileSync(new URL(`../../${name}`, import.meta.url), "utf8");
  const ranges = JSON.parse(read("package.json")).dependencies;
  const { dependencies, overrides } = pinnedManifest(ranges, read("pnpm-lock.yaml"));
  for (const name of Object.keys(ranges)) {
    const installed = JSON.parse(read(`node_modules/${name}/package.json`));
    expect(dependencies[name], name).toBe(installed.version);
  }
  expect(overrides["esbuild"]).toMatch(/^\d/);
});

test("on Windows, npm start names its directory by an address, which is never refused", () => {
  const module = new URL("../../tools/run/tasks.mjs", import.meta.url).href;
  const script = `
    Object.defineProperty(process, "platform", { value: "win32" });
    const { tasks } = await import(${JSON.stringify(module)});
    console.log(tasks.start([])[0][0].command.join(" "));`;
  const env = { ...process.env, TMPDIR: "/a%20b", TEMP: "/a%20b" };
  const command = execFileSync(process.execPath, ["--input-type=module", "-e", script], { env });
  expect(command.toString()).toContain(" dir:/a%2520b ");
});
