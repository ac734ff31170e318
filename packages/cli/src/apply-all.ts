/** Applies manifests one by one, and continues after one that is refused. */

import { BackendError } from "@engenho/sdk";
import type { Client } from "./client.ts";
import type { Terminal } from "./command.ts";
import { type Kind, nameOf } from "./kinds/kind.ts";
import type { ReadManifest } from "./read-files.ts";
import { visible } from "./visible.ts";

/** Whether other objects lie in such a one, or are declared by it. */
export function isFoundation({ kind }: { readonly kind: string }): boolean {
  return kind === "Namespace" || kind === "CustomResourceDefinition";
}

/** @returns How many were refused; the terminal has said why. */
export async function applyAll(
  client: Client,
  manifests: readonly ReadManifest[],
  namespace: string | undefined,
  { print, tell }: Terminal,
): Promise<number> {
  let refused = 0;
  for (const stage of [
    manifests.filter(isFoundation),
    manifests.filter((one) => !isFoundation(one)),
  ]) {
    const kinds = await client.kinds();
    for (const manifest of stage) {
      try {
        const kind = kindOf(manifest, kinds);
        print(
          visible(`${nameOf(kind, manifest.ref.name)} ${await kind.apply(manifest, namespace)}`),
        );
      } catch (error) {
        if (!BackendError.is(error)) throw error;
        refused++;
        tell(visible(`${manifest.place}: ${error.reason}`));
      }
    }
  }
  return refused;
}

function kindOf({ kind, apiVersion, format }: ReadManifest, kinds: readonly Kind[]): Kind {
  const found = kinds.find((one) => one.kind === kind && one.apiVersion === apiVersion);
  if (found !== undefined) return found;
  const reason =
    format === "hcl"
      ? "this address takes no Nomad jobs"
      : `there is no kind ${kind} of ${apiVersion}: apply its CustomResourceDefinition first`;
  throw new BackendError("invalid_manifest", reason);
}
