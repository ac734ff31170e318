/** What the task runner does on each platform. */

import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { pinnedManifest } from "../../tools/run/small-install.ts";
import { withoutShell } from "../../tools/run/without-shell.ts";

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
  const module = new URL("../../tools/run/tasks.ts", import.meta.url).href;
  const script = `
    Object.defineProperty(process, "platform", { value: "win32" });
    const { tasks } = await import(${JSON.stringify(module)});
    console.log(tasks.start([])[0][0].command.join(" "));`;
  const env = { ...process.env, TMPDIR: "/a%20b", TEMP: "/a%20b" };
  const command = execFileSync(process.execPath, ["--input-type=module", "-e", script], { env });
  expect(command.toString()).toContain(" dir:/a%2520b ");
});
