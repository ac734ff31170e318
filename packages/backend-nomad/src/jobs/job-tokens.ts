/**
 * Keeps a job's Vault and Consul tokens out of its source. Nomad removes them from the job after it
 * has checked them, but shows the source to every token with `read-job`.
 */

import { BackendError, decodeEnvelope, encodeEnvelope } from "@engenho/sdk";
import { hclTokens } from "./hcl-tokens.ts";
import type { Job } from "./job.ts";
import { jsonTokens } from "./json-tokens.ts";
import { stringLiteral, type TokenLiteral } from "./token-literal.ts";

/** The tokens for jobs whose file has an empty one. */
export interface JobTokens {
  readonly vaultToken: string | undefined;
  readonly consulToken: string | undefined;
}

/** An envelope as it is stored. */
export interface BlankedEnvelope {
  readonly envelope: Uint8Array;
  /** The tokens that were replaced by empty strings. */
  readonly removed: readonly string[];
}

const tokenFields = [
  { field: "VaultToken", argument: "vault_token", option: "vaultToken", variable: "VAULT_TOKEN" },
  {
    field: "ConsulToken",
    argument: "consul_token",
    option: "consulToken",
    variable: "CONSUL_HTTP_TOKEN",
  },
] as const;

/** Changes nothing else in the file. Returns the same envelope if it has no token. */
export function blankTokens(envelope: Uint8Array): BlankedEnvelope {
  const decoded = decodeEnvelope(envelope);
  let text = new TextDecoder("utf-8", { ignoreBOM: true }).decode(decoded.payload);
  const tokens = findTokens(decoded.payload, text).filter(({ value }) => value !== "");
  if (tokens.length === 0) return { envelope, removed: [] };
  for (const { at } of tokens.toSorted((one, other) => other.at - one.at))
    text = text.slice(0, at) + text.slice(at).replace(stringLiteral, '""');
  return {
    envelope: encodeEnvelope({ ...decoded, payload: new TextEncoder().encode(text) }),
    removed: tokens.map(({ value }) => value),
  };
}

/** A file that cannot be parsed has none, and its write is refused later. */
function findTokens(payload: Uint8Array, text: string): readonly TokenLiteral[] {
  try {
    return text.trimStart().startsWith("{") ? jsonTokens(text) : hclTokens(payload);
  } catch {
    return [];
  }
}

/**
 * Returns the job to send. Its stored file has empty tokens, so a restore on a cluster that demands
 * one needs the store's. A job without such a field gets none.
 *
 * @param removed As {@link blankTokens} returned it for the job's file.
 * @throws BackendError `invalid_manifest` if a token would stay in the file.
 */
export function withTokens(
  job: Partial<Job>,
  removed: readonly string[],
  tokens: JobTokens,
): Partial<Job> {
  const result = { ...job };
  for (const { field, argument, option, variable } of tokenFields) {
    const token = job[field];
    if (token === "") result[field] = tokens[option] ?? "";
    if (!token || removed.includes(token)) continue;
    const reason = `${argument} is not a plain string, so the token would stay in the job's source, which every token with read-job can read: write ${argument} = "", and set ${option} (with an address: ${variable})`;
    throw new BackendError("invalid_manifest", reason, { field: `job.${argument}` });
  }
  return result;
}
