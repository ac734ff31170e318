/** What a backend claims of one kind, and so of the references and bodies that it takes. */

import type { Capabilities, KindDomain, ResourceFormat } from "@engenho/sdk";

/**
 * The most letters in a name that the suite gives where a backend lists its kinds; beside lower-case letters there are
 * digits and hyphens, never first or last.
 */
export const longestName = 32;

/** The largest body of a kind. */
export function maxBodyBytesOf({ kinds, maxBodyBytes }: Capabilities, kind: string): number {
  return domainOf(kinds, kind)?.maxBodyBytes ?? maxBodyBytes;
}

/** The formats that a kind is applied and read in. */
export function formatsOf(
  { kinds, formats }: Capabilities,
  kind: string,
): readonly ResourceFormat[] {
  return domainOf(kinds, kind)?.formats ?? formats;
}

/** Those of them that a manifest can be recognised in. */
export function textFormatsOf(capabilities: Capabilities, kind: string): readonly ResourceFormat[] {
  return ["json", "yaml"].filter((format) => formatsOf(capabilities, kind).includes(format));
}

/** The conditions that writes of a kind may have. */
export function preconditionsOf(
  { kinds, preconditions }: Capabilities,
  kind: string,
): Capabilities["preconditions"] {
  return domainOf(kinds, kind)?.preconditions ?? preconditions;
}

/** Whether a kind's bodies come back as they were applied. */
export function keepsBytes({ kinds, fidelity }: Capabilities, kind: string): boolean {
  return (domainOf(kinds, kind)?.fidelity ?? fidelity) === "bytes";
}

/** Whether a reference of this kind may go without a namespace and stays cluster-scoped then. */
export function takesClusterScope({ kinds }: Capabilities, kind: string): boolean {
  if (kinds === "any") return true;
  const domain = domainOf(kinds, kind);
  return domain?.scope !== "namespaced" && domain?.defaultNamespace === undefined;
}

/** Whether a kind's resources may have a namespace. */
export function takesNamespaces({ scope }: KindDomain): boolean {
  return scope !== "cluster";
}

/** Whether a kind's names may be as the suite's are. */
export function takesPlainNames(domain: KindDomain): boolean {
  return ["z", "r-0", "a".repeat(longestName)].every((name) => takesName(domain, name));
}

/** Whether a kind may have this name. */
export function takesName({ names }: KindDomain, name: string): boolean {
  return names === undefined || new RegExp(`^(?:${names})$`, "u").test(name);
}

/** What a list of kinds says of one; undefined if it does not hold it. */
export function domainOf(kinds: Capabilities["kinds"], kind: string): KindDomain | undefined {
  if (kinds === "any") return undefined;
  return kinds.find((domain) => domain.kind === kind) ?? kinds.find(isOfOthers);
}

/** Whether a list of kinds takes every one that it does not name. */
export function takesOtherKinds(kinds: readonly KindDomain[]): boolean {
  return kinds.some(isOfOthers);
}

/** The kinds of a list, with two examples where it has an entry for every other one. */
export function namedKinds(kinds: readonly KindDomain[]): readonly KindDomain[] {
  const isListed = (kind: string): boolean => kinds.some((domain) => domain.kind === kind);
  return kinds.flatMap((domain) => {
    if (!isOfOthers(domain)) return [domain];
    const examples = ["ConfigMap", "Secret"].filter((kind) => !isListed(kind));
    return examples.map((kind) => ({ ...domain, kind }));
  });
}

function isOfOthers({ kind }: KindDomain): boolean {
  return kind === "*";
}
