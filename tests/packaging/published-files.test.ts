/** Each tarball holds everything that its exports need, and nothing else. */

import { describe, expect, inject, test } from "vitest";
import { publishedFiles } from "./published-files.ts";

describe.each(inject("packedPackages"))("$name", ({ contents }) => {
  const { manifest, files, entryPoints, reachable, missingSources } = publishedFiles(contents);

  test("has the standard files", () => {
    expect(files).toEqual(expect.arrayContaining(["LICENSE", "package.json"]));
    expect(manifest.engines).toEqual({ node: ">=26" });
    expect(manifest.license).toBe("Apache-2.0");
  });

  test("has nothing that works in the workspace only", () => {
    expect(JSON.stringify(manifest)).not.toMatch(/@engenho\/source|workspace:|catalog:/);
  });

  test("has every file that it exports", () => {
    expect(entryPoints).not.toEqual([]);
    expect(entryPoints.filter((path) => !files.includes(path))).toEqual([]);
  });

  test("has no built module that no export leads to", () => {
    const modules = files.filter((path) => /^dist\/.*\.js$/.test(path));
    expect(modules).not.toEqual([]);
    expect(modules.filter((path) => !reachable.has(path))).toEqual([]);
  });

  test("is bundled, because each file slows the start of a command", () => {
    const built = files.filter((path) => /^dist\/.*\.js$/.test(path));
    const sources = files.filter((path) => path.startsWith("src/"));
    expect(built.length).toBeLessThan(sources.length / 3);
  });

  test("has every source that its source maps name", () => {
    expect(missingSources).toEqual([]);
  });

  test("has no tests and no build leftovers", () => {
    const unwanted = /(^|\/)tests?\/|\.test\.|\.tsbuildinfo$|^tsconfig/;
    expect(files.filter((path) => unwanted.test(path))).toEqual([]);
  });
});
