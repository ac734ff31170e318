/** The `conformance` command on a real Nomad server with default limits. */

import { startNomad, suiteByAddress } from "@engenho/testbed";
import { expect, test } from "vitest";
import { server } from "./support.ts";

test.skipIf(server === undefined)(
  "the command passes every requirement",
  { timeout: 3_600_000 },
  async () => {
    await using cluster = await startNomad({ server });
    // The soak gets the default size, because the full one takes over an hour.
    const run = await suiteByAddress(`nomad://${new URL(cluster.address).host}`, ["--no-full"]);
    expect(run, run.output).toMatchObject({ status: 0, notPassed: [] });
  },
);
