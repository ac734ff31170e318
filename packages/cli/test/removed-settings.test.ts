/**
 * Units with settings that systemd 258 removed. The command runs inside a machine with a current
 * systemd.
 */

import fs from "node:fs";
import { dirname, join } from "node:path";
import { createInMemoryBackend } from "@engenho/sdk";
import {
  binFlags,
  engenhoBin,
  startSystemd,
  type SystemdMachine,
  systemdProblem,
} from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, test } from "vitest";

const problem = await systemdProblem({ current: true });
if (problem !== undefined && process.env["CI"] === "true") throw new Error(problem);
if (problem !== undefined) console.warn(`testbed: SKIPPED a current systemd: ${problem}`);

const repository = join(import.meta.dirname, "../../..");
let machine: SystemdMachine;

beforeAll(async () => {
  const shared = [repository, dirname(process.execPath)];
  if (problem === undefined) machine = await startSystemd({ current: true, shared });
});
afterAll(() => machine?.close());

function engenho(...words: readonly string[]) {
  const command = [process.execPath, ...binFlags, engenhoBin, ...words];
  return machine.run("env", "--chdir=/tmp", "ENGENHO_STORE=systemd:", ...command);
}

function manifest(name: string, settings: Readonly<Record<string, unknown>>): Buffer {
  const Service = { ExecStart: "/bin/sleep infinity", ...settings };
  const spec = { Service, Install: { WantedBy: "multi-user.target" } };
  const type = { apiVersion: "systemd.engenho.dev/v1", kind: "Service" };
  return Buffer.from(JSON.stringify({ ...type, metadata: { name }, spec }));
}

function write(name: string, content: string | Uint8Array): void {
  fs.writeFileSync(join(machine.root, "tmp", name), content);
}

describe.skipIf(problem !== undefined)("a removed setting", () => {
  test("does not keep a snapshot from being restored, and doctor names it", async () => {
    await using source = await createInMemoryBackend();
    await source.apply("json", manifest("old", { CPUAccounting: true, MemoryLimit: "64M" }));
    write("old.snapshot", await source.snapshot());
    const restored = await engenho("restore", "systemd:", "old.snapshot");
    expect(restored).toMatchObject({ code: 0 });
    expect(restored.complaint).toMatch(/^warning: .*MemoryLimit.* no effect: use MemoryMax/m);
    expect(await machine.run("systemctl", "is-active", "old")).toMatchObject({ code: 0 });

    const { code, output, complaint } = await engenho("doctor");
    expect(code).toBe(0);
    expect(output + complaint).toMatch(/old.service: spec.Service.CPUAccounting has no effect/);
    expect(output + complaint).toMatch(/MemoryLimit has no effect.*: use MemoryMax/);
  });

  test("is a warning in a unit file and in a manifest, while a misspelled one is refused", async () => {
    write("plain.service", "[Service]\nExecStart=/bin/sleep infinity\nMemoryLimit=64M\n");
    write("shares.json", manifest("shares", { CPUShares: 100 }));
    write("typo.json", manifest("typo", { CPUShares: 100, MemoryLimt: "64M" }));
    const { output, complaint } = await engenho(
      "apply",
      "-f",
      "plain.service,shares.json,typo.json",
    );
    expect(output).toMatch(/^\S+plain created\n\S+shares created\n$/);
    expect(complaint).toMatch(/^warning: .*MemoryLimit in line 3: .*no effect: use MemoryMax$/m);
    expect(complaint).toMatch(/^warning: .*spec.Service.CPUShares: .*no effect: use CPUWeight$/m);
    expect(complaint).toMatch(/^typo.json.*spec.Service.MemoryLimt .*check its spelling/m);
  });
});
