/** CI runs no tests without its Debian packages. */

import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runCommand } from "../run-command.ts";

const repository = join(import.meta.dirname, "../..");

test(".ci/run stops if apt fails", async () => {
  const place = mkdtempSync(join(tmpdir(), "engenho-ci-"));
  onTestFinished(() => rmSync(place, { recursive: true }));
  cpSync(join(repository, ".ci"), join(place, ".ci"), { recursive: true });
  for (const name of ["dpkg", "apt-get", "npm"])
    writeFileSync(join(place, name), `#!/bin/sh\necho ${name} "$1"\nexit 100\n`, { mode: 0o755 });
  const PATH = [place, process.env["PATH"]].join(delimiter);
  const result = await runCommand("bash", [".ci/run"], place, { PATH });
  expect(result).toEqual({ code: 100, output: "apt-get update\n" });
});
