/**
 * Runs the conformance suite on a real etcd: by address, and on three members through the subject.
 */

import { requirements } from "@engenho/conformance";
import { conformance } from "@engenho/conformance/vitest";
import { etcd, findServer, serverForTests, startEtcd, suiteByAddress } from "@engenho/testbed";
import { expect, test, vi } from "vitest";

// No member is killed here, so skip fsync: the suite's hundreds of copies would wait for a busy
// disk.
vi.stubEnv("ETCD_UNSAFE_NO_FSYNC", "true");

const server = await serverForTests(etcd);

const isSoak = process.env["SOAK"] === "true";

test.skipIf(server === undefined)(
  "the command passes every requirement",
  { timeout: 3_600_000 },
  async () => {
    await using cluster = await startEtcd({ server: await findServer(etcd) });
    const run = await suiteByAddress(`etcd://${new URL(cluster.endpoints[0] ?? "").host}/shop`);
    expect(run, run.output).toMatchObject({ status: 0, notPassed: [] });
  },
);

/** What replication can affect. */
const ofMembers = /^(CONC|EXT)-00/;

// Each call goes to real processes, which are slow on a busy machine. So only the run by address
// has the full size in the soak.
if (server !== undefined)
  conformance((await import("../conformance.ts")).default, {
    strict: true,
    seed: Number(process.env["SEED"]),
    timeoutMs: 120_000,
    quick: !isSoak,
    full: false,
    requirements: requirements.filter(({ id }) => isSoak || ofMembers.test(id)),
  });
