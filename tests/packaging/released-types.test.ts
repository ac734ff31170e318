/** The current exports are compatible with the types of the last release. */

import {
  cpSync,
  globSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, inject, test } from "vitest";
import { unpackTypes } from "../../tools/release/packed-types.ts";
import { runCommand } from "../run-command.ts";
import { programs } from "./released-project.ts";

let directory: string;

beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "engenho-released-types-"));
  for (const packed of inject("packedPackages")) {
    const target = join(directory, "now/node_modules", packed.name);
    const filter = (path: string): boolean => !/\.(js|map)$|\/src$/.test(path);
    cpSync(packed.contents, target, { recursive: true, filter });
  }
  makeComparable("now");
});

afterAll(() => rmSync(directory, { recursive: true }));

/*
 * Each promised export must be assignable to its released type. An option or Driver method that
 * became required fails this, and so does a result type that became wider.
 */
test("the exports have the types of the last release", async () => {
  unpackTypes(programs, join(directory, "then/node_modules"));
  makeComparable("then");
  const entryPoints = readdirSync(join(programs, "exports"));
  expect(entryPoints).toContain("sdk-tracing.ts");
  const lines = entryPoints.map((file, i) => `export * as m${i} from "./${file}";\n`);
  for (const release of ["now", "then"]) {
    cpSync(join(programs, "exports"), join(directory, release), { recursive: true });
    writeFileSync(join(directory, release, "index.ts"), lines.join(""));
  }
  const comparisons = entryPoints.map(
    (_, i) => `export const m${i}: typeof then.m${i} = now.m${i};\n`,
  );
  const imports = `import * as now from "./now/index.ts";\nimport type * as then from "./then/index.ts";\n`;
  writeFileSync(join(directory, "compare.ts"), imports + comparisons.join(""));

  const language = ["--noEmit", "--strict", "--target", "es2026", "--lib", "esnext"];
  const modules = ["--module", "nodenext", "--allowImportingTsExtensions", "--skipLibCheck"];
  const types = join(import.meta.dirname, "../../node_modules/@types");
  const args = [...language, ...modules, "--types", "node", "--typeRoots", types, "compare.ts"];
  const { code, output } = await runCommand("tsc", args, directory);
  expect(code, output).toBe(0);
});

function makeComparable(folder: string): void {
  for (const path of globSync(`${folder}/node_modules/**/*.d.ts`, { cwd: directory })) {
    const file = join(directory, path);
    writeFileSync(file, comparable(readFileSync(file, "utf8")));
  }
}

/**
 * Removes private members and unique symbols, which make otherwise equal declarations incompatible.
 * A requirement's `check` becomes a method, so that its context may gain members: only the runner
 * builds one.
 */
function comparable(declarations: string): string {
  return declarations
    .replace(/^\s*#private;$/gm, "")
    .replace(/^\s*private .*;$/gm, "")
    .replace(/readonly check: (\(context: \w+\)) =>/, "check$1:")
    .replace(/declare const (\w+): unique symbol;/g, 'declare const $1: "$1";');
}
