/** The suite on an etcd with little room. */

import { etcd, findServer, serverForTests, startEtcd, suiteByAddress } from "@engenho/testbed";
import { expect, test } from "vitest";
import { gateway } from "./support.ts";

const server = await serverForTests(etcd);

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
