/** Snapshot requirements about invalid snapshots, which are rejected before anything changes. */

import {
  encodeEnvelope,
  encodeSnapshot,
  type ErrorCode,
  type ResourceRef,
  type SnapshotEntry,
  type StoreBackend,
} from "@engenho/sdk";
import { CborEncoder, concat } from "../../checks/fixtures/cbor-encodings.ts";
import { Fixtures, fixturesOf, nativeManifest } from "../../checks/fixtures/fixtures.ts";
import { acceptsClusterScope, maxBodyBytesOf } from "../../checks/fixtures/kind-capabilities.ts";
import {
  largestTriedBody,
  limitedKinds,
  sizeLimitOf,
} from "../../checks/fixtures/large-manifests.ts";
import { snapshotEntry } from "../../checks/fixtures/snapshot-entry.ts";
import {
  applyMany,
  forbidResets,
  type InvalidSnapshot,
  optional,
  restoreInvalid,
  scenario,
  watchAll,
} from "../../checks/scenarios/index.ts";
import type { Context } from "../../stores/context.ts";
import { allOf, condition } from "../applicability.ts";
import { inSection, snapshotMust } from "../chapters.ts";
import { supportsRestore } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";
import { hostileSnapshots } from "./hostile-bytes.ts";

export const snapshotRejectionRequirements: readonly Requirement[] = inSection("snapshots", [
  snapshotMust({
    id: "SNAP-008",
    title:
      "A restore rejects bytes that are not a snapshot (empty, truncated, with trailing data, of the wrong shape, or tagged) with `corrupt` and outcome `none`. Nothing changes and no event is sent.",
    why: "Restoring a truncated download must not leave the store empty or half restored.",
    fix: "Decode and validate the whole snapshot before the first change.",
    appliesTo: supportsRestore,
    check: otherBytesAreRejected,
  }),
  snapshotMust({
    id: "SNAP-009",
    title:
      "A snapshot with one invalid entry (a duplicate reference, a mismatched or unreadable envelope, a path traversal) is rejected as a whole, and the error names the entry.",
    why: "Replacing a complete store with part of a backup loses data.",
    fix: "Before writing anything, validate each entry's reference and envelope, and check for duplicates.",
    appliesTo: supportsRestore,
    check: oneBadEntryIsRejected,
  }),
  snapshotMust({
    id: "SNAP-010",
    title:
      "If a snapshot has a few invalid entries, the error names all of them, not only the first.",
    why: "A person who repairs a snapshot needs to see all of its problems at once.",
    fix: "Collect the invalid entries, and name up to ten in the message.",
    appliesTo: supportsRestore,
    check: everyBadEntryIsNamed,
  }),
  snapshotMust({
    id: "SNAP-021",
    title:
      "A snapshot with an entry in an undeclared format is rejected as a whole with `unsupported_format`.",
    why: "The store would contain a resource that no client can read or write.",
    fix: "Check each envelope's format against `capabilities.formats` before writing anything.",
    appliesTo: supportsRestore,
    check: unknownFormatsAreRejected,
  }),
  snapshotMust({
    id: "SNAP-022",
    title:
      "A snapshot with a payload larger than `maxBodyBytes` is rejected as a whole with `too_large`.",
    why: "A restore must not bypass the limit that `apply` enforces.",
    fix: "Check the payload length of every entry. Use the kind's own limit if it has one.",
    appliesTo: allOf(
      supportsRestore,
      condition(
        `\`maxBodyBytes\` is at most ${largestTriedBody}`,
        (...setup) => maxBodyBytesOf(setup[0], new Fixtures(...setup).kind) <= largestTriedBody,
      ),
    ),
    check: largePayloadsAreRejected,
  }),
  snapshotMust({
    id: "SNAP-023",
    title:
      "A restore promptly rejects malicious input (huge declared lengths, deep nesting, reserved or unterminated values) with `corrupt`, wherever it appears in the snapshot.",
    why: "A few untrusted bytes must not exhaust the process's memory or CPU time.",
    fix: "Decode with the SDK's reader. Or compare declared lengths with the remaining input, and limit the nesting depth.",
    appliesTo: supportsRestore,
    check: hostileBytesAreRejected,
  }),
]);

const cbor = new CborEncoder();

/** Fails unless every snapshot is rejected without any effect on reads or watches. */
function assertAllRejected(context: Context, snapshots: readonly InvalidSnapshot[]): Promise<void> {
  return scenario(
    forbidResets(),
    applyMany({ count: 2 }),
    optional(watchAll()),
    ...snapshots.map(restoreInvalid),
    applyMany({ count: 3 }),
  )(context);
}

function validEntries(backend: StoreBackend): readonly SnapshotEntry[] {
  const fixtures = fixturesOf(backend);
  return ["valid-1", "valid-2"].map((name) => snapshotEntry(fixtures.manifest({ name })));
}

