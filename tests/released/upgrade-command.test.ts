/** The manual's command for a package of `conformance init` matches versions by a pattern. */

import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { assert, expect, onTestFinished, test } from "vitest";
import { standardRecordings } from "../../tools/release/recordings.ts";

const repository = join(import.meta.dirname, "../..");

const versionIn = (file: string) => JSON.parse(readFileSync(file, "utf8")).version;
const current = versionIn(join(repository, "packages/sdk/package.json"));
const recorded = standardRecordings(repository).map(({ directory }) =>
  versionIn(join(directory, "release.json")),
);
const earlier = [...new Set(recorded)].filter((version) => version && version !== current);

const tarballs = (version: string) =>
  ["conformance", "sdk"].map((name) => `engenho-${name}-${version}.tgz`);

// With the current version, the command is run a second time.
test.for([...earlier, current])(
  "the manual's command replaces the vendored tarballs of %s",
  (version) => {
    const page = readFileSync(join(repository, "docs/upgrading.md"), "utf8");
    const [, command] = /^```sh no-run\n(cp .*?)^npm install/ms.exec(page) ?? [];
    assert(command);
    const root = mkdtempSync(join(tmpdir(), "engenho-upgrade-"));
    onTestFinished(() => rmSync(root, { recursive: true }));
    const project = join(root, "mine");
    const [packs, vendor] = [join(root, "engenho-backends/packs"), join(project, "vendor")];
    for (const folder of [packs, vendor]) mkdirSync(folder, { recursive: true });
    for (const name of tarballs(current)) writeFileSync(join(packs, name), "");
    for (const name of tarballs(version)) writeFileSync(join(vendor, name), "");
    const unrelated = `engenho-cli-${version}.tgz`;
    writeFileSync(join(vendor, unrelated), "");
    const files = ["package.json", "pnpm-workspace.yaml"].map((name) => join(project, name));
    for (const file of files) writeFileSync(file, tarballs(version).join("\n"));

    execFileSync("bash", ["-c", command], { cwd: project });

    expect(readdirSync(vendor).toSorted()).toEqual([unrelated, ...tarballs(current)]);
    for (const file of files) expect(readFileSync(file, "utf8")).toBe(tarballs(current).join("\n"));
  },
);
