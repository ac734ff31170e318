/**
 * Refuses a job file to which `nomad job run` would give other values. Passing them on would make
 * the stored file describe a job that a colleague or a restore does not get from it.
 */

import { BackendError, decodeEnvelope } from "@engenho/sdk";
import { HclText, shellQuote, walkHcl } from "@engenho/sdk/internal";

/** The values of the `NOMAD_VAR_*` variables, by the name that a job file gives them. */
export type JobVariables = ReadonlyMap<string, string>;

/** @throws BackendError `invalid_manifest` if the file declares one with another default. */
export function checkVariables(envelope: Uint8Array, variables: JobVariables): void {
  if (variables.size === 0) return;
  const { format, payload } = decodeEnvelope(envelope);
  if (format !== "hcl") return;
  const overridden = [...defaultsOf(payload)]
    .filter(([name, value]) => variables.has(name) && variables.get(name) !== value)
    .map(([name]) => shellQuote(`NOMAD_VAR_${name}`));
  if (overridden.length === 0) return;
  const reason =
    `the job would ignore ${overridden.join(", ")}, because its file is stored and must describe it alone; ` +
    "apply the output of `nomad job run -output`, which has the values, or unset them";
  throw new BackendError("invalid_manifest", reason);
}

/** Each declared variable with its default: a string's value, or else the expression's text. */
function defaultsOf(payload: Uint8Array): ReadonlyMap<string, string | undefined> {
  const text = new HclText(payload);
  const defaults = new Map<string, string | undefined>();
  let outer = { type: "", label: "" };
  let pending: { name: string; start: number; literal: string | null | undefined } | undefined;
  walkHcl(text, {
    block(type, [label = ""], depth) {
      if (depth > 0) return;
      outer = { type, label };
      if (type === "variable") defaults.set(label, undefined);
    },
    argument(name, depth, start, read) {
      pending = undefined;
      if (depth !== 1) return;
      if (outer.type === "variables") pending = { name, start, literal: read() };
      if (outer.type === "variable" && name === "default")
        pending = { name: outer.label, start, literal: read() };
    },
    endArgument(end) {
      if (pending !== undefined)
        defaults.set(pending.name, pending.literal ?? text.source.slice(pending.start, end));
    },
  });
  return defaults;
}
