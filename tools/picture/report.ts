/**
 * Runs the suite on the driver of `conformance init` with a `remove` that does nothing, and saves
 * the top of its report as docs/report.png.
 */

import { spawnSync } from "node:child_process";
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { type Report, writeReports } from "../../packages/conformance/src/index.ts";
import { openBrowser } from "../../packages/conformance/test/support/chromium.ts";

const repository = join(import.meta.dirname, "../..");
const suite = join(repository, "packages/conformance");
const directory = mkdtempSync(join(tmpdir(), "engenho-picture-"));

function writeBrokenPlugin(): void {
  cpSync(join(suite, "templates/backend/src"), join(directory, "src"), { recursive: true });
  writeFileSync(join(directory, "package.json"), '{ "type": "module" }');
  mkdirSync(join(directory, "node_modules/@engenho"), { recursive: true });
  symlinkSync(join(repository, "packages/sdk"), join(directory, "node_modules/@engenho/sdk"));
  const driver = join(directory, "src/driver.ts");
  writeFileSync(driver, readFileSync(driver, "utf8").replace(/^.*system\.delete.*$/m, ""));
}

function runSuite(): Report {
  const command = [...process.execArgv, join(suite, "src/cli/bin.ts")];
  const args = "mine:demo --backend mine=./src/plugin.ts --quick --report .".split(" ");
  const options = { cwd: directory, encoding: "utf8" } as const;
  const { status, stderr } = spawnSync(process.execPath, [...command, ...args], options);
  if (status !== 1) throw new Error(`the suite exited with ${status} instead of 1: ${stderr}`);
  return JSON.parse(readFileSync(join(directory, "conformance.json"), "utf8")) as Report;
}

try {
  writeBrokenPlugin();
  // From source, the command would have the path of this checkout.
  const report = { ...runSuite(), command: "npx conformance" };
  const [file = ""] = await writeReports(report, directory, ["html"]);
  await using browser = await openBrowser();
  const page = await browser.newPage({ viewport: { width: 1200, height: 670 } });
  await page.goto(pathToFileURL(file).href);
  if ((await page.locator("#cause-1 mark").count()) === 0)
    throw new Error("the report's first failure has no explanation");
  await page.screenshot({ path: join(repository, "docs/report.png") });
} finally {
  rmSync(directory, { recursive: true });
}
