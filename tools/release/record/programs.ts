/** Records the programs that a release's users start from: its templates, examples and pages. */

import { copyFileSync, globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { type CodeBlock, codeBlocks } from "../../workspace/code-blocks.ts";
import { runOrThrow } from "../../workspace/run-or-throw.ts";

/** Where the recording has each folder of the repository. */
const folders: Readonly<Record<string, string>> = {
  templates: "packages/conformance/templates",
  examples: "examples",
};

/** An example's tests use the testbed, which is not published. */
const notProgram = /\/test\/|(?:\.md|gitignore|workflow\.yml)$/;

const userPages = ["README.md", "docs/**/*.md", "{packages,examples}/*/README.md"];

/** Writes the folders `templates`, `examples` and `pages`. */
export async function recordPrograms(repository: string, target: string): Promise<void> {
  for (const [name, folder] of Object.entries(folders)) {
    const files = await runOrThrow("git", ["ls-files", folder], repository);
    for (const file of files.split("\n").filter((path) => path !== "" && !notProgram.test(path)))
      copyFileSync(join(repository, file), newFile(target, name, relative(folder, file)));
  }
  for (const page of globSync(userPages, { cwd: repository })) {
    const blocks = codeBlocks(readFileSync(join(repository, page), "utf8")).filter(isProgram);
    if (blocks.length > 0)
      writeFileSync(newFile(target, "pages", page), blocks.map(fenced).join("\n"));
  }
}

/** An excerpt quotes an example, and a shell block that does not run would only be parsed. */
function isProgram({ language, mode }: CodeBlock): boolean {
  return language === "ts" ? mode !== "excerpt" : language === "sh" && mode === "";
}

/** Keeps whether the block fails, but not what it prints, because any release may reword that. */
function fenced({ language, mode, code, result }: CodeBlock): string {
  const opening = `${language} ${mode}`.trim();
  const failure = result?.mode === "failure" ? "\n```text failure\n```\n" : "";
  return `\`\`\`${opening}\n${code}\`\`\`\n${failure}`;
}

/** Returns the path, after creating its directory. */
function newFile(...parts: readonly string[]): string {
  const path = join(...parts);
  mkdirSync(dirname(path), { recursive: true });
  return path;
}
