/** SNAP: what is refused, whole, before anything changes. */

import {
  type ErrorCode,
  encodeEnvelope,
  encodeSnapshot,
  type ResourceRef,
  type SnapshotEntry,
  type StoreBackend,
} from "@engenho/sdk";
import { fail } from "../../checkers/assertions.ts";
import { concat, CborSpelling } from "../../fixtures/cbor-spellings.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { Fixtures, fixturesOf, nativeManifest } from "../../fixtures/fixtures.ts";
import { maxBodyBytesOf, takesClusterScope } from "../../fixtures/kind-claims.ts";
import { largestTriedBody, limitedKinds } from "../../fixtures/large-manifests.ts";
import { calm, follow, load, mark, scripted } from "../../scenarios/index.ts";
import type { Act } from "../../scenarios/steps/act.ts";
import { snapshotEntry } from "../../fixtures/snapshot-entry.ts";
import { snapshotMust } from "../chapters.ts";
import { hostileSnapshots } from "./hostile-bytes.ts";
import type { Requirement } from "../requirement.ts";
import { restores } from "../../fixtures/snapshot-claims.ts";

export const snapshotRefusalRequirements: readonly Requirement[] = [
  snapshotMust({
    id: "SNAP-008",
    title:
      "A restore rejects bytes that are not a snapshot (empty, truncated, with trailing data, of the wrong shape, or tagged) with `corrupt` and outcome `none`. Nothing changes and no event is sent.",
    why: "Restoring a truncated download must not leave the store empty or half restored.",
    fix: "Decode and validate the whole snapshot before the first change.",
    appliesTo: restores,
    check: otherBytesAreRefused,
  }),
  snapshotMust({
    id: "SNAP-009",
    title:
      "A snapshot with one invalid entry (a duplicate reference, a mismatched or unreadable envelope, a path traversal) is rejected as a whole, and the error names the entry.",
    why: "Replacing a complete store with part of a backup loses data.",
    fix: "Before writing anything, validate each entry's reference and envelope, and check for duplicates.",
    appliesTo: restores,
    check: oneBadEntryIsRefused,
  }),
  snapshotMust({
    id: "SNAP-010",
    title:
      "If a snapshot has a few invalid entries, the error names all of them, not only the first.",
    why: "A person who repairs a snapshot needs to see all of its problems at once.",
    fix: "Collect the invalid entries, and name up to ten in the message.",
    appliesTo: restores,
    check: everyBadEntryIsNamed,
  }),
  snapshotMust({
    id: "SNAP-021",
    title:
      "A snapshot with an entry in an undeclared format is rejected as a whole with `unsupported_format`.",
    why: "The store would contain a resource that no client can read or write.",
    fix: "Check each envelope's format against `capabilities.formats` before writing anything.",
    appliesTo: restores,
    check: unknownFormatsAreRefused,
  }),
  snapshotMust({
    id: "SNAP-022",
    title:
      "A snapshot with a payload larger than `maxBodyBytes` is rejected as a whole with `too_large`.",
    why: "A restore must not bypass the limit that `apply` enforces.",
    fix: "Check the payload length of every entry. Use the kind's own limit if it has one.",
    appliesTo: (...setup) =>
      restores(setup[0]) &&
      maxBodyBytesOf(setup[0], new Fixtures(...setup).kind) <= largestTriedBody,
    check: largePayloadsAreRefused,
  }),
  snapshotMust({
    id: "SNAP-023",
    title:
      "A restore promptly rejects malicious input (huge declared lengths, deep nesting, reserved or unterminated values) with `corrupt`, wherever it appears in the snapshot.",
    why: "A few untrusted bytes must not exhaust the process's memory or CPU time.",
    fix: "Decode with the SDK's reader. Or compare declared lengths with the remaining input, and limit the nesting depth.",
    appliesTo: restores,
    check: hostileBytesAreRefused,
  }),
];

const cbor = new CborSpelling();

/** A snapshot that must be refused, and how. */
interface Refusal {
  readonly what: string;
  readonly snapshot: Uint8Array;
  readonly code: ErrorCode;
  /** Texts that the message must have, in lower case. */
  readonly mentions?: readonly string[];
}

/** Fails unless each is refused, and neither the store nor a watch shows anything of it. */
function assertAllRefused(context: CheckContext, refusals: readonly Refusal[]): Promise<void> {
  const steps = refusals.map(
    ({ what, snapshot, code, mentions = [] }): Act =>
      async (life, random) => {
        life.say(`restore ${what}`);
        const { message } = await life.refused(
          `restore of ${what}`,
          life.backend.restore(snapshot),
          [code],
        );
        for (const text of mentions)
          if (!message.toLowerCase().includes(text))
            fail(`restore of ${what}: the message should mention "${text}", it is: ${message}`);
        await mark(life, random, 1);
      },
  );
  return scripted(calm, [load, 2], follow, ...steps, [load, 3])(context);
}

function validEntries(backend: StoreBackend): readonly SnapshotEntry[] {
  const fixtures = fixturesOf(backend);
  return ["valid-1", "valid-2"].map((name) => snapshotEntry(fixtures.manifest({ name })));
}

