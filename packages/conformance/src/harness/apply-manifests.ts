/** Brings manifests into a store, and what is there out of it. */

import { referenceKey, type StoreBackend } from "@engenho/sdk";
import { assertEqual, assertReference, assertResolves } from "./assertions.ts";
import type { CheckContext } from "./check-context.ts";
import { errorLine } from "./error-line.ts";
import { Fixtures, fixturesOf, type Manifest } from "./fixtures.ts";
import { assertKept } from "./kept-fields.ts";
import { largestManifest } from "./large-manifests.ts";
import type { PreparedSubject } from "./prepare-subject.ts";
import type { Sample } from "./subject.ts";

/** A subject's samples, or else its manifests of up to two kinds in each format that it has them in. */
export function samplesOf({ subject, capabilities }: PreparedSubject): readonly Sample[] {
  if (subject.samples !== undefined) return subject.samples;
  const fixtures = new Fixtures(capabilities, subject);
  const { formats, kind, otherKind } = fixtures;
  return formats.flatMap((format, index) => {
    const kinds = new Set([kind, otherKind, fixtures.manifest({ name: "any", format }).ref.kind]);
    return [...kinds]
      .filter((each) => fixtures.takes(format, each))
      .map((each) => {
        const { body } = fixtures.manifest({ kind: each, name: `sample-${index}`, format });
        return { name: `${each.toLowerCase()}-in-${format}`, format, body };
      });
  });
}

/** Applies manifests of different references, all at once. */
export async function applyAtOnce(
  backend: StoreBackend,
  manifests: readonly Manifest[],
): Promise<void> {
  await Promise.all(manifests.map(({ format, body }) => backend.apply(format, body)));
}

/** Applies the samples in the backend's formats; what is wrong with one is said under its name. Of one resource, the last stays. */
export async function applySamples(
  { backend, capabilities, samples: own }: CheckContext,
  withLargest = false,
): Promise<readonly (Sample & Manifest)[]> {
  const samples = [...own];
  if (withLargest) samples.push({ ...largestManifest(backend), name: "a body of maxBodyBytes" });
  const applied = new Map<string, Sample & Manifest>();
  for (const sample of samples.filter(({ format }) => capabilities.formats.includes(format))) {
    const { ref } = await backend.apply(sample.format, sample.body).catch((cause: unknown) => {
      throw new Error(`sample ${sample.name}: ${errorLine(cause)}`, { cause });
    });
    applied.set(referenceKey(ref), { ...sample, ref });
  }
  return [...applied.values()];
}

/** Fails unless a store has just these. One by one before the count, so that a failure names what is missing. */
export async function assertSamples(
  backend: StoreBackend,
  samples: readonly (Sample & Manifest)[],
  when = "",
): Promise<void> {
  for (const sample of samples) {
    const what = `get of ${sample.name}${when}`;
    const read = await assertResolves(backend.get(sample.ref, sample.format), what);
    assertReference(read.ref, sample.ref, what);
    assertEqual(read.format, sample.format, `${what}: format`);
    assertKept(backend.capabilities, sample, read, what);
  }
  assertEqual(backend.resourceCount(), samples.length, `resources${when}`);
}

/** Applies a manifest of this name. */
export async function applyNamed(backend: StoreBackend, name: string): Promise<Sample & Manifest> {
  const manifest = fixturesOf(backend).manifest({ name });
  await backend.apply(manifest.format, manifest.body);
  return { ...manifest, name };
}
