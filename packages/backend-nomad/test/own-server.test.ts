/** `NOMAD_ADDR=… npm run conformance` judges the server that is named: here an emulation, with all stores in one cluster. */

import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { startNomad } from "@engenho/testbed";
import { expect, onTestFinished, test, vi } from "vitest";

test("a server of one's own is judged by one command, which writes a report", async () => {
  const nomad = await startNomad({ token: "management" });
  const directory = await mkdtemp(join(tmpdir(), "engenho-nomad-"));
  onTestFinished(async () => {
    await nomad.close();
    await rm(directory, { recursive: true });
  });
  const some = [
    "--filter",
    "/CORE-00|EXT-00[12]|WATCH-00[23]/",
    "--timeout",
    "100",
    "--report",
    directory,
  ];
  const { stdout } = await promisify(execFile)("npm", ["run", "conformance", "--", ...some], {
    cwd: join(import.meta.dirname, ".."),
    env: { ...process.env, NOMAD_ADDR: nomad.address, NOMAD_TOKEN: "management" },
  });
  expect(stdout).toContain("Conformant in what was selected: nomad.");
  expect(await readFile(join(directory, "conformance.md"), "utf8")).toContain("nomad");
  const spaces = [...nomad.cluster().namespaces].filter((name) => name !== "default");
  expect(spaces.length).toBeGreaterThan(5);
  expect(spaces.every((name) => name.startsWith("engenho-"))).toBe(true);
});

test("NOMAD_ADDR alone does not point the tests at a cluster", async () => {
  await using nomad = await startNomad();
  vi.stubEnv("NOMAD_ADDR", nomad.address);
  onTestFinished(() => void vi.unstubAllEnvs());
  expect((await import("../conformance.ts")).default.name).toBe("nomad, emulated");
});
