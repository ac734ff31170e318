/** SNAP: what a snapshot is. */

import { decodeSnapshot, referenceKey, type StoreBackend } from "@engenho/sdk";
import { assertBytes, fail } from "../../harness/assertions.ts";
import type { CheckContext } from "../../harness/check-context.ts";
import { fixturesOf } from "../../harness/fixtures.ts";
import {
  alike,
  everyFormat,
  fill,
  move,
  scripted,
  snapshot,
  write,
} from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { unusualEnvelope } from "../unusual-envelope.ts";
import { snapshots } from "../../harness/snapshot-claims.ts";
import { snapshotMust } from "./must.ts";

export const snapshotFormatRequirements: readonly Requirement[] = [
  snapshotMust({
    id: "SNAP-001",
    title: "The snapshot of an empty store is the empty CBOR array, the byte 80.",
    why: "A backup of an empty store is still a backup, and must restore to nothing.",
    fix: "Write the empty array rather than no bytes.",
    appliesTo: snapshots,
    check: emptyStoreIsAnEmptyArray,
  }),
  snapshotMust({
    id: "SNAP-002",
    title:
      "A snapshot is a CBOR array of `[ref, envelope]` in deterministic encoding, ordered by kind, namespace (none first) and name, each by its UTF-8 bytes; its envelopes are what `get` returns as `native`.",
    why: "Snapshots are compared by their hash across backends and implementations, which takes one encoding and one order.",
    fix: "Use the SDK's `encodeSnapshot`, which sorts; a CBOR library's defaults are seldom deterministic.",
    appliesTo: snapshots,
    check: entriesAreOrdered,
  }),
  snapshotMust({
    id: "SNAP-003",
    title: "Stores with the same resources give the same snapshot bytes, whatever happened before.",
    why: "Replicas prove that they agree by equal snapshots, and revisions or times in one break that.",
    fix: "Leave revisions, timestamps and the order of insertion out of it.",
    appliesTo: snapshots,
    check: scripted([write, 20], snapshot, move, snapshot),
  }),
];

async function emptyStoreIsAnEmptyArray({ backend }: CheckContext): Promise<void> {
  assertBytes(await backend.snapshot(), Uint8Array.of(0x80), "snapshot of a fresh store");
  const { ref, format, body } = fixturesOf(backend).manifest({ name: "gone" });
  await backend.apply(format, body);
  await backend.delete(ref);
  assertBytes(
    await backend.snapshot(),
    Uint8Array.of(0x80),
    "snapshot of a store that has become empty",
  );
}

async function entriesAreOrdered(context: CheckContext): Promise<void> {
  await scripted(fill, everyFormat("reads"), [alike("name"), 100], snapshot)(context);
  await envelopesAreNotRespelled(context.backend);
}

async function envelopesAreNotRespelled(backend: StoreBackend): Promise<void> {
  const { capabilities } = backend;
  const fixtures = fixturesOf(backend);
  const isTaken = fixtures.isBrought
    ? fixtures.kindIn("native") !== undefined
    : fixtures.takesAnything("native");
  if (!isTaken || capabilities.fidelity !== "bytes") return;
  const { ref, format, body } = unusualEnvelope(backend);
  await backend.apply(format, body);
  const entries = decodeSnapshot(await backend.snapshot());
  const written = entries.find((entry) => referenceKey(entry.ref) === referenceKey(ref));
  assertBytes(
    written?.envelope ?? fail("an envelope in an unusual spelling is missing in the snapshot"),
    (await backend.get(ref, "native")).body,
    "snapshot's envelope that was applied in an unusual spelling",
  );
}
