/** Nomad jobs in HCL. */
import type { FormatAdapter } from "./format-adapter.ts";
/**
 * The adapter for Nomad job files: one `job` block, plus any variables and locals. HCL is never
 * translated, because only Nomad can evaluate its expressions.
 */
export declare const nomadHcl: FormatAdapter;
//# sourceMappingURL=nomad-hcl.d.ts.map