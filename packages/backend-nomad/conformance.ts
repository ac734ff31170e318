/**
 * The conformance subject. It runs on a real Nomad: the one at `ENGENHO_NOMAD_SERVER`, or one that
 * the testbed starts.
 */

import { pluginSubject, samplesFrom, type Subject } from "@engenho/conformance";
import { startNomad } from "@engenho/testbed";
import { plugin } from "./src/plugin.ts";

// NOMAD_ADDR is ignored: `npm test` must not write to the cluster that a developer's shell points
// at. Child processes that import this module inherit the variable, and so use the same server. The
// server stops when this process exits.
const address = (process.env["ENGENHO_NOMAD_SERVER"] ??= (await startNomad()).address);

/** Nomad refuses a job without a group, and the smallest example has none. */
const samples = samplesFrom(new URL("../../examples/manifests", import.meta.url)).filter(
  ({ format, body }) => format === "hcl" && new TextDecoder().decode(body).includes("group"),
);

const subject: Subject = await pluginSubject(plugin, `nomad://${new URL(address).host}`, {
  name: "nomad",
  module: import.meta.url,
  samples,
});

export default subject;
