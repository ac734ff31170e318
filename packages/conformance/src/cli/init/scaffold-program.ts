/** `conformance init --language`: copies a driver program to start from. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { installedCommand, UsageError, shellQuote } from "@engenho/sdk/internal";
import { makeDirectory } from "../../stores/make-directory.ts";
import { CannotRunError } from "../../subject/cannot-run-error.ts";
import { errorLine } from "../../subject/error-line.ts";
import { refuseNonEmpty } from "./scaffold.ts";

interface Language {
  /** The modes of the files in `templates/<language>`, by name. */
  readonly files: Readonly<Record<string, number>>;
  /** The command that builds the program, if one is needed. */
  readonly build?: string;
  /** The name of the executable. */
  readonly program: string;
}

const languages: ReadonlyMap<string, Language> = new Map<string, Language>([
  ["python", { files: { "driver.py": 0o755 }, program: "driver.py" }],
  [
    "go",
    {
      files: { "go.mod": 0o644, "main.go": 0o644 },
      build: "go build -o driver .",
      program: "driver",
    },
  ],
]);

/** Writes the files, and returns the lines that tell the user what to do next. */
export async function scaffoldProgram(directory: string, name: string): Promise<readonly string[]> {
  const language = languages.get(name);
  if (language === undefined) throw new UsageError("--language must be typescript, python or go");
  refuseNonEmpty(directory);
  try {
    await makeDirectory(directory);
    for (const [file, mode] of Object.entries(language.files)) {
      const template = new URL(`../../../templates/${name}/${file}`, import.meta.url);
      writeFileSync(join(directory, file), readFileSync(template), { flag: "wx", mode });
    }
  } catch (cause) {
    throw new CannotRunError(`${directory} cannot be written: ${errorLine(cause)}`, { cause });
  }
  if (process.platform === "win32") {
    return [
      `Created a driver program in ${directory}.`,
      "The suite cannot test driver programs on Windows: continue in WSL or a container.",
    ];
  }
  const path = join(directory, language.program);
  const program = shellQuote(path.includes("/") ? path : `./${path}`);
  // Without a wrapper, the suite itself gets a job's signals. Plug'n'Play has no such file.
  const inCi =
    "pnp" in process.versions ? installedCommand("conformance") : "node_modules/.bin/conformance";
  return [
    `Created a driver program in ${directory}.`,
    "",
    "Next:",
    ...(language.build === undefined
      ? []
      : [`  (cd ${shellQuote(directory)} && ${language.build})`]),
    `  ${installedCommand("conformance")} --exec ${shellQuote(program)}`,
    `  ${installedCommand("engenho")} serve mine:./data --backend mine=${program}`,
    "",
    "In CI, install Node and the suite, run this, and keep the folder reports:",
    `  exec ${inCi} --exec ${shellQuote(program)} --no-full --report reports`,
  ];
}
