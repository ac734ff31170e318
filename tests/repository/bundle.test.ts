/** A bundled package finds the same files as its sources, or the build fails. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { bundlePackage } from "../../tools/bundle/bundle-package.ts";
import { runCommand } from "../run-command.ts";

const manifest = { type: "module", exports: { ".": { default: "./dist/index.js" } } };

async function bundleAndRun(
  files: Readonly<Record<string, string>>,
  flags: readonly string[] = [],
): Promise<string> {
  const directory = mkdtempSync(join(tmpdir(), "engenho-bundle-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, "package.json"), JSON.stringify(manifest));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), text);
  }
  await bundlePackage(directory);
  return (await runCommand(process.execPath, [...flags, "dist/index.js"], directory)).output;
}

test("assets, workers and modules that are also imported are found by path", async () => {
  const output = await bundleAndRun({
    "asset.txt": "asset",
    "src/index.ts": `import "./a/b/read.ts"; import "./c/start.ts"; import "./plugin.ts";`,
    "src/a/b/read.ts": `import { readFileSync } from "node:fs";
      console.log(readFileSync(new URL("../../../asset.txt", import.meta.url), "utf8"));`,
    "src/c/start.ts": `import { Worker } from "node:worker_threads";
      const plugin = new URL(\`../plugin\${import.meta.url.slice(-3)}\`, import.meta.url);
      new Worker(new URL("./worker.js", import.meta.url), { argv: [plugin.href] });`,
    "src/c/worker.ts": "console.log((await import(process.argv[2])).name);",
    "src/plugin.ts": `export const name = "plugin";`,
    "src/types.ts": "/** Needs no entry. */\nexport type Name = string;",
  });
  expect(output).toBe("asset\nplugin\n");
});

test.for([
  { path: `["worker", "js"].join(".")`, file: "worker.ts", text: "console.log(1);" },
  { path: `["worker", "js"].join(".")`, file: "worker.ts", text: "console.log(import.meta.url);" },
  { path: `"./query.sql"`, file: "query.sql", text: "" },
])("the build fails if it would lack $file: $text", async ({ path, file, text }) => {
  const index = `export const url = new URL(${path}, import.meta.url);`;
  await expect(bundleAndRun({ "src/index.ts": index, [`src/${file}`]: text })).rejects.toThrow(
    /no entry/,
  );
});

test("a stack names the function, and with source maps its file and line", async () => {
  const files = {
    "src/index.ts": `import { openStore } from "./open.ts"; openStore();`,
    "src/open.ts": "export function openStore(): void {\n  throw new Error();\n}",
  };
  expect(await bundleAndRun(files)).toContain("at openStore (");
  expect(await bundleAndRun(files, ["--enable-source-maps"])).toMatch(/at openStore .*open\.ts:2:/);
});
