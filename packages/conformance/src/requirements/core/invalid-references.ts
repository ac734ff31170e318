/** CORE-034 and CORE-035: invalid references, and those that could lead out of a store. */

import { encodeSnapshot } from "@engenho/sdk";
import { assertEqual, assertRejects, rejection } from "../../checks/assertions.ts";
import { type Decoy, type Field, type Lure, openWithDecoy } from "../../checks/decoy.ts";
import { fixturesOf, nativeManifest } from "../../checks/fixtures/fixtures.ts";
import { restores } from "../../checks/fixtures/snapshot-capabilities.ts";
import { snapshotEntry } from "../../checks/fixtures/snapshot-entry.ts";
import { invalidFields } from "../../checks/fixtures/weird-names.ts";
import { referenceCalls } from "../../checks/verb-calls.ts";
import type { Context } from "../../stores/context.ts";

const fields: readonly Field[] = ["kind", "name", "namespace"];

/** They come first, so that a backend which accepts any traversal never gets one that leaves. */
const innerTraversals: readonly Lure[] = invalidFields
  .filter(({ isTraversal }) => isTraversal === true)
  .map(({ value }) => ({ value, what: JSON.stringify(value) }));

export async function traversalIsRejectedInApply(context: Context): Promise<void> {
  const decoy = await openWithDecoy(context);
  const { backend } = decoy;
  const fixtures = fixturesOf(backend);
  // A subject's `manifest` hook can write only its own kinds.
  for (const field of fields.filter((each) => each !== "kind" || !fixtures.isBrought)) {
    for (const lure of [...innerTraversals, ...decoy.traversals(field)]) {
      const { body } = fixtures.manifestOf(decoy.refWith(field, lure.value), { format: "json" });
      const what = `apply with ${lure.what} as ${field}`;
      const expected = { field, mentions: "traversal", outcome: "none" } as const;
      await decoy.guard(
        what,
        assertRejects(backend.apply("json", body), "invalid_reference", what, expected),
      );
    }
  }
  assertEqual(backend.resourceCount(), 0, "resourceCount after the rejected applies");
  assertEqual(
    (await backend.list(fixtures.kind, undefined, "json")).items,
    [],
    "list after the rejected applies",
  );
}

export async function invalidReferencesAreRejected(context: Context): Promise<void> {
  const decoy = await openWithDecoy(context);
  const { backend } = decoy;
  const fixtures = fixturesOf(backend);
  // Store and cache the resources that an empty namespace or a lone surrogate could be confused
  // with.
  for (const namespace of fixtures.acceptsAnything() ? [null, "\ufffd"] : []) {
    const { ref, format, body } = fixtures.manifest({ name: "harmless", namespace });
    await backend.apply(format, body);
    await Promise.all([backend.get(ref, format), backend.list(ref.kind, ref.namespace, format)]);
  }
  const invalid = invalidFields.map(({ value, wrong }) => ({ value, what: wrong }));
  for (const field of fields) {
    for (const lure of [...invalid, ...decoy.traversals(field)])
      await assertVerbsReject(decoy, field, lure);
  }
  for (const field of fields) {
    // A system that validates objects has its own rules for valid names.
    const valid = fixtures.isBrought ? [] : decoy.validNames(field);
    for (const lure of [...decoy.traversals(field), ...valid]) await tryToWrite(decoy, field, lure);
  }
  await decoy.guard("a write that finished in the background", backend.close());
}

async function assertVerbsReject(decoy: Decoy, field: Field, lure: Lure): Promise<void> {
  const { backend } = decoy;
  const ref = decoy.refWith(field, lure.value);
  for (const { verb, call } of referenceCalls(ref, fixturesOf(backend).format)) {
    if (!backend.capabilities.verbs.includes(verb)) continue;
    if (field === "name" && (verb === "list" || verb === "watch")) continue;
    const what = `${verb} with ${lure.what} as ${field}`;
    await decoy.guard(
      what,
      assertRejects(call(backend), "invalid_reference", what, { field, outcome: "none" }),
    );
  }
}

/** Only the decoy matters here. Other requirements say which of these calls must succeed. */
async function tryToWrite(decoy: Decoy, field: Field, lure: Lure): Promise<void> {
  const { backend } = decoy;
  const fixtures = fixturesOf(backend);
  const ref = decoy.refWith(field, lure.value);
  const attempt = (verb: string, call: Promise<unknown>): Promise<void> =>
    decoy.guard(`${verb} with ${lure.what} as ${field}`, rejection(call));
  // A subject's `manifest` hook and HCL can write only their own kinds.
  const canWrite = field !== "kind" || !(fixtures.isBrought || fixtures.format === "hcl");
  const { format, body } = canWrite ? fixtures.manifestOf(ref) : nativeManifest(ref);
  if (backend.validate !== undefined) await attempt("validate", backend.validate(format, body));
  await attempt("apply", backend.apply(format, body));
  if (restores(backend.capabilities)) {
    const snapshot = encodeSnapshot([snapshotEntry(nativeManifest(ref))]);
    await attempt("restore", backend.restore(snapshot));
  }
  await attempt("delete", backend.delete(ref));
}
