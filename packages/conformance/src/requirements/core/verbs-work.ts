/** A smoke test of every verb that a backend supports. */

import type { StoreBackend } from "@engenho/sdk";
import { assert, assertEqual, assertRejects, assertResolves } from "../../checks/assertions.ts";
import { recordWatch } from "../../checks/watch-recorder.ts";
import { fixturesOf } from "../../checks/fixtures/fixtures.ts";
import { doesBoth, snapshots } from "../../checks/fixtures/snapshot-capabilities.ts";

/** Writes, reads and removes one resource, and fails unless each verb has the expected effect. */
export async function assertVerbsWork(backend: StoreBackend, when: string): Promise<void> {
  await assertResolves(callEveryVerb(backend, "new", when), `every verb ${when}`);
}

async function callEveryVerb(backend: StoreBackend, name: string, when: string): Promise<void> {
  const { capabilities } = backend;
  const { ref, format, body } = fixturesOf(backend).manifest({ name });
  const { operation, revision } = await backend.apply(format, body);
  assertEqual(operation, "created", `apply ${when}: operation`);
  assertEqual((await backend.get(ref, format)).revision, revision, `get ${when}: revision`);
  const { items } = await backend.list(ref.kind, ref.namespace, format);
  const isListed = items.some((item) => item.ref.name === name && item.revision === revision);
  assert(isListed, `list ${when}: the resource is missing`);
  if (capabilities.verbs.includes("watch")) {
    const watch = await recordWatch(backend, ref.kind, ref.namespace, format);
    const { added } = await watch.initialState(`watch ${when}`);
    const isDelivered = added.some(({ resource }) => resource.ref.name === name);
    assert(isDelivered, `watch ${when}: the resource is missing`);
    await watch.close();
  }
  const snapshot = snapshots(capabilities) ? await backend.snapshot() : undefined;
  await backend.delete(ref);
  await assertRejects(backend.get(ref, format), "not_found", `get after delete ${when}`);
  if (snapshot === undefined || !doesBoth(capabilities)) return;
  await backend.restore(snapshot);
  await backend.get(ref, format);
  await backend.delete(ref);
}
