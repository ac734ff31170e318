/** The systemd in namespaces is real and isolated, and leaves nothing behind. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, globSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { startSystemd, systemdProblem } from "@engenho/testbed";
import { describe, expect, onTestFinished, test } from "vitest";
import { until } from "../src/run/until.ts";
import { controlGroupRoot } from "../src/systemd/control-groups.ts";
import { makeDirectory } from "./support.ts";

const problem = await systemdProblem();
if (problem !== undefined && process.env["CI"] === "true") throw new Error(problem);
if (problem !== undefined) console.warn(`testbed: SKIPPED systemd: ${problem}`);

const service = `
[Service]
Type=exec
ExecStart=/bin/sleep infinity
[Install]
WantedBy=testbed.target
`;

/** Finds what remains in the kernel of the systemd that had this process ID. */
const isThere = (pid: number): boolean => existsSync(join(`/proc/${pid}/root`, "run/dbus"));

describe.skipIf(problem !== undefined)("a systemd", () => {
  test("runs units with the host's programs, and keeps them after a reboot", async () => {
    await using machine = await startSystemd();
    writeFileSync(join(machine.root, "etc/systemd/system/sleeper.service"), service);
    writeFileSync(join(machine.root, "etc/in-memory"), "");
    const enabled = await machine.run("systemctl", "enable", "--now", "sleeper");
    expect(enabled).toMatchObject({ code: 0 });
    expect(existsSync("/etc/in-memory")).toBe(false);

    const { pid } = machine;
    await machine.reboot();
    expect(isThere(pid)).toBe(false);
    const { output } = await machine.run("systemctl", "is-active", "sleeper", "dbus");
    expect(output).toBe("active\nactive\n");
    expect(existsSync(join(machine.root, "etc/in-memory"))).toBe(false);
  });

  test("is removed with its control group when the test process is killed", async () => {
    const directory = makeDirectory();
    const child = spawn(
      process.execPath,
      [fileURLToPath(new URL("./systemd-child.ts", import.meta.url))],
      { env: { ...process.env, TMPDIR: directory }, stdio: ["ignore", "pipe", "inherit"] },
    );
    onTestFinished(() => void child.kill("SIGKILL"));
    const [line] = (await once(createInterface({ input: child.stdout }), "line")) as [string];
    const { pid } = JSON.parse(line) as { readonly pid: number };
    const [workspace = ""] = globSync(`${directory}/*`);
    const group = join((await controlGroupRoot()) ?? "", basename(workspace));
    expect([isThere(pid), existsSync(group)]).toEqual([true, true]);
    child.kill("SIGKILL");
    await until("nothing to be left", async () =>
      isThere(pid) || existsSync(group) || existsSync(workspace) ? undefined : true,
    );
  });
});
