/** Runs one code block of a page as its reader would. */

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type CommandResult, runCommand } from "../run-command.ts";
import type { CodeBlock } from "../../tools/workspace/code-blocks.ts";
import { commandPart, vitestPart, withPart } from "./suite-part.ts";

const modules = join(import.meta.dirname, "../../node_modules");

/** Where and how the blocks of a page run. */
export interface Reader {
  /** A directory that the blocks of the page share. */
  readonly directory: string;
  readonly environment: NodeJS.ProcessEnv;
  /** Replaces example addresses and paths with ones that exist in the test. */
  readonly rewrite: (code: string) => string;
}

/**
 * The file name in the block's first line (`// my-backend.ts`), or else one made from its line
 * number.
 */
function fileName({ code, line }: CodeBlock): string {
  return /^\/\/ ([\w./-]+\.ts)\n/.exec(code)?.[1] ?? `readme-${line}.ts`;
}

/**
 * Runs `sh` in bash. Type-checks `ts` strictly, and then runs it: with the conformance command if
 * it exports a subject, with vitest if it declares tests, and otherwise with Node.
 */
export async function runBlock(block: CodeBlock, reader: Reader): Promise<CommandResult> {
  const code = reader.rewrite(block.code);
  const { directory, environment } = reader;
  if (block.mode === "excerpt") return await checkExcerpt(code);
  if (block.language === "sh" && block.mode === "no-run")
    return runCommand("bash", ["-n", "-c", code], directory);
  if (block.language === "sh") {
    const result = await runCommand("bash", ["-euc", withPart(code)], directory, environment);
    // The reader types all blocks of a page into one shell.
    const backends = /^export ENGENHO_BACKENDS=(\S+)$/m.exec(code)?.[1];
    if (backends !== undefined) environment["ENGENHO_BACKENDS"] = backends;
    return result;
  }

  const name = fileName(block);
  await writeFile(join(directory, name), code);
  const checked = await checkTypes(name, directory);
  if (checked.code !== 0 || block.mode === "no-run") return checked;
  if (/from "(vitest|@engenho\/conformance\/vitest)"/.test(code)) {
    const part = code.includes("@engenho/conformance/vitest") ? vitestPart : [];
    const args = ["run", name, "--root", directory, ...part];
    return runCommand(join(modules, ".bin/vitest"), args, directory);
  }
  const command = /^export default /m.test(code)
    ? ["node_modules/.bin/conformance", `./${name}`, ...commandPart]
    : [name];
  return runCommand(process.execPath, command, directory, environment);
}

/**
 * The file that an excerpt quotes is type-checked and tested itself. The formatter wraps both
 * differently.
 */
async function checkExcerpt(code: string): Promise<CommandResult> {
  const [, path = "", excerpt = ""] = /^\/\/ (\S+)\n(.*)$/s.exec(code) ?? [];
  const source = await readFile(join(modules, "..", path), "utf8");
  const withoutLayout = (text: string): string => text.replaceAll(/[\s,;]/g, "");
  const isQuoted = withoutLayout(source).includes(withoutLayout(excerpt));
  return isQuoted
    ? { code: 0, output: "" }
    : { code: 1, output: `${path} no longer has this code` };
}

function checkTypes(name: string, directory: string): Promise<CommandResult> {
  const language = [
    "--ignoreConfig",
    "--noEmit",
    "--strict",
    "--target",
    "es2026",
    "--lib",
    "esnext",
  ];
  const imports = ["--module", "nodenext", "--allowImportingTsExtensions", "--skipLibCheck"];
  const types = ["--types", "node", "--typeRoots", join(modules, "@types")];
  return runCommand("tsc", [...language, ...imports, ...types, name], directory);
}

export function shownStatus({ result }: CodeBlock): number {
  return result?.mode === "failure" ? 1 : 0;
}

/**
 * The output that a block promises: the lines of its result, in which `…` stands for any text, or
 * the comment after each top-level `console.log`.
 */
export function shownOutput({ code, mode, result }: CodeBlock): readonly string[] {
  if (mode !== "") return [];
  if (result !== undefined) return result.code.split(/[\n…]/).map((text) => text.trim());
  return [...code.matchAll(/^console\.log\(.*\/\/ (.*)$/gm)].map(([, output]) => output ?? "");
}
