/** Runs `conformance s3://…` on a real server, as a user of the plugin would. */

import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Report } from "@engenho/conformance";
import { conformanceBin } from "@engenho/testbed";
import { expect, onTestFinished, test } from "vitest";
import { addressOf, backendFlags, environment, running } from "./server.ts";

const onBrokenConnections = ["CONC-014", "DUR-024", "EXT-015", "EXT-018", "EXT-019"];
/**
 * The four calls, opening, the hooks and other handles' writes. The rest tests the SDK's log, which
 * the etcd example covers, so only the soak runs it here.
 */
const part = ["CORE-(00[1-5]|102|123)", "DUR-01[0-4]", "EXT-0(01|17)", ...onBrokenConnections];
const size =
  process.env["SOAK"] === "true"
    ? []
    : ["--scenario-seconds=1", "--filter", `/^(${part.join("|")})$/`];

// The command has its own timeout for a store that makes no progress.
test.skipIf(running === undefined)(
  "the plugin is conformant, including broken connections",
  { timeout: 0 },
  async () => {
    const directory = await mkdtemp(join(tmpdir(), "s3-example-"));
    onTestFinished(() => rm(directory, { recursive: true }));
    const address = `${addressOf("shop")}&poll=250ms`;
    const args = [conformanceBin, address, ...backendFlags, ...size];
    args.push("--no-full", "--timeout=120", `--seed=${process.env["SEED"]}`);
    const env = { ...environment, XDG_CACHE_HOME: directory };
    const { status, output } = await new Promise<{ status: unknown; output: string }>((resolve) => {
      execFile(process.execPath, [...args, "--report", directory], { env }, (error, out, err) =>
        resolve({ status: error?.code ?? 0, output: out + err }),
      );
    });
    expect(status, output).toBe(0);

    const report = JSON.parse(
      await readFile(join(directory, "conformance.json"), "utf8"),
    ) as Report;
    const passed = report.subjects[0]?.requirements.filter((one) => one.status === "passed");
    expect(passed?.map(({ id }) => id)).toEqual(expect.arrayContaining(onBrokenConnections));
  },
);
