/** The shared store that `init --from log` creates passes the suite. Examples cover the others. */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runCommand, runHere } from "./support/run-command.ts";

/** Opening, crashes, corruption, other handles' writes, gaps and batches. The soak runs all. */
const part = "/^(CORE-(00[1-5]|04[0-2]|061|10[02])|DUR-01[0-4]|EXT-0(0.|17)|CONC-01[37])$/";
const size = process.env["SOAK"] === "true" ? [] : ["--scenario-seconds=1", "--filter", part];

test("--from log is conformant", { timeout: 0 }, async () => {
  const directory = mkdtempSync(join(tmpdir(), "init-test-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  expect((await runHere(["init", directory, "--name=shop", "--from=log"])).status).toBe(0);
  expect(readFileSync(join(directory, "src/driver.ts"), "utf8")).toContain("withPolling(");
  const scope = join(directory, "node_modules/@engenho");
  mkdirSync(scope, { recursive: true });
  for (const name of ["sdk", "conformance"])
    symlinkSync(join(import.meta.dirname, "../..", name), join(scope, name), "junction");

  const subject = join(directory, "conformance.ts");
  const options = ["--no-full", "--timeout=120", `--seed=${process.env["SEED"]}`];
  const { status, stdout, stderr } = await runCommand([subject, ...size, ...options]);
  expect(status, stdout + stderr).toBe(0);
});
