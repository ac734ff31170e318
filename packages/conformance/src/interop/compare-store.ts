/** Compares what a backend holds with what it should hold. */

import {
  compareReferences,
  decodeEnvelope,
  formatReference,
  type ResourceRef,
  type SnapshotEntry,
  type StoreBackend,
} from "@engenho/sdk";
import { assertBytes, assertEqual } from "../checks/assertions.ts";
import { errorLine } from "../subject/error-line.ts";
import type { Manifest } from "../checks/fixtures/fixtures.ts";
import { assertKept } from "../checks/kept-fields.ts";

/** Compares the stored references. Returns one line if they differ. */
export async function referenceProblems(
  backend: StoreBackend,
  expected: readonly { readonly ref: ResourceRef }[],
): Promise<readonly string[]> {
  const { formats } = backend.capabilities;
  const format = formats.includes("native") ? "native" : (formats[0] ?? "native");
  try {
    const found: ResourceRef[] = [];
    for (const kind of new Set(expected.map(({ ref }) => ref.kind)))
      found.push(...(await backend.list(kind, undefined, format)).items.map(({ ref }) => ref));
    assertEqual(inOrder(found), inOrder(expected.map(({ ref }) => ref)), "lists");
    assertEqual(backend.resourceCount(), expected.length, "resourceCount");
    return [];
  } catch (error) {
    return [errorLine(error)];
  }
}

function inOrder(refs: readonly ResourceRef[]): readonly string[] {
  return refs.toSorted(compareReferences).map(formatReference);
}

/**
 * Compares the bodies, one line per difference. `isExact` selects the kinds compared byte for byte.
 */
export async function contentProblems(
  backend: StoreBackend,
  expected: readonly Manifest[],
  isExact: (kind: string) => boolean,
): Promise<readonly string[]> {
  const problems = expected.map(async ({ ref, format, body }) => {
    const what = formatReference(ref);
    try {
      const read = await backend.get(ref, format);
      if (isExact(ref.kind)) assertBytes(read.body, body, what);
      // Otherwise compare the fields. A body without readable fields is not compared.
      else
        assertKept(
          { ...backend.capabilities, kinds: "any", fidelity: "semantic" },
          { format, body },
          read,
          what,
        );
      return [];
    } catch (error) {
      return [`${what}: ${errorLine(error)}`.replace(`${what}: ${what}`, what)];
    }
  });
  return (await Promise.all(problems)).flat();
}

/**
 * Turns snapshot entries into expected bodies: whole envelopes, or payloads if the backend lacks
 * `native`.
 */
export function manifestsOf(
  entries: readonly SnapshotEntry[],
  { capabilities }: StoreBackend,
  isExact: (kind: string) => boolean,
): readonly Manifest[] {
  return entries.map(({ ref, envelope }) => {
    const { format, payload } = decodeEnvelope(envelope);
    const asEnvelope = format === undefined || isExact(ref.kind);
    return asEnvelope && capabilities.formats.includes("native")
      ? { ref, format: "native", body: envelope }
      : { ref, format: format ?? "native", body: payload };
  });
}
