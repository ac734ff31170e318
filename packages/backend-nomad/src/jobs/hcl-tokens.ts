/** Finds the Vault and Consul tokens of a job in HCL. */

import { HclText, walkHcl } from "@engenho/sdk/internal";
import type { TokenLiteral } from "./token-literal.ts";

/** `var.name` or `local.name`, also as `"${var.name}"`. */
const reference = /^(?:"\$\{\s*)?((?:var|local)\.[\w-]+)/;

/**
 * A token is a string in the job's block, or in the variable or local that the block names for it.
 * That one counts only if nothing else uses it, because emptying it would then change the job.
 *
 * @throws BackendError `invalid_manifest` for invalid HCL.
 */
export function hclTokens(payload: Uint8Array): readonly TokenLiteral[] {
  const text = new HclText(payload);
  const tokens: TokenLiteral[] = [];
  const references: string[] = [];
  const definitions = new Map<string, TokenLiteral>();
  let outer = { type: "", label: "" };
  walkHcl(text, {
    block(type, [label = ""], depth) {
      if (depth === 0) outer = { type, label };
    },
    argument(name, depth, at, read) {
      if (depth !== 1) return;
      const isToken = outer.type === "job" && (name === "vault_token" || name === "consul_token");
      const defined = definedBy(outer.type, outer.label, name);
      const value = read();
      if (typeof value !== "string") {
        if (isToken) references.push(reference.exec(text.source.slice(at))?.[1] ?? "");
      } else if (isToken) tokens.push({ at, value });
      else if (defined !== undefined) definitions.set(defined, { at, value });
    },
  });
  const uses: readonly string[] = text.source.match(/\b(?:var|local)\.[\w-]+/g) ?? [];
  const unshared = references.filter((name) => uses.indexOf(name) === uses.lastIndexOf(name));
  return [...tokens, ...unshared.flatMap((name) => definitions.get(name) ?? [])];
}

/** The name by which expressions refer to an argument of a top-level block, if they can. */
function definedBy(type: string, label: string, argument: string): string | undefined {
  if (type === "variable" && argument === "default") return `var.${label}`;
  if (type === "variables") return `var.${argument}`;
  return type === "locals" ? `local.${argument}` : undefined;
}
