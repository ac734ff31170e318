/**
 * Keeps a job's Vault and Consul tokens out of its source. Nomad removes them from the job after it
 * has checked them, but shows the source to every token with `read-job`.
 */

import { decodeEnvelope, encodeEnvelope } from "@engenho/sdk";
import { hclTokens } from "./hcl-tokens.ts";
import type { Job } from "./job.ts";
import { jsonTokens } from "./json-tokens.ts";
import { applyEdits, type TextEdit } from "./text-edit.ts";

/** The tokens for jobs whose file has an empty one. */
export interface JobTokens {
  readonly vaultToken: string | undefined;
  readonly consulToken: string | undefined;
}

const tokenFields = [
  { field: "VaultToken", option: "vaultToken" },
  { field: "ConsulToken", option: "consulToken" },
] as const;

/** Returns the envelope as it is stored, which is the same one if it has no token. */
export function blankTokens(envelope: Uint8Array): Uint8Array {
  const decoded = decodeEnvelope(envelope);
  const text = new TextDecoder("utf-8", { ignoreBOM: true }).decode(decoded.payload);
  const blanked = applyEdits(text, findTokens(decoded.payload, text));
  if (blanked === text) return envelope;
  return encodeEnvelope({ ...decoded, payload: new TextEncoder().encode(blanked) });
}

/** A file that cannot be parsed has none, and its write is refused later. */
function findTokens(payload: Uint8Array, text: string): readonly TextEdit[] {
  try {
    return text.trimStart().startsWith("{") ? jsonTokens(text) : hclTokens(payload);
  } catch {
    return [];
  }
}

/**
 * Returns the job to send. Its stored file has empty tokens, so a restore on a cluster that demands
 * one needs the store's. A job without such a field gets none.
 */
export function withTokens(job: Partial<Job>, tokens: JobTokens): Partial<Job> {
  const result = { ...job };
  for (const { field, option } of tokenFields)
    if (job[field] === "") result[field] = tokens[option] ?? "";
  return result;
}

/** Names the tokens that the blanked file still spells out, as in a variable with other uses. */
export function tokenWarnings(job: Partial<Job>, blanked: string): readonly string[] {
  return tokenFields
    .filter(({ field }) => job[field] && blanked.includes(job[field]))
    .map(
      ({ field }) =>
        `the job's ${field} is also elsewhere in its file, which snapshots hold and every token with read-job can read: if you did not intend that, remove it there, and revoke it`,
    );
}
