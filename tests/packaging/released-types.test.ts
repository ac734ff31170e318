/** The current exports are compatible with the types of each release. */

import { globSync, readFileSync } from "node:fs";
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, inject, onTestFinished, test } from "vitest";
import { unpackTypes } from "../../tools/release/packed-types.ts";
import { runCommand } from "../run-command.ts";
import { releaseDirectory, releaseNames } from "./released-project.ts";

/*
 * Each entry point's module must be assignable to its released type. An option or Driver method
 * that became required fails this, and so does a result type that became wider.
 */
test.each(releaseNames)("entry points have the types of the %s release", async (name) => {
  const directory = await mkdtemp(join(tmpdir(), "engenho-released-types-"));
  onTestFinished(() => rm(directory, { recursive: true }));
  const then = join(directory, "then/node_modules/@engenho");
  unpackTypes(releaseDirectory(name), join(directory, "then/node_modules"));
  for (const packed of inject("packedPackages")) {
    const target = join(directory, "now/node_modules", packed.name);
    const filter = (path: string): boolean => !/\.(js|map)$|\/src$/.test(path);
    await cp(packed.contents, target, { recursive: true, filter });
  }
  for (const path of globSync("{now,then}/node_modules/**/*.d.ts", { cwd: directory })) {
    const file = join(directory, path);
    await writeFile(file, comparable(await readFile(file, "utf8")));
  }
  const entryPoints = globSync("*/package.json", { cwd: then }).flatMap((path) => {
    const manifest = JSON.parse(readFileSync(join(then, path), "utf8"));
    return Object.keys(manifest.exports).map((subpath) => join(manifest.name, subpath));
  });
  expect(entryPoints).toContain("@engenho/sdk/tracing");
  const lines = entryPoints.map((specifier, i) => `export * as m${i} from "${specifier}";\n`);
  for (const release of ["now", "then"])
    await writeFile(join(directory, release, "index.ts"), lines.join(""));
  const comparisons = entryPoints.map(
    (_, i) => `export const m${i}: typeof then.m${i} = now.m${i};\n`,
  );
  const imports = `import * as now from "./now/index.ts";\nimport type * as then from "./then/index.ts";\n`;
  await writeFile(join(directory, "compare.ts"), imports + comparisons.join(""));

  const language = ["--noEmit", "--strict", "--target", "es2024", "--lib", "esnext"];
  const modules = ["--module", "nodenext", "--allowImportingTsExtensions", "--skipLibCheck"];
  const types = join(import.meta.dirname, "../../node_modules/@types");
  const args = [...language, ...modules, "--types", "node", "--typeRoots", types, "compare.ts"];
  const { code, output } = await runCommand("tsc", args, directory);
  expect(code, output).toBe(0);
});

/**
 * Removes private members and unique symbols, which make otherwise equal declarations incompatible.
 */
function comparable(declarations: string): string {
  return declarations
    .replace(/^\s*#private;$/gm, "")
    .replace(/^\s*private .*;$/gm, "")
    .replace(/declare const (\w+): unique symbol;/g, 'declare const $1: "$1";');
}
