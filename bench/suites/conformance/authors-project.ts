/** A project with the code of one page of the manual, so that the figures follow that page. */

import {
  mkdirSync,
  mkdtempDisposableSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { Size } from "../../src/bench-case.ts";

export const repository: string = join(import.meta.dirname, "../../..");

/** `npm run bench` builds it first. */
export const command: string = join(repository, "packages/conformance/dist/cli/bin.js");

/** Writes each block of the page whose first line names its file. */
export function authorsProject(page: string): ReturnType<typeof mkdtempDisposableSync> {
  const project = mkdtempDisposableSync(join(tmpdir(), "engenho-bench-"));
  const text = readFileSync(join(repository, page), "utf8");
  for (const [, code = "", name = ""] of text.matchAll(/^```ts\n(\/\/ (\S+\.ts)\n.*?)^```$/gms)) {
    const file = join(project.path, name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, code);
  }
  writeFileSync(join(project.path, "package.json"), '{ "type": "module" }');
  const scope = join(project.path, "node_modules/@engenho");
  mkdirSync(scope, { recursive: true });
  for (const name of ["sdk", "conformance"])
    symlinkSync(join(repository, "packages", name), join(scope, name));
  return project;
}

/** The options of a quick run, or of a few requirements at the tiny size. */
export function quickRun(size: Size): readonly string[] {
  return ["--quick", ...(size === "tiny" ? ["--filter", "CORE-001,CORE-002"] : [])];
}
