/** CORE-034 and CORE-035: invalid references, and those that could lead out of a store. */

import { encodeSnapshot, type ResourceRef } from "@engenho/sdk";
import { assertEqual, assertRejects, rejection } from "../../checks/assertions.ts";
import { type Decoy, type Field, fields, type Lure, withDecoy } from "../../checks/decoy.ts";
import { fixturesOf, nativeManifest } from "../../checks/fixtures/fixtures.ts";
import { restores } from "../../checks/fixtures/snapshot-capabilities.ts";
import { snapshotEntry } from "../../checks/fixtures/snapshot-entry.ts";
import { invalidFields } from "../../checks/fixtures/weird-names.ts";
import { referenceCalls } from "../../checks/verb-calls.ts";
import type { Context } from "../../stores/context.ts";

export function traversalIsRejectedInApply(context: Context): Promise<void> {
  return withDecoy(context, assertApplyRejects);
}

export function invalidReferencesAreRejected(context: Context): Promise<void> {
  return withDecoy(context, assertNothingIsFollowed);
}

async function assertApplyRejects(decoy: Decoy): Promise<void> {
  const { backend } = decoy;
  const fixtures = fixturesOf(backend);
  const listed = async (): Promise<ResourceRef[]> =>
    (await backend.list(fixtures.kind, undefined, "json")).items.map(({ ref }) => ref);
  const [refs, count] = [await listed(), backend.resourceCount()];
  // A subject's `manifest` hook can write only its own kinds.
  for (const field of fields.filter((each) => each !== "kind" || !fixtures.isBrought)) {
    for (const lure of decoy.traversals(field)) {
      const { body } = fixtures.manifestOf(lure.ref, { format: "json" });
      const what = `apply with ${lure.what} as ${field}`;
      const expected = { field, mentions: "traversal", outcome: "none" } as const;
      await decoy.guard(
        what,
        assertRejects(backend.apply("json", body), "invalid_reference", what, expected),
      );
    }
  }
  assertEqual(backend.resourceCount(), count, "resourceCount after the rejected applies");
  assertEqual(await listed(), refs, "list after the rejected applies");
}

async function assertNothingIsFollowed(decoy: Decoy): Promise<void> {
  const { backend } = decoy;
  const fixtures = fixturesOf(backend);
  // Store and cache the resources that an empty namespace or a lone surrogate could be confused
  // with.
  for (const namespace of fixtures.acceptsAnything() ? [null, "\ufffd"] : []) {
    const { ref, format, body } = fixtures.manifest({ name: "harmless", namespace });
    await backend.apply(format, body);
    await Promise.all([backend.get(ref, format), backend.list(ref.kind, ref.namespace, format)]);
  }
  for (const field of fields) {
    const invalid = invalidFields.map(({ value, wrong }) => decoy.lure(field, value, wrong));
    for (const lure of [...invalid, ...decoy.traversals(field)])
      await assertVerbsReject(decoy, field, lure);
  }
  await decoy.whileInsideStore((field, lure) => tryToWrite(decoy, field, lure));
  if (!fixtures.isBrought) await tryToWrite(decoy, "name", decoy.lure("name", "."));
  // A system that validates objects has its own rules for valid names.
  const validNames = (field: Field): Lure[] => (fixtures.isBrought ? [] : decoy.validNames(field));
  for (const field of fields) {
    for (const lure of [...decoy.traversals(field), ...validNames(field)])
      await tryToWrite(decoy, field, lure);
    for (const lure of decoy.traversals(field)) await tryToRestore(decoy, field, lure);
  }
  // A restore that succeeds replaces every resource.
  decoy.releaseBystander();
  for (const field of fields) {
    for (const lure of validNames(field)) await tryToRestore(decoy, field, lure);
  }
  await decoy.guard("a write that finished in the background", backend.close());
}

async function assertVerbsReject(decoy: Decoy, field: Field, lure: Lure): Promise<void> {
  const { backend } = decoy;
  for (const { verb, call } of referenceCalls(lure.ref, fixturesOf(backend).format)) {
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
  const { ref } = lure;
  const attempt = (verb: string, call: Promise<unknown>): Promise<void> =>
    decoy.guard(`${verb} with ${lure.what} as ${field}`, rejection(call));
  // A subject's `manifest` hook and HCL can write only their own kinds.
  const canWrite = field !== "kind" || !(fixtures.isBrought || fixtures.format === "hcl");
  const { format, body } = canWrite ? fixtures.manifestOf(ref) : nativeManifest(ref);
  if (backend.validate !== undefined) await attempt("validate", backend.validate(format, body));
  await attempt("apply", backend.apply(format, body));
  await attempt("delete", backend.delete(ref));
}

async function tryToRestore(decoy: Decoy, field: Field, { ref, what }: Lure): Promise<void> {
  const { backend } = decoy;
  if (!restores(backend.capabilities)) return;
  const snapshot = encodeSnapshot([snapshotEntry(nativeManifest(ref))]);
  await decoy.guard(`restore with ${what} as ${field}`, rejection(backend.restore(snapshot)));
}
