/** Nomad jobs in HCL. */

import type { FormatAdapter } from "./format-adapter.ts";
import { jobReference } from "./hcl-job.ts";

/**
 * The adapter for Nomad job files: one `job` block, plus any variables and locals. HCL is never
 * translated, because only Nomad can evaluate its expressions.
 */
export const nomadHcl: FormatAdapter = Object.freeze({
  name: "nomad-hcl",
  format: "hcl",
  reference: jobReference,
});
