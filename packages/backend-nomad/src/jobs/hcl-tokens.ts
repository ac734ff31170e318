/** Finds the Vault and Consul tokens of a job in HCL. */

import { outlineOf } from "./hcl-outline.ts";
import type { TextEdit } from "./text-edit.ts";

/**
 * The edits that blank each token's whole expression, and the variables and locals behind it. Those
 * that the rest of the job needs stay, because the stored file must give the same job.
 *
 * @throws BackendError `invalid_manifest` for invalid HCL.
 */
export function hclTokens(payload: Uint8Array): readonly TextEdit[] {
  const { tokens, definitions, rest } = outlineOf(payload);
  const usedBy = (name: string): readonly string[] => definitions.get(name)?.uses ?? [];
  const needed = reachable(rest.uses, usedBy);
  const onlyForTokens = [...reachable(tokens.uses, usedBy)].filter((name) => !needed.has(name));
  // A local that the job never uses is still evaluated, and may fail on an empty string.
  const links = [...definitions].flatMap(([user, { uses }]) =>
    uses.map((used) => ({ user, used })),
  );
  const linksTo = Map.groupBy(links, ({ used }) => used);
  const usersOf = (name: string): readonly string[] =>
    linksTo.get(name)?.map(({ user }) => user) ?? [];
  const blanked = [...reachable(onlyForTokens, usersOf)];
  return [...tokens.blanking, ...blanked.flatMap((name) => definitions.get(name)?.blanking ?? [])];
}

function reachable(
  first: Iterable<string>,
  next: (name: string) => readonly string[],
): ReadonlySet<string> {
  const names = new Set(first);
  // The loop also visits the names that it adds.
  for (const name of names) for (const other of next(name)) names.add(other);
  return names;
}
