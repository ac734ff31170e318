/** The resource in which a store that only keeps data remembers the facts of its source. */

import { decodeFacts, nothingSeen } from "../../codec/facts-text.ts";
import { decodeEnvelope, encodeEnvelope, type SnapshotEntry } from "../../codec/index.ts";
import { BackendError, type ResourceRef, type SnapshotFacts } from "../../contract/index.ts";
import { referenceKey } from "../../reference/index.ts";
import { digestOfWork } from "./work.ts";

/** It is not a Kubernetes object. */
export const factsRecordRef: ResourceRef = { kind: "SourceFacts.engenho.dev", name: "source" };

/** Returns the stored envelope of a resource. */
export type FindEnvelope = (ref: ResourceRef) => Uint8Array | undefined;

interface RecordedWork extends ResourceRef {
  /** The `digestOfWork` of what had finished. */
  readonly digest?: unknown;
}

export function isFactsRecord({ kind }: ResourceRef): boolean {
  return kind === factsRecordRef.kind;
}

export function envelopesOf(entries: readonly SnapshotEntry[]): FindEnvelope {
  let byKey: Map<string, Uint8Array> | undefined;
  return (ref) => {
    byKey ??= new Map(entries.map((entry) => [referenceKey(entry.ref), entry.envelope]));
    return byKey.get(referenceKey(ref));
  };
}

/** Leaves out the facts of resources that the store lacks. Undefined if none is left. */
export function recordOf(facts: SnapshotFacts, find: FindEnvelope): SnapshotEntry | undefined {
  const { scope } = facts;
  const finished = (facts.finished ?? []).flatMap((ref): RecordedWork[] => {
    const envelope = find(ref);
    return envelope === undefined ? [] : [{ ...ref, digest: digestOfWork(envelope) }];
  });
  const volumes = heldVolumes(facts, find);
  if (scope === undefined && finished.length === 0 && !volumes?.length) return undefined;
  const metadata = { name: factsRecordRef.name };
  const head = { apiVersion: "engenho.dev/v1", kind: "SourceFacts", metadata };
  const known = { scope, finished: facts.finished && finished, volumes };
  const payload = new TextEncoder().encode(JSON.stringify({ ...head, ...known }));
  const envelope = encodeEnvelope({ ref: factsRecordRef, format: "json", payload });
  return { ref: factsRecordRef, envelope };
}

/** The recorded facts that still hold. Work that was edited since then has not run yet. */
export function recordedFacts(find: FindEnvelope): SnapshotFacts {
  const record = find(factsRecordRef);
  if (record === undefined) return {};
  const facts = decodeRecord(record);
  const finished = facts.finished?.flatMap(({ digest, ...ref }: RecordedWork) => {
    const envelope = find(ref);
    return envelope !== undefined && digestOfWork(envelope) === digest ? [ref] : [];
  });
  const volumes = heldVolumes(facts, find);
  return {
    ...(facts.scope && { scope: facts.scope }),
    ...(finished && { finished }),
    ...(volumes && { volumes }),
  };
}

function decodeRecord(envelope: Uint8Array): SnapshotFacts {
  try {
    return decodeFacts(new TextDecoder().decode(decodeEnvelope(envelope).payload));
  } catch (error) {
    if (BackendError.is(error, "corrupt")) return nothingSeen;
    throw error;
  }
}

function heldVolumes({ volumes }: SnapshotFacts, find: FindEnvelope): SnapshotFacts["volumes"] {
  return volumes?.filter(
    ({ claim, volume }) => find(claim) ?? find({ kind: "PersistentVolume", name: volume }),
  );
}
