/** Copies of the templates and examples, each with one line changed. */

import { cpSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { pluginSubject, type Subject } from "../../src/index.ts";
import { programSubject } from "../../src/subject/program/program-subject.ts";

const root = resolve(import.meta.dirname, "../../../..");

/** The directory and the driver's file for each of the four interfaces. */
const sources = {
  driver: ["examples/custom-backend", "sqlite-backend.ts"],
  log: ["packages/conformance/templates/log/src", "driver.ts"],
  objects: ["tests/object-files", "driver.ts"],
  program: ["examples/driver-programs", "shared.py"],
} as const;

export type Source = keyof typeof sources;

/** Copies a source into an empty directory, and replaces the first occurrence of a text. */
export async function plant(
  directory: string,
  source: Source,
  right = "",
  wrong = "",
): Promise<Subject> {
  const [from, file] = sources[source];
  cpSync(join(root, from), directory, {
    recursive: true,
    filter: (path) => !/(?:node_modules|\.json)$/.test(path),
  });
  writeFileSync(join(directory, "package.json"), '{"type":"module"}');
  symlinkSync(
    join(root, sources.driver[0], "node_modules"),
    join(directory, "node_modules"),
    "junction",
  );
  const path = join(directory, file);
  const text = readFileSync(path, "utf8");
  if (!text.includes(right)) throw new Error(`${from}/${file} no longer contains ${right}`);
  writeFileSync(
    path,
    text.replace(right, () => wrong),
  );

  const load = (name: string) => import(pathToFileURL(join(directory, name)).href);
  if (source === "program") return await programSubject({ exec: `python3 "${path}"` });
  if (source === "driver") return (await load("conformance.ts")).default;
  return await pluginSubject(
    (await load("plugin.ts")).plugin,
    `planted:${join(directory, "store")}`,
  );
}
