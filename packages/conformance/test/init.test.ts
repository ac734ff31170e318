/** `conformance init`: what it writes and refuses. tests/packaging installs and runs the result. */

import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import type { Driver } from "@engenho/sdk";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { kitSource } from "../src/cli/init/kit-source.ts";
import { pnpmAdvice } from "../src/cli/init/pnpm-settings.ts";
import { toolVersions } from "../src/cli/init/project-settings.ts";
import { checkPackageName, pascalCase, schemeFor } from "../src/cli/init/package-name.ts";
import { runSuite } from "../src/run/run-suite.ts";
import { kitVersion } from "../src/run/kit-version.ts";
import { isConformant } from "../src/verdict/report.ts";
import { requirements } from "../src/requirements/index.ts";
import scaffolded from "../templates/backend/conformance.ts";
import { createMyBackendDriver } from "../templates/backend/src/driver.ts";
import { runCommand, runHere } from "./support/run-command.ts";

let place = "";
beforeEach(() => {
  place = mkdtempSync(join(tmpdir(), "init-test-"));
});
afterEach(() => rmSync(place, { recursive: true }));

const files = [
  ".github/workflows/conformance.yml",
  ".gitignore",
  "README.md",
  "conformance.test.ts",
  "conformance.ts",
  "package.json",
  "pnpm-workspace.yaml",
  "src/driver.ts",
  "src/index.ts",
  "src/open.ts",
  "src/plugin.ts",
  "tsconfig.build.json",
  "tsconfig.json",
];

function filesIn(directory: string): readonly string[] {
  const entries = readdirSync(directory, { recursive: true, withFileTypes: true });
  const paths = entries
    .filter((each) => each.isFile())
    .map((each) => join(each.parentPath, each.name));
  return paths.map((path) => relative(directory, path)).toSorted();
}

