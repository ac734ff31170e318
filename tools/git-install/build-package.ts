/**
 * One git URL is one package, so this builds all published packages into
 * dist/node_modules/@engenho, where they find each other by name.
 */

import { execFileSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, posix, resolve } from "node:path";
import { bundlePackage } from "../bundle/bundle-package.ts";
import { copyManual } from "../bundle/copy-manual.ts";

const published = readdirSync("packages").filter((name) => {
  const manifest = `packages/${name}/package.json`;
  return existsSync(manifest) && readJson(manifest).private !== true;
});
rmSync("dist", { recursive: true, force: true });
await compile(published);
copyManual(".");
for (const name of published) addPackage(name);

async function compile(names: readonly string[]): Promise<void> {
  rmSync("node_modules/@engenho", { recursive: true, force: true });
  mkdirSync("node_modules/@engenho");
  for (const name of names) {
    symlinkSync(resolve("packages", name), `node_modules/@engenho/${name}`, "junction");
  }
  const tsc = join(
    "node_modules/typescript",
    readJson("node_modules/typescript/package.json").bin.tsc,
  );
  const projects = names.map((name) => `packages/${name}`);
  execFileSync(process.execPath, [tsc, "--build", "--noCheck", ...projects], { stdio: "inherit" });
  for (const project of projects) await bundlePackage(project);
}

/**
 * Copies what the package's tarball would hold, and re-exports each entry point as
 * `engenho-backends/<name>/<subpath>`.
 */
function addPackage(name: string): void {
  const { publishConfig, files, ...manifest } = readJson(`packages/${name}/package.json`);
  const target = `dist/node_modules/@engenho/${name}`;
  for (const file of files) {
    const source = `packages/${name}/${file}`;
    if (existsSync(source)) cpSync(source, `${target}/${file}`, { recursive: true });
  }
  const { exports } = publishConfig;
  writeFileSync(`${target}/package.json`, JSON.stringify({ ...manifest, exports }, null, 2));
  for (const subpath of Object.keys(exports).filter((key) => !key.endsWith(".json"))) {
    const path = posix.join(name, subpath);
    mkdirSync(dirname(`dist/${path}`), { recursive: true });
    for (const extension of ["js", "d.ts"]) {
      writeFileSync(`dist/${path}.${extension}`, `export * from "@engenho/${path}";\n`);
    }
  }
}

function readJson(path: string) {
  return JSON.parse(readFileSync(path, "utf8"));
}
