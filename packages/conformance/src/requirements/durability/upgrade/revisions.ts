/** DUR-032: CORE-104 across an upgrade. */

import type { Revision, StoreBackend } from "@engenho/sdk";
import { assert, assertRejects, assertResolves } from "../../../checks/assertions.ts";
import { fixturesOf } from "../../../checks/fixtures/fixtures.ts";
import { enforcing } from "../../../checks/violations.ts";
import type { Context } from "../../../stores/context.ts";
import { upgrade, withPrevious } from "./old-store.ts";

const oldWrites = 3;

/** Enough for a counter that starts again to pass every value that it had. */
const newWrites = 3 * oldWrites;

export async function upgradesKeepRevisionsApart(context: Context): Promise<void> {
  // A counter of the whole store repeats itself only for the resource that is written first.
  for (const name of ["deleted", "kept"]) {
    const { store, earlier } = await withPrevious(context, async (old) => {
      const kept = await writeVersions(old.backend, "kept");
      const deleted = await writeVersions(old.backend, "deleted");
      await old.backend.delete(fixturesOf(old.backend).ref("deleted"));
      return { store: old, earlier: name === "kept" ? kept : deleted };
    });
    const backend = await enforcing("DUR-031", () => upgrade(context, store));
    if (name === "kept") await assertNotRenumbered(backend, earlier);
    await assertNotReissued(backend, name, earlier);
    await store.discard();
  }
}

async function writeVersions(backend: StoreBackend, name: string): Promise<readonly Revision[]> {
  const revisions: Revision[] = [];
  for (let value = 0; value < oldWrites; value++) {
    const { format, body } = fixturesOf(backend).manifest({ name, value });
    revisions.push((await backend.apply(format, body)).revision);
  }
  return revisions;
}

async function assertNotRenumbered(
  backend: StoreBackend,
  earlier: readonly Revision[],
): Promise<void> {
  const { ref, format } = fixturesOf(backend).manifest({ name: "kept" });
  const { revision } = await enforcing("DUR-031", () =>
    assertResolves(backend.get(ref, format), "a get after the upgrade"),
  );
  assert(
    !earlier.slice(0, -1).includes(revision),
    `the upgrade gave a resource the revision "${revision}", which an older body of it had`,
  );
}

async function assertNotReissued(
  backend: StoreBackend,
  name: string,
  earlier: readonly Revision[],
): Promise<void> {
  const fixtures = fixturesOf(backend);
  for (let count = 0; count < newWrites; count++) {
    const { format, body } = fixtures.manifest({ name, value: `new${count}` });
    const { revision } = await assertResolves(backend.apply(format, body), `applying ${name}`);
    assert(
      !earlier.includes(revision),
      `after the upgrade, an apply got the revision "${revision}", which the previous version had issued for that resource`,
    );
  }
  if (!fixtures.preconditions.includes("replace")) return;
  const { format, body } = fixtures.manifest({ name, value: "stale" });
  for (const ifRevision of earlier) {
    await assertRejects(
      backend.apply(format, body, { ifRevision }),
      "conflict",
      "an apply with an outdated revision of the previous version",
    );
  }
}
