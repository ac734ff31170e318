/** Writes a new package without overwriting anything. */

import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { CannotRunError } from "../../subject/cannot-run-error.ts";
import { errorLine } from "../../subject/error-line.ts";
import { makeDirectory } from "../../stores/make-directory.ts";
import type { KitSource } from "./kit-source.ts";
import { pascalCase } from "./package-name.ts";
import { pnpmFiles } from "./pnpm-settings.ts";
import { packageJson, tsconfig, tsconfigBuild } from "./project-settings.ts";
import type { Start } from "./starts.ts";

/** What varies between new packages. */
export interface Project {
  readonly name: string;
  readonly scheme: string;
  readonly start: Start;
  readonly kit: KitSource;
}

/**
 * Maps the files of every start to their destinations. npm would not publish a `.gitignore`.
 */
const templates: Readonly<Record<string, string>> = {
  "README.md": "README.md",
  "conformance.ts": "conformance.ts",
  "src/index.ts": "src/index.ts",
  "vitest.ts": "conformance.test.ts",
  "workflow.yml": ".github/workflows/conformance.yml",
  gitignore: ".gitignore",
};

/**
 * Creates the directory if needed and writes the package. Throws a CannotRunError if the directory
 * contains anything but `.git`, or cannot be written.
 */
export async function scaffold(directory: string, project: Project): Promise<void> {
  const { name, start, kit } = project;
  refuseNonEmpty(directory);
  const files: readonly (readonly [string, string | Uint8Array])[] = [
    ["package.json", json(packageJson(name, start, kit))],
    ["tsconfig.json", json(tsconfig)],
    ["tsconfig.build.json", json(tsconfigBuild)],
    ...Object.entries(templates).map(([from, to]) => [to, filledIn(from, project)] as const),
    ...Object.keys(start.sources).map((path) => [path, filledIn(path, project)] as const),
    ...pnpmFiles(directory, kit),
    ...kit.files,
  ];
  try {
    for (const [path, content] of files) {
      const file = join(directory, path);
      await makeDirectory(dirname(file));
      writeFileSync(file, content, { flag: "wx" });
    }
  } catch (error) {
    throw new CannotRunError(`${directory} cannot be written: ${errorLine(error)}`, {
      cause: error,
    });
  }
}

/** Throws a CannotRunError if the directory contains anything but `.git`. */
export function refuseNonEmpty(directory: string): void {
  let names: readonly string[];
  try {
    names = readdirSync(directory);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return;
    throw new CannotRunError(`${directory} cannot be used: ${errorLine(error)}`, { cause: error });
  }
  const found = names.find((each) => each !== ".git");
  if (found !== undefined)
    throw new CannotRunError(`${directory} is not empty (it has ${found}): nothing was written`);
}

/** Reads a template and substitutes the project's names. */
function filledIn(template: string, { name, scheme, start }: Project): string {
  // The relative path is the same from `src` and from `dist`.
  const common = new URL(`../../../templates/backend/${template}`, import.meta.url);
  const own = new URL(`../../../templates/${start.name}/${template}`, import.meta.url);
  return readFileSync(existsSync(own) ? own : common, "utf8")
    .replaceAll("MyBackend", pascalCase(scheme))
    .replaceAll(/(engenho-backend-)?my-backend/g, (_, prefix) => (prefix ? name : scheme));
}

function json(value: object): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}
