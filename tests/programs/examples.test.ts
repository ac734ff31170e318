/**
 * The example programs conform. Python takes long to start for each store, so only the Go program
 * runs every requirement in CI, and has the default size in the soak.
 */

import { delimiter } from "node:path";
import { suiteShare } from "@engenho/testbed";
import { expect, test } from "vitest";
import { runCommand } from "../run-command.ts";
import { conformance, python, sharedExample, temporaryDirectory } from "./support.ts";

const isSoak = process.env["SOAK"] === "true";
const minimal = ["--scenario-seconds", "1"];
const ofGo = isSoak ? [] : minimal;
const ofPython = isSoak ? ["--quick"] : [...minimal, ...suiteShare()];

async function expectConformant(
  directory: string,
  command: string,
  size: readonly string[],
): Promise<void> {
  const { code, output } = await conformance(
    directory,
    "--exec",
    command,
    "--workers",
    "1",
    "--timeout",
    "120",
    `--seed=${process.env["SEED"]}`,
    ...size,
  );
  expect(code, output).toBe(0);
  expect(output).toMatch(/^Conformant( in what was selected)?: driver program /m);
  expect(output).not.toContain("other users can read");
}

test("the program of init --language python", async () => {
  const directory = temporaryDirectory();
  expect(await conformance(directory, "init", "my store", "--language", "python")).toMatchObject({
    code: 0,
  });
  await expectConformant(directory, `${python} -S "my store/driver.py"`, ofPython);
});

test("the program of init --language go", async () => {
  const directory = temporaryDirectory();
  expect(await conformance(directory, "init", ".", "--language", "go")).toMatchObject({ code: 0 });
  const environment = {
    ...process.env,
    PATH: [process.env["PATH"], "/usr/local/go/bin"].join(delimiter),
    CGO_ENABLED: "0",
  };
  const built = await runCommand(
    "go",
    ["build", "-trimpath", "-o", "driver", "."],
    directory,
    environment,
  );
  expect(built.code, built.output).toBe(0);
  await expectConformant(directory, "./driver", ofGo);
});

test("the shared program", () =>
  expectConformant(temporaryDirectory(), `${python} -S ${sharedExample}`, ofPython));
