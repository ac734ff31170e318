/** The example on a real etcd, and the package that `conformance init` makes of it. */

import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Report } from "@engenho/conformance";
import {
  conformanceBin,
  etcd,
  findServer,
  serverForTests,
  startEtcd,
  suiteShare,
} from "@engenho/testbed";
import { expect, onTestFinished, test } from "vitest";

const server = await serverForTests(etcd);
const example = join(import.meta.dirname, "..");
const onBrokenConnections = ["CONC-014", "DUR-024", "EXT-015", "EXT-018", "EXT-019", "EXT-022"];

async function expectToRun(args: readonly string[], variables: object = {}): Promise<void> {
  const env = { ...process.env, ...variables };
  const { status, output } = await new Promise<{ status: unknown; output: string }>((resolve) => {
    execFile(process.execPath, [conformanceBin, ...args], { env }, (error, out, err) =>
      resolve({ status: error === null ? 0 : error.code, output: out + err }),
    );
  });
  expect(status, output).toBe(0);
}

// The command has its own timeout for a store that makes no progress.
test.skipIf(server === undefined)(
  "`init --from object-store` writes the example, which is conformant",
  { timeout: 0 },
  async () => {
    const directory = mkdtempSync(join(tmpdir(), "etcd-log-example-"));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    await expectToRun(["init", directory, "--name=etcd-log", "--from=object-store"]);
    const pluginIn = (root: string): string => readFileSync(join(root, "src/plugin.ts"), "utf8");
    expect(pluginIn(directory)).toBe(pluginIn(example));
    symlinkSync(join(example, "node_modules"), join(directory, "node_modules"));

    await using cluster = await startEtcd({ server: await findServer(etcd) });
    const size = process.env["SOAK"] === "true" ? "--no-full" : "--quick";
    const subject = join(directory, "conformance.ts");
    const seed = `--seed=${process.env["SEED"]}`;
    const share = suiteShare(...onBrokenConnections);
    await expectToRun([subject, size, seed, ...share, "--timeout=120", "--report", directory], {
      TEST_ADDRESS: `${cluster.endpoints[0]?.replace("http", "etcd-log")}/shop`,
      XDG_CACHE_HOME: directory,
    });
    const report = JSON.parse(readFileSync(join(directory, "conformance.json"), "utf8")) as Report;
    const passed = report.subjects[0]?.requirements.filter(({ status }) => status === "passed");
    expect(passed?.map(({ id }) => id)).toEqual(expect.arrayContaining(onBrokenConnections));
  },
);

test.skipIf(server === undefined)(
  "`--previous` accepts an unchanged layout",
  { timeout: 0 },
  async () => {
    await using directory = await mkdtempDisposable(join(tmpdir(), "etcd-log-example-"));
    await using cluster = await startEtcd({ server: await findServer(etcd) });
    const address = `${cluster.endpoints[0]?.replace("http", "etcd-log")}/shop`;
    const plugin = join(example, "src/plugin.ts");
    const plugins = [`--backend=etcd-log=${plugin}`, `--previous=${plugin}`];
    const options = ["--quick", "--filter=/^DUR-03[1-5]/", "--timeout=120", "--workers=1"];
    await expectToRun([address, ...plugins, ...options, "--report", directory.path], {
      XDG_CACHE_HOME: directory.path,
    });
    const json = readFileSync(join(directory.path, "conformance.json"), "utf8");
    const results = (JSON.parse(json) as Report).subjects[0]?.requirements;
    expect(results?.map(({ status }) => status)).toEqual(Array(5).fill("passed"));
  },
);