describe("conformance init", () => {
  test("writes a package under its name, and says what comes next", async () => {
    const directory = join(place, "redis-streams");
    const { status, stdout, stderr } = await runCommand(["init", directory]);
    expect(stderr).toBe("");
    expect(status).toBe(0);
    // The tarballs are there only if this checkout has been packed.
    expect(filesIn(directory).filter((path) => !path.startsWith("vendor/"))).toEqual(files);
    expect(stdout).toContain(`cd ${directory}`);
    for (const path of files) {
      const text = readFileSync(join(directory, path), "utf8");
      expect(text, path).not.toMatch(/my-?backend(?!\.ts)/i);
    }
    const index = readFileSync(join(directory, "src/open.ts"), "utf8");
    expect(index).toContain(
      "export async function openRedisStreams(options: RedisStreamsOptions = {})",
    );
    expect(index).toContain('name: "redis-streams"');
    const manifest: unknown = JSON.parse(readFileSync(join(directory, "package.json"), "utf8"));
    expect(manifest).toMatchObject({ name: "engenho-backend-redis-streams" });
  });

  test("in a pnpm workspace, prints the settings instead of starting another one", async () => {
    writeFileSync(join(place, "pnpm-workspace.yaml"), "packages:\n  - packages/*\n");
    const directory = join(place, "packages/mine");
    await runHere(["init", directory]);
    expect(filesIn(directory)).not.toContain("pnpm-workspace.yaml");
    const advice = pnpmAdvice(directory, kitSource(directory)).join("\n");
    expect(advice).toContain('  - "packages/mine"');
    expect(advice).toContain('"@engenho/sdk": "file:packages/mine/vendor/engenho-sdk-');
  });

  test("without --from, lists the starts", async () => {
    const { stdout } = await runHere(["init", place, "--name", "new"]);
    const listed = [...stdout.matchAll(/^ +--from (\S+) +\w+/gm)].map(([, name]) => name);
    expect(listed).toEqual(["sql", "postgres", "object-store", "log", "map"]);
  });

  test("--from sql writes the MySQL example", async () => {
    expect((await runHere(["init", place, "--name=mysql", "--from=sql"])).status).toBe(0);
    const [written, example] = [place, join(import.meta.dirname, "../../../examples/mysql")].map(
      (directory) => ({
        source: readFileSync(join(directory, "src/plugin.ts"), "utf8"),
        needs: JSON.parse(readFileSync(join(directory, "package.json"), "utf8")).dependencies,
      }),
    );
    expect(written).toEqual(example);
    expect(written?.source.trimEnd().split("\n").length).toBeLessThanOrEqual(32);
    expect(filesIn(join(place, "src"))).toEqual(["index.ts", "plugin.ts"]);
  });

  test("--from postgres writes the plugin that the example's tests run", async () => {
    expect((await runHere(["init", place, "--name=pg", "--from=postgres"])).status).toBe(0);
    const tested = join(import.meta.dirname, "../../../examples/mysql/test/postgres-plugin.ts");
    expect(readFileSync(join(place, "src/plugin.ts"), "utf8")).toBe(readFileSync(tested, "utf8"));
    expect(JSON.parse(readFileSync(join(place, "package.json"), "utf8"))).toMatchObject({
      dependencies: { pg: expect.any(String) },
    });
  });

  test.for([
    ["python", "driver.py"],
    ["go", "driver"],
  ] as const)("--language %s prints the command for CI", async ([language, program]) => {
    const { stdout } = await runHere(["init", place, "--language", language]);
    expect(stdout).toContain(`--exec ${join(place, program)} --no-full --report reports`);
  });

  test("--name gives a package in a directory of another name a scope", async () => {
    const directory = join(place, "packages/anything");
    const { status } = await runHere(["init", directory, "--name", "@acme/redis"]);
    expect(status).toBe(0);
    const text = readFileSync(join(directory, "package.json"), "utf8");
    expect(JSON.parse(text)).toMatchObject({ name: "@acme/redis", engines: { node: ">=26" } });
    expect(readFileSync(join(directory, "conformance.ts"), "utf8")).toContain('name: "redis",');
  });

  test.each([
    ["a file", (directory: string) => writeFileSync(join(directory, "notes.txt"), "mine")],
    ["a hidden file", (directory: string) => writeFileSync(join(directory, ".env"), "mine")],
    ["a package.json", (directory: string) => writeFileSync(join(directory, "package.json"), "{}")],
  ])("refuses a directory with %s in it, and writes nothing", async (_, put) => {
    put(place);
    const before = filesIn(place);
    const { status, stdout, stderr } = await runHere(["init", place, "--name", "new"]);
    expect(stdout).toBe("");
    expect(stderr).toMatch(
      /^conformance: cannot run: .* is not empty \(it has .*\): nothing was written\n$/,
    );
    expect(status).toBe(2);
    expect(filesIn(place)).toEqual(before);
  });

  test("takes a directory that is empty, or has only a new repository in it", async () => {
    mkdirSync(join(place, ".git"));
    expect((await runHere(["init", place, "--name", "new"])).status).toBe(0);
  });

  test.each([
    [["init"], "no directory given"],
    [["init", "a", "--from", "mysql"], "--from must be sql, postgres, object-store, log or map"],
    [["init", "a", "b"], "one directory at a time: what is b?"],
    [["init", "/dev/null/x"], "/dev/null/x cannot be used: "],
    [["init", "package.json", "--name", "x"], "package.json cannot be used: "],
    [["init", "/proc/nowhere"], "/proc/nowhere cannot be written: "],
    [["init", "My-Backend"], '"My-Backend" cannot be the name of a package: use lowercase'],
  ])("%j is status 2, in one line", async (args, message) => {
    const { status, stdout, stderr } = await runHere(args);
    expect(stdout).toBe("");
    expect(stderr).toContain(message);
    expect(stderr).toMatch(/^conformance: [^\n]*\n$/);
    expect(status).toBe(2);
  });
});

test("an installed kit is packed for the new package, with ranges that npm understands", () => {
  const bundle = join(place, "node_modules/engenho-backends");
  const packages = join(bundle, "dist/node_modules/@engenho");
  const longPath = `${"directory/".repeat(10)}file.js`;
  const installed = {
    "../../../package.json": { dependencies: { tsx: "^4.1.0" } },
    "sdk/package.json": {},
    "conformance/package.json": {
      dependencies: { "@engenho/sdk": "workspace:*", tsx: "catalog:" },
    },
    "conformance/node_modules/other/package.json": {},
    [`conformance/${longPath}`]: "content",
  };
  for (const [path, content] of Object.entries(installed)) {
    mkdirSync(dirname(join(packages, path)), { recursive: true });
    writeFileSync(join(packages, path), JSON.stringify(content));
  }
  const { dependencies, files: tarballs } = kitSource(place, join(packages, "conformance"));
  expect(Object.values(dependencies)).toEqual([...tarballs.keys()].map((path) => `file:${path}`));
  execFileSync("tar", ["-xzf", "-"], { cwd: place, input: [...tarballs.values()][1] });
  expect(filesIn(join(place, "package"))).toEqual([longPath, "package.json"]);
  const manifest = JSON.parse(readFileSync(join(place, "package/package.json"), "utf8"));
  expect(manifest.dependencies).toEqual({ "@engenho/sdk": kitVersion(), tsx: "^4.1.0" });
});