async function otherBytesAreRejected(context: Context): Promise<void> {
  const valid = encodeSnapshot(validEntries(context.backend));
  const [entry] = validEntries(context.backend) as [SnapshotEntry];
  const ref = cbor.reference(entry.ref);
  const envelope = cbor.bytes(entry.envelope);
  const step = context.full ? 1 : 7;
  const lengths = Array.from(
    { length: Math.ceil(valid.length / step) },
    (_, index) => index * step,
  );
  const only = (...parts: Uint8Array[]): Uint8Array => cbor.array([cbor.array(parts)]);
  const shapes = {
    "text in place of CBOR": new TextEncoder().encode("apiVersion: v1\n"),
    "a snapshot with one trailing byte": concat([valid, Uint8Array.of(0x00)]),
    "two snapshots in a row": concat([valid, valid]),
    "a map in place of the array": cbor.map([]),
    null: cbor.nothing(),
    "an entry that is a reference": cbor.array([ref]),
    "an entry without an envelope": only(ref),
    "an entry of three parts": only(ref, envelope, envelope),
    "an entry in reverse": only(envelope, ref),
    "an envelope that is text": only(ref, cbor.text("envelope")),
    "an envelope that is a map instead of a byte string": only(ref, entry.envelope),
    "a reference without a name": only(cbor.map([["kind", cbor.text("Pod")]]), envelope),
    "a reference with a name twice": only(twice(entry.ref), envelope),
    "a tag on the array": concat([Uint8Array.of(0xd9, 0xd9, 0xf7), valid]),
    "an envelope with a tag other than 64": only(ref, concat([Uint8Array.of(0xd8, 65), envelope])),
    "a text that is not UTF-8": only(cbor.map([["kind", Uint8Array.of(0x61, 0xff)]]), envelope),
  };
  await assertAllRejected(context, [
    ...lengths.map((length) => ({
      what: `the first ${length} of a snapshot's ${valid.length} bytes`,
      snapshot: valid.slice(0, length),
      code: "corrupt",
    })),
    ...Object.entries(shapes).map(([what, snapshot]) => ({ what, snapshot, code: "corrupt" })),
  ]);
}

function twice({ kind, name }: ResourceRef): Uint8Array {
  return cbor.map([
    ["kind", cbor.text(kind)],
    ["name", cbor.text(name)],
    ["name", cbor.text(name)],
  ]);
}

async function oneBadEntryIsRejected(context: Context): Promise<void> {
  const fixtures = fixturesOf(context.backend);
  const offender = snapshotEntry(fixtures.manifest({ name: "offender" }));
  const namesake = snapshotEntry(fixtures.manifest({ name: "offender", namespace: "another" }));
  const stranger = snapshotEntry(fixtures.manifest({ name: "stranger" }));
  const ref = fixtures.ref("offender/../x");
  const { kind, name } = offender.ref;
  const bare = acceptsClusterScope(context.capabilities, kind) ? { kind, name } : offender.ref;
  const having = (envelope: Uint8Array): readonly SnapshotEntry[] => [{ ...offender, envelope }];
  const bad: readonly (readonly [string, readonly SnapshotEntry[], ErrorCode])[] = [
    ["a reference twice", [offender, offender], "corrupt"],
    ["an envelope of another resource", having(stranger.envelope), "corrupt"],
    ["an envelope of another namespace", having(namesake.envelope), "corrupt"],
    ["a reference that lacks its envelope's namespace", [{ ...namesake, ref: bare }], "corrupt"],
    ["a truncated envelope", having(offender.envelope.slice(0, -1)), "corrupt"],
    ["an empty envelope", having(new Uint8Array()), "corrupt"],
    ["a traversal", [snapshotEntry(nativeManifest(ref))], "invalid_reference"],
  ];
  await assertAllRejected(
    context,
    bad.map(([what, entries, code]) => ({
      what: `a snapshot with ${what}`,
      snapshot: encodeSnapshot([...validEntries(context.backend), ...entries]),
      code,
      mentions: code === "invalid_reference" ? ["offender", "traversal"] : ["offender"],
    })),
  );
}

async function everyBadEntryIsNamed(context: Context): Promise<void> {
  const fixtures = fixturesOf(context.backend);
  const bad = ["first-offender", "second-offender", "third-offender"].map((name) => ({
    ref: fixtures.ref(name),
    envelope: new Uint8Array(1),
  }));
  await assertAllRejected(context, [
    {
      what: "a snapshot with three bad entries",
      snapshot: encodeSnapshot([...validEntries(context.backend), ...bad]),
      code: "corrupt",
      mentions: bad.map(({ ref }) => ref.name),
    },
  ]);
}

async function unknownFormatsAreRejected(context: Context): Promise<void> {
  const fixtures = fixturesOf(context.backend);
  const { ref, body } = fixtures.manifest({ name: "offender" });
  const envelope = encodeEnvelope({ ref, format: "x-unknown", payload: body });
  await assertAllRejected(context, [
    {
      what: "a snapshot with an entry in the format x-unknown",
      snapshot: encodeSnapshot([...validEntries(context.backend), { ref, envelope }]),
      code: "unsupported_format",
      mentions: ["offender"],
    },
  ]);
}

async function hostileBytesAreRejected(context: Context): Promise<void> {
  const ref = fixturesOf(context.backend).ref("offender");
  const invalid = hostileSnapshots(ref).map(({ what, snapshot }) => ({
    what,
    snapshot,
    code: "corrupt",
  }));
  await assertAllRejected(context, invalid);
}

async function largePayloadsAreRejected(context: Context): Promise<void> {
  const { backend } = context;
  const fixtures = fixturesOf(backend);
  const refs = limitedKinds(backend).map(({ ref }) => ref);
  const invalid = [fixtures.ref("offender"), ...refs].map((ref) => {
    const payload = new Uint8Array(sizeLimitOf(backend, ref) + 1).fill(0x20);
    const snapshot = encodeSnapshot([
      ...validEntries(backend),
      { ref, envelope: encodeEnvelope({ ref, payload }) },
    ]);
    const what = `a snapshot with one byte too many in a payload of a ${ref.kind}`;
    return { what, snapshot, code: "too_large", mentions: ["offender"] };
  });
  await assertAllRejected(context, invalid);
}
