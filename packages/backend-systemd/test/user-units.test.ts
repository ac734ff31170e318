/** Units of a user's systemd, however that is set up. */

import { execFile } from "node:child_process";
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, test } from "vitest";
import { useMachine } from "./machine.ts";
import { openStore, problem, sleeps, unit } from "./support.ts";

const machine = useMachine();
const manager = "user@0.service";

const wantedBy = (name: string, WantedBy: string): Uint8Array =>
  unit("Service", name, { ...sleeps, Install: { WantedBy } });

async function stateOf(name: string): Promise<string> {
  const words = ["XDG_RUNTIME_DIR=/run/user/0", "systemctl", "--user", "is-active", name];
  return (await machine.run("env", ...words)).output.trim();
}

/**
 * The manager's own socket accepts only processes that it can see, so this joins its PID namespace.
 */
async function runBesideManager(file: string, ...args: readonly string[]): Promise<string> {
  const node = [process.execPath, "--conditions=@engenho/source"];
  const program = [...node, join(import.meta.dirname, file), ...args];
  const words = [`--target=${machine.pid}`, "--pid", ...program];
  return (await promisify(execFile)("nsenter", words)).stdout;
}

async function expectToRunAfterRestart(name: string): Promise<void> {
  const manifest = Buffer.from(wantedBy(name, "default.target")).toString();
  await runBesideManager("apply-user-unit.ts", machine.root, manifest);
  await expect.poll(() => stateOf(name)).toBe("active");
  await machine.systemctl("restart", manager);
  await expect.poll(() => stateOf(name)).toBe("active");
}

describe.skipIf(problem !== undefined)("a user's unit", () => {
  test("is refused if only the system has its target", async () => {
    await machine.systemctl("restart", manager);
    const store = await openStore({ root: machine.root, userUnits: true });
    for (const target of ["multi-user.target", "network-online.target"])
      await expect(store.apply("json", wantedBy("lost", target))).rejects.toMatchObject({
        code: "invalid_manifest",
        field: "spec.Install.WantedBy",
        message: expect.stringContaining("default.target"),
      });
  });

  test("is written where a manager with XDG_CONFIG_HOME looks", async () => {
    mkdirSync(machine.path(`${manager}.d`));
    writeFileSync(
      machine.path(`${manager}.d/xdg.conf`),
      "[Service]\nEnvironment=XDG_CONFIG_HOME=/srv/config\n",
    );
    await machine.systemctl("daemon-reload");
    await machine.systemctl("restart", manager);
    await expectToRunAfterRestart("moved");
    expect(existsSync(join(machine.root, "srv/config/systemd/user/moved.service"))).toBe(true);
  });

  test("runs without a session bus", async () => {
    await machine.systemctl("--global", "mask", "dbus.socket", "dbus.service");
    await machine.systemctl("restart", manager);
    rmSync(join(machine.root, "run/user/0/bus"), { force: true });
    await expectToRunAfterRestart("busless");
  });
});

describe.skipIf(problem !== undefined)("the manager's own socket", () => {
  test("replies to the first call of 200 connections in a row", async () => {
    const socket = join(machine.root, "run/systemd/private");
    const replies = await runBesideManager("programs/connect-repeatedly.ts", socket, "200");
    expect(replies).toMatch(/^(\S+\.target\n){200}$/);
  });
});
