/** What a store must hold across an upgrade, and how a handle falls short of that. */

import { BackendError, referenceKey, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import { assertResolves, show } from "../../../checks/assertions.ts";
import { fixturesOf, type Manifest } from "../../../checks/fixtures/fixtures.ts";
import { keepsBytes } from "../../../checks/fixtures/kind-capabilities.ts";
import { mapConcurrently } from "../../../checks/map-concurrently.ts";

export interface Contents {
  readonly stored: readonly Manifest[];
  readonly deleted: readonly ResourceRef[];
}

/** How many calls a check makes at once. */
export const callsAtOnce: number = 16;

/**
 * How a handle's resources differ from these, as a clause. Errors of its reads pass through, so
 * that a caller can tell a refusal from a wrong answer.
 */
export async function lossIn(
  backend: StoreBackend,
  { stored, deleted }: Contents,
): Promise<string | undefined> {
  const refs = stored.map(({ ref }) => ref);
  const listed = await listedKeys(backend, [...refs, ...deleted]);
  const missing = refs.filter((ref) => !listed.has(referenceKey(ref)));
  if (missing.length === refs.length) return `all ${refs.length} resources are missing`;
  if (missing[0] !== undefined)
    return `${missing.length} of ${refs.length} resources are missing, such as ${nameOf(missing[0])}`;
  const areKept = await mapConcurrently(stored, callsAtOnce, (each) => isKept(backend, each));
  const changed = refs.find((_, index) => areKept[index] !== true);
  if (changed !== undefined) return `${nameOf(changed)} does not have its last acknowledged body`;
  const back = deleted.find((ref) => listed.has(referenceKey(ref)));
  return back === undefined ? undefined : `${nameOf(back)} is back, although it was deleted`;
}

/** Whether `get` returns this manifest. */
export async function isKept(backend: StoreBackend, manifest: Manifest): Promise<boolean> {
  const { ref, format, body } = manifest;
  try {
    const read = await backend.get(ref, format);
    if (keepsBytes(backend.capabilities, ref.kind))
      return read.body.length === body.length && read.body.every((byte, at) => byte === body[at]);
    const fixtures = fixturesOf(backend);
    return fixtures.valueOf(read) === fixtures.valueOf(manifest);
  } catch (error) {
    if (BackendError.is(error, "not_found")) return false;
    throw error;
  }
}

/** Replaces and deletes resources in turn, from the first on, and adds one. */
export async function changeSome(
  backend: StoreBackend,
  contents: Contents,
  { count, mark }: { readonly count: number; readonly mark: string },
): Promise<Contents> {
  const fixtures = fixturesOf(backend);
  const chosen = contents.stored.slice(0, count);
  const deleted = chosen.filter((_, index) => index % 2 === 1).map(({ ref }) => ref);
  const applied = [
    ...chosen.filter((_, index) => index % 2 === 0),
    fixtures.manifest({ name: `added-${mark}` }),
  ].map(({ ref, format }) => fixtures.manifestOf(ref, { value: mark, format }));
  await mapConcurrently(deleted, callsAtOnce, (ref) => backend.delete(ref));
  await mapConcurrently(applied, callsAtOnce, ({ format, body }) => backend.apply(format, body));
  return {
    stored: [...contents.stored.slice(count), ...applied],
    deleted: [...contents.deleted, ...deleted],
  };
}

/** Like {@link lossIn}, for a handle that has no reason to reject a read. */
export async function lossInReadable(
  backend: StoreBackend,
  contents: Contents,
  when: string,
): Promise<string | undefined> {
  return await assertResolves(lossIn(backend, contents), `${when}: reading the store`);
}

async function listedKeys(
  backend: StoreBackend,
  refs: readonly ResourceRef[],
): Promise<ReadonlySet<string>> {
  const fixtures = fixturesOf(backend);
  const keys = new Set<string>();
  for (const kind of new Set(refs.map((ref) => ref.kind))) {
    const { items } = await backend.list(kind, undefined, fixtures.fullestFormat(kind));
    for (const { ref } of items) keys.add(referenceKey(ref));
  }
  return keys;
}

function nameOf({ kind, name }: ResourceRef): string {
  return `${kind} ${show(name)}`;
}