async function otherBytesAreRefused(context: CheckContext): Promise<void> {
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
    "one byte behind the end": concat([valid, Uint8Array.of(0x00)]),
    "two snapshots in a row": concat([valid, valid]),
    "a map in place of the array": cbor.map([]),
    null: cbor.nothing(),
    "an entry that is a reference": cbor.array([ref]),
    "an entry without an envelope": only(ref),
    "an entry of three parts": only(ref, envelope, envelope),
    "an entry in reverse": only(envelope, ref),
    "an envelope that is text": only(ref, cbor.text("envelope")),
    "an envelope that is no byte string but a map": only(ref, entry.envelope),
    "a reference without a name": only(cbor.map([["kind", cbor.text("Pod")]]), envelope),
    "a reference with a name twice": only(twice(entry.ref), envelope),
    "a tag on the array": concat([Uint8Array.of(0xd9, 0xd9, 0xf7), valid]),
    "another tag than 64 on the bytes": only(ref, concat([Uint8Array.of(0xd8, 65), envelope])),
    "a text that is not UTF-8": only(cbor.map([["kind", Uint8Array.of(0x61, 0xff)]]), envelope),
  };
  await assertAllRefused(context, [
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

async function oneBadEntryIsRefused(context: CheckContext): Promise<void> {
  const fixtures = fixturesOf(context.backend);
  const offender = snapshotEntry(fixtures.manifest({ name: "offender" }));
  const namesake = snapshotEntry(fixtures.manifest({ name: "offender", namespace: "another" }));
  const stranger = snapshotEntry(fixtures.manifest({ name: "stranger" }));
  const ref = fixtures.ref("offender/../../x");
  const { kind, name } = offender.ref;
  const bare = takesClusterScope(context.capabilities, kind) ? { kind, name } : offender.ref;
  const having = (envelope: Uint8Array): readonly SnapshotEntry[] => [{ ...offender, envelope }];
  const bad: readonly (readonly [string, readonly SnapshotEntry[], ErrorCode])[] = [
    ["a reference twice", [offender, offender], "corrupt"],
    ["an envelope of another resource", having(stranger.envelope), "corrupt"],
    ["an envelope of another namespace", having(namesake.envelope), "corrupt"],
    ["no namespace beside its envelope", [{ ...namesake, ref: bare }], "corrupt"],
    ["an envelope that is cut short", having(offender.envelope.slice(0, -1)), "corrupt"],
    ["an empty envelope", having(new Uint8Array()), "corrupt"],
    ["a traversal", [snapshotEntry(nativeManifest(ref))], "invalid_reference"],
  ];
  await assertAllRefused(
    context,
    bad.map(([what, entries, code]) => ({
      what: `a snapshot with ${what}`,
      snapshot: encodeSnapshot([...validEntries(context.backend), ...entries]),
      code,
      mentions: code === "invalid_reference" ? ["offender", "traversal"] : ["offender"],
    })),
  );
}

async function everyBadEntryIsNamed(context: CheckContext): Promise<void> {
  const fixtures = fixturesOf(context.backend);
  const bad = ["first-offender", "second-offender", "third-offender"].map((name) => ({
    ref: fixtures.ref(name),
    envelope: new Uint8Array(1),
  }));
  await assertAllRefused(context, [
    {
      what: "a snapshot with three bad entries",
      snapshot: encodeSnapshot([...validEntries(context.backend), ...bad]),
      code: "corrupt",
      mentions: bad.map(({ ref }) => ref.name),
    },
  ]);
}

async function unknownFormatsAreRefused(context: CheckContext): Promise<void> {
  const fixtures = fixturesOf(context.backend);
  const { ref, body } = fixtures.manifest({ name: "offender" });
  const envelope = encodeEnvelope({ ref, format: "x-unknown", payload: body });
  await assertAllRefused(context, [
    {
      what: "a snapshot with an entry in the format x-unknown",
      snapshot: encodeSnapshot([...validEntries(context.backend), { ref, envelope }]),
      code: "unsupported_format",
      mentions: ["offender"],
    },
  ]);
}

async function hostileBytesAreRefused(context: CheckContext): Promise<void> {
  const ref = fixturesOf(context.backend).ref("offender");
  const refusals = hostileSnapshots(ref).map(({ what, snapshot }) => ({
    what,
    snapshot,
    code: "corrupt",
  }));
  await assertAllRefused(context, refusals);
}

async function largePayloadsAreRefused(context: CheckContext): Promise<void> {
  const { backend, capabilities } = context;
  const fixtures = fixturesOf(backend);
  const refs = limitedKinds(backend).map(({ ref }) => ref);
  const refusals = [fixtures.ref("offender"), ...refs].map((ref) => {
    const payload = new Uint8Array(maxBodyBytesOf(capabilities, ref.kind) + 1).fill(0x20);
    const snapshot = encodeSnapshot([
      ...validEntries(backend),
      { ref, envelope: encodeEnvelope({ ref, payload }) },
    ]);
    const what = `a snapshot with one byte too many in a payload of a ${ref.kind}`;
    return { what, snapshot, code: "too_large", mentions: ["offender"] };
  });
  await assertAllRefused(context, refusals);
}