describe("names", () => {
  test.each([
    ["redis", "redis"],
    ["engenho-backend-redis", "redis"],
    ["@acme/redis_streams", "redis-streams"],
    ["3d", "my-3d"],
    ["etcd", "my-etcd"],
  ])("%s gets the scheme %s", (name, scheme) => {
    expect(schemeFor(name)).toBe(scheme);
  });

  test.each(["a", "my-backend", "3d-store", "a.b_c", "@acme/redis", "x".repeat(214)])(
    "%s",
    (name) => {
      expect(checkPackageName(name)).toBe(name);
    },
  );

  test.each([
    "",
    "My",
    "a b",
    "a/b",
    "@acme",
    "@acme/a/b",
    "@/a",
    ".hidden",
    "_a",
    "fs",
    "node_modules",
    "é",
    "a\n",
    "x".repeat(215),
    "${1}",
  ])("not %j", (name) => {
    expect(() => checkPackageName(name)).toThrow(/cannot be the name of a package: /);
  });

  test.each([
    ["my-backend", "MyBackend"],
    ["@acme/redis_streams.v2", "RedisStreamsV2"],
    ["3d-store", "3dStore"],
  ])("%s becomes %s", (name, identifier) => {
    expect(pascalCase(name)).toBe(identifier);
  });
});

test("the scaffolded backend is conformant, with nothing skipped", async () => {
  const thoroughSeconds = process.env["SOAK"] === "true" ? undefined : 1;
  const report = await runSuite([scaffolded], requirements, {
    seed: 1,
    full: false,
    thoroughSeconds,
  });
  expect(isConformant(report)).toBe(true);
  const skipped = report.subjects[0]?.requirements.filter(({ status }) => status !== "passed");
  expect(skipped).toEqual([]);
});

/** Driver members that the template mentions but does not implement. */
const namedOnly = [
  "changes",
  "sync",
  "syncResource",
  "mintRevision",
  "confirm",
  "check",
  "restoreOrder",
  "earlyRestoreOrder",
  "isExpiring",
  "hasDrifted",
  "previewRemove",
  "live",
  "logs",
  "mustKeep",
  "checkReadable",
  "snapshotFacts",
  "apiResources",
  "failureSignal",
  "maxEnvelopeBytes",
] as const;

test("the scaffolded driver implements or mentions every member of Driver", () => {
  // The compiler refuses this list once a Driver has a member that is not in it.
  const members: Record<Exclude<keyof Driver, (typeof namedOnly)[number]>, true> = {
    load: true,
    put: true,
    remove: true,
    close: true,
    replaceAll: true,
    read: true,
    maxConcurrentWrites: true,
    diagnostics: true,
  };
  const driver = createMyBackendDriver(new Map());
  expect(Object.keys(driver).toSorted()).toEqual(Object.keys(members).toSorted());
  const source = readFileSync(
    new URL("../templates/backend/src/driver.ts", import.meta.url),
    "utf8",
  );
  for (const member of Object.keys(members))
    expect(source).toMatch(new RegExp(`\\*/\\n    ${member}: `));
  for (const member of namedOnly) expect(source).toContain(`\`${member}\``);
});

test("the template's tools have the versions that this repository is tested with", () => {
  const workspace = readFileSync(new URL("../../../pnpm-workspace.yaml", import.meta.url), "utf8");
  for (const [tool, version] of Object.entries(toolVersions))
    expect(workspace).toMatch(
      new RegExp(`^  "?${tool}"?: ${version.replaceAll(".", "\\.")}$`, "m"),
    );
});
