/**
 * The conformance subject. It runs on a real Nomad: the one at `ENGENHO_NOMAD_SERVER`, or one that
 * the testbed starts.
 */

import { defineSubject, samplesFrom, type StoreContext } from "@engenho/conformance";
import { startNomad } from "@engenho/testbed";
import {
  copyScratch,
  destroyScratch,
  openScratch,
  type ScratchStore,
  truncateScratch,
} from "./src/testing/scratch-store.ts";
import { readTestJob, writeTestJob } from "./src/testing/test-jobs.ts";

// NOMAD_ADDR is ignored: `npm test` must not write to the cluster that a developer's shell points
// at. Child processes that import this module inherit the variable, and so use the same server. The
// server stops when this process exits.
const address = (process.env["ENGENHO_NOMAD_SERVER"] ??= (await startNomad()).address);

const server = new URL(address);

const scratchOf = ({ directory, endpoint }: StoreContext): ScratchStore => ({
  options: { address: endpoint ? `http://${endpoint.host}:${endpoint.port}` : address },
  name: directory,
});

/** Nomad refuses a job without a group, and the smallest example has none. */
const samples = samplesFrom(new URL("../../examples/manifests", import.meta.url)).filter(
  ({ format, body }) => format === "hcl" && new TextDecoder().decode(body).includes("group"),
);

export default defineSubject({
  name: "nomad",
  module: import.meta.url,
  manifest: { write: writeTestJob, read: readTestJob },
  samples,
  endpoint: { host: server.hostname, port: Number(server.port) },
  open: (context) => openScratch(scratchOf(context)),
  reopen: (context) => openScratch(scratchOf(context)),
  async crash(context, survivor) {
    await copyScratch(scratchOf(context), scratchOf(survivor));
    return openScratch(scratchOf(survivor));
  },
  damage: { truncate: (context, ref) => truncateScratch(scratchOf(context), ref) },
  cleanup: (context) => destroyScratch(scratchOf(context)),
});
