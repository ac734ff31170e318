/** The suite on an etcd with little room. */

import { execFile } from "node:child_process";
import { promisify } from "node:util";
import {
  conformanceBin,
  etcd,
  findServer,
  oldestEtcd,
  openWorkspace,
  serverForTests,
  startEtcd,
  suiteByAddress,
} from "@engenho/testbed";
import { expect, test } from "vitest";
import { plugin } from "../src/index.ts";
import { gateway, startCluster } from "./support.ts";

const server = await serverForTests(etcd);
const oldest = await serverForTests(oldestEtcd);

test.skipIf(server === undefined)("a run does what fits, and stops before the alarm", async () => {
  const flags = ["--quota-backend-bytes", "4000000"];
  await using cluster = await startEtcd({ server: await findServer(etcd), flags });
  const [endpoint = ""] = cluster.endpoints;
  const address = `etcd://${new URL(endpoint).host}/shop`;
  const run = await suiteByAddress(address, ["--filter", "CORE-117,CORE-119"]);
  expect(run, run.output).toMatchObject({ status: 2, notPassed: ["CORE-117 skipped"] });
  expect(run.output).toMatch(/history stays.*its quota of 4\.0 MB/s);
  await gateway(endpoint, "kv/put", { key: btoa("another client"), value: btoa("writes") });
});

test.skipIf(server === undefined)("bench names its traces, and no size of the suite", async () => {
  const [endpoint = ""] = (await startCluster(server)).endpoints;
  await using workspace = await openWorkspace();
  const address = `etcd://${new URL(endpoint).host}/shop`;
  const args = [conformanceBin, "bench", address, "--resources=10", "--no-baseline"];
  const env = { ...process.env, XDG_CACHE_HOME: workspace.directory };
  const { stdout } = await promisify(execFile)(process.execPath, args, { env });
  expect(stdout).toContain("history stays");
  expect(stdout).not.toMatch(/--quick|--smoke/);
});

test.skipIf(oldest === undefined)(
  "an etcd that reports no quota is taken to have 2 GiB",
  async () => {
    const [endpoint = ""] = (await startCluster(oldest)).endpoints;
    const address = `etcd://${new URL(endpoint).host}/shop`;
    const obstacleTo = async (bytes: number): Promise<string | undefined> =>
      await plugin.testing?.obstacle?.(address, {
        stage: "check",
        maxHandles: 16,
        bytes,
        errors: [],
      });
    expect(await obstacleTo(2 ** 31 - 2 ** 20)).toBeUndefined();
    expect(await obstacleTo(2 ** 31)).toContain("reports no quota");
  },
);
