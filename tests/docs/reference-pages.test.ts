/**
 * The API reference has every page, and its build fails on undocumented exports and broken links.
 */

import { globSync } from "node:fs";
import { appendFile, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inflateSync } from "node:zlib";
import { afterAll, beforeAll, expect, test } from "vitest";
import { copyRepository, installCopy } from "../../tools/workspace/copy-repository.ts";
import { type CommandResult, runCommand } from "../run-command.ts";

let copy: string;
let made: CommandResult;

// The build is slow, so one run serves both tests: it writes the pages even when it reports
// problems.
beforeAll(async () => {
  copy = await mkdtemp(join(tmpdir(), "engenho-docs-"));
  await copyRepository(join(import.meta.dirname, "../.."), copy);
  await installCopy(copy);
  await appendFile(
    join(copy, "packages/sdk/src/stub/index.ts"),
    `export const undescribed = 1;
    /** Described, with a link to {@link Nowhere}. */
    export interface Described { readonly undescribedMember: Unexported; }
    interface Unexported { readonly a: 1; }\n`,
  );
  await appendFile(join(copy, "packages/sdk/README.md"), "\n[gone](../no-such-file.md)\n");
  made = await runCommand(process.execPath, ["tools/docs/main.ts"], copy);
});

afterAll(() => rm(copy, { recursive: true, force: true }));

test("every import path and every text has a page", async () => {
  const pages = new Set(globSync("**/*.html", { cwd: join(copy, "reports/docs") }));
  for (const path of globSync("packages/*/package.json", { cwd: copy })) {
    const manifest = JSON.parse(await readFile(join(copy, path), "utf8"));
    if (manifest.private === true) continue; // Not for users.
    const { name, exports } = manifest;
    const subpaths = Object.keys(exports).filter(
      (subpath) => subpath !== "./package.json" && !subpath.startsWith("./internal"),
    );
    expect(subpaths).not.toEqual([]);
    for (const subpath of subpaths) {
      const page = join(name, subpath).replace(/[@/]/g, "_");
      expect(pages).toContain(`modules/${page}.html`);
    }
  }
  expect(pages).toContain("interfaces/_engenho_sdk.StoreBackend.html");
  const texts = globSync("documents/*.html", { cwd: join(copy, "reports/docs") });
  for (const path of globSync(["*.md", "docs/**/*.md", "examples/*/README.md"], { cwd: copy })) {
    if (path === "README.md") continue;
    const [, title = ""] = /^# (.+)/.exec(await readFile(join(copy, path), "utf8")) ?? [];
    expect(texts.map(letters)).toContain(`documents${letters(title)}html`);
  }
});

test("the search finds words in the manual's text", async () => {
  const script = await readFile(join(copy, "reports/docs/assets/search.js"), "utf8");
  const [, compressed = ""] = script.split('"');
  const { index } = JSON.parse(inflateSync(Buffer.from(compressed, "base64")).toString());
  expect(new Map(index.invertedIndex).has("kubeadm")).toBe(true);
});

test("internal names are left out", () => {
  expect(globSync("*internal*", { cwd: join(copy, "reports/docs/modules") })).toEqual([]);
});

test("a page that a doc comment names is a link", async () => {
  const path = join(copy, "reports/docs/interfaces/_engenho_sdk.Driver.html");
  expect(await readFile(path, "utf8")).toContain('href="../documents/Writing_a_backend.html"');
});

test("undocumented exports and broken links fail the build, and nothing else does", () => {
  expect(made.code).not.toBe(0);
  const problems = [
    /stub\.undescribed \(Variable\).* not have any documentation/,
    /stub\.Described\.undescribedMember \(Property\).* not have any documentation/,
    /Failed to resolve link to "Nowhere"/,
    /Unexported.* is referenced by .* but not included in the documentation/,
    /no-such-file\.md/,
  ];
  for (const problem of problems) expect(made.output).toMatch(problem);
  const complaints = made.output.split("\n").filter((line) => /\[(?:warning|error)\]/.test(line));
  expect(complaints.filter((line) => !problems.some((one) => one.test(line)))).toEqual([]);
});

/** Keeps only letters and digits, so that a heading can be compared with a file name. */
function letters(text: string): string {
  return text.replace(/[^\p{L}\p{N}]/gu, "");
}
