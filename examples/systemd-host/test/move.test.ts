/** The README's commands, on two systemds in namespaces. */

import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { startSystemd, type SystemdMachine, systemdProblem } from "@engenho/testbed";
import { expect, test } from "vitest";

/** busybox comes with podman. */
const options = { podman: true };
const problem = await systemdProblem(options);
if (problem !== undefined && process.env["CI"] === "true") throw new Error(problem);

async function start({ root }: SystemdMachine, ...words: readonly string[]): Promise<string> {
  const main = join(import.meta.dirname, "../main.ts");
  return (await promisify(execFile)(process.execPath, [main, ...words, "--root", root])).stdout;
}

async function page(host: SystemdMachine): Promise<string> {
  return (await host.run("timeout", "10", "busybox", "wget", "-qO-", "http://127.0.0.1:8080"))
    .output;
}

test(
  "the server answers on one host, then on the other",
  { timeout: 240_000 },
  async ({ skip }) => {
    skip(problem !== undefined, problem);
    await using old = await startSystemd(options);
    await using fresh = await startSystemd(options);
    // /bin/busybox links into root's cache, which the web server's user cannot read.
    for (const host of [old, fresh]) await host.run("cp", "/bin/busybox", "/usr/local/bin");
    const file = join(fresh.root, "tmp/web.snapshot");
    expect(await start(old, "up")).toBe("2 units\n");
    await expect.poll(() => page(old), { timeout: 60_000 }).toContain("hello from");
    await start(old, "save", file);
    expect(await start(fresh, "restore", file)).toBe("2 units\n");
    await expect.poll(() => page(fresh), { timeout: 60_000 }).toContain("hello from");
    expect(await start(old, "down")).toBe("0 units\n");
    expect(await page(old)).toBe("");
  },
);
