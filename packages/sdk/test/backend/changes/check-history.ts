/**
 * Records the results that clients of a shared system get, and checks them against the system's
 * history.
 */

import { BackendError, referenceKey, type StoreBackend, type WatchEvent } from "@engenho/sdk";
import { body, ref } from "../support.ts";
import type { LateWrite, SharedSystem, State } from "./shared-system.ts";

/** One call, its result, and the range of system positions during it. */
export interface CallRecord {
  readonly call: Call;
  /** The result or the error code, as one word. */
  readonly answer: string;
  readonly outcome?: string | undefined;
  readonly revision?: string | undefined;
  readonly bytes?: string | undefined;
  readonly from: number;
  readonly to: number;
  /** By the system's clock. */
  readonly began: number;
  readonly ended: number;
}

export interface Call {
  readonly verb: "apply" | "create" | "replace" | "delete" | "deleteOver" | "get" | "list";
  readonly name: string;
  readonly payload: string;
  readonly ifRevision?: string | undefined;
}

const show = (envelope: Uint8Array = new Uint8Array()): string =>
  Buffer.from(envelope).toString("base64");

/** The context for checking a result. */
export interface CheckContext {
  /** The first position that may explain it. */
  readonly seen: number;
  /** Whether a write's reported operation must be exact. */
  readonly isExact: boolean;
  /** What writes of unknown outcome expected. */
  readonly indeterminate: ReadonlySet<string | undefined>;
}

/** Makes a call and records its result. */
export async function perform(
  backend: StoreBackend,
  system: SharedSystem,
  call: Call,
): Promise<CallRecord> {
  const from = system.head;
  const began = system.now++;
  const answer = await answerOf(backend, call).catch((error: unknown) => {
    if (!BackendError.is(error)) throw error;
    return { answer: error.code, outcome: error.outcome };
  });
  return { call, ...answer, from, to: system.head, began, ended: system.now++ };
}

async function answerOf(
  backend: StoreBackend,
  { verb, name, payload, ifRevision }: Call,
): Promise<Pick<CallRecord, "answer" | "revision" | "bytes">> {
  const options = ifRevision === undefined ? {} : { ifRevision: ifRevision as never };
  if (verb === "get") {
    const { revision, body: bytes } = await backend.get(ref(name), "native");
    return { answer: "found", revision, bytes: show(bytes) };
  }
  if (verb === "list") {
    const { items } = await backend.list("Job", undefined, "native");
    return { answer: "listed", bytes: items.map(({ revision }) => revision).join() };
  }
  if (verb === "delete" || verb === "deleteOver") {
    await backend.delete(ref(name), options);
    return { answer: "deleted" };
  }
  const { operation, revision } = await backend.apply("native", body(name, payload), options);
  return { answer: operation, revision };
}

/**
 * Returns a problem unless some moment during the call explains its result. With read-your-writes,
 * any moment since the client's previous observation may explain it, and a write's reported
 * operation may be inexact.
 */
export function unexplained(
  record: CallRecord,
  system: SharedSystem,
  { seen, isExact, indeterminate }: CheckContext,
): string | undefined {
  const { call, answer, outcome } = record;
  const complain = (why: string): string => `${JSON.stringify(record)}: ${why}`;
  if (["created", "replaced", "deleted"].includes(answer))
    return writeFault(record, system, { isExact, indeterminate }, complain);
  const isRefused = answer === "internal" || answer === "unavailable" || answer === "closed";
  if (outcome === "unknown" || isRefused) return undefined;
  for (let position = seen; position <= record.to; position++) {
    if (isExplainedBy(record, system.at(position))) return undefined;
  }
  return complain(`no state from ${seen} to ${record.to} explains ${call.verb}`);
}

function isExplainedBy({ call, answer, revision, bytes }: CallRecord, state: State): boolean {
  const present = state.get(referenceKey(ref(call.name)));
  switch (answer) {
    case "unchanged":
      return (
        holds(call, present?.revision) &&
        present !== undefined &&
        present.revision === revision &&
        show(present.envelope) === show(body(call.name, call.payload))
      );
    case "conflict":
      return !holds(call, present?.revision);
    case "not_found":
      return present === undefined;
    case "found":
      return (
        present !== undefined && present.revision === revision && show(present.envelope) === bytes
      );
    case "listed":
      return bytes === inOrder(state).join();
    default:
      return false;
  }
}

function holds({ ifRevision }: Call, present: string | undefined): boolean {
  return ifRevision === undefined || ifRevision === (present ?? "absent");
}

/**
 * Returns a problem if a timed-out write took effect after a later one was acknowledged. Its
 * expected revision should prevent that. An expected absence cannot, because a resource can become
 * absent again.
 */
export function lateFault(
  { ref: late, expected, givenUpAt, landedAt }: LateWrite,
  answers: readonly CallRecord[],
): string | undefined {
  if (expected === "absent" || expected === undefined) return undefined;
  const acknowledged = new Set(["created", "replaced", "deleted", "unchanged"]);
  const overtaken = answers.find(
    ({ call, answer, began, ended }) =>
      call.verb !== "get" &&
      call.verb !== "list" &&
      referenceKey(ref(call.name)) === referenceKey(late) &&
      acknowledged.has(answer) &&
      began > givenUpAt &&
      ended < landedAt,
  );
  if (overtaken === undefined) return undefined;
  return `a write given up at ${givenUpAt} landed at ${landedAt}, after ${JSON.stringify(overtaken)}`;
}

/**
 * A successful write must match one transaction of the system, including the previous state that
 * its result implies.
 */
function writeFault(
  { call, answer, revision, from, to }: CallRecord,
  system: SharedSystem,
  { isExact, indeterminate }: Pick<CheckContext, "isExact" | "indeterminate">,
  complain: (why: string) => string,
): string | undefined {
  const key = referenceKey(ref(call.name));
  const mine = system.log.filter(
    ({ position, ref: other, entry }) =>
      position > from &&
      position <= to &&
      referenceKey(other) === key &&
      entry?.revision === revision,
  );
  const isFault = (position: number): string | undefined => {
    const before = system.at(position - 1).get(key);
    const wanted = body(call.name, call.payload);
    if (!holds(call, before?.revision)) return "its condition did not hold";
    if (!isExact) return undefined;
    if (answer === "deleted") return before === undefined ? "nothing was there" : undefined;
    if ((before === undefined) !== (answer === "created")) return `it was not ${answer}`;
    // The same bytes may be written again in order to fence an earlier write.
    const isSame = before !== undefined && show(before.envelope) === show(wanted);
    return isSame && !indeterminate.has(before.revision) ? "it was unchanged" : undefined;
  };
  const faults = mine.map(({ position }) => isFault(position));
  if (faults.includes(undefined)) return undefined;
  return complain(faults[0] ?? "the system has no such transaction");
}

function inOrder(state: State): readonly string[] {
  const entries = [...state.values()].sort((a, b) => (a.ref.name < b.ref.name ? -1 : 1));
  return entries.map(({ revision }) => revision);
}

/**
 * Returns a problem unless, between resets, the watch shows one real state followed by every later
 * change in order. A complete watch must end at the current state.
 */
export function watchFault(
  events: readonly WatchEvent[],
  system: SharedSystem,
  isComplete = true,
): string | undefined {
  const segments: WatchEvent[][] = [[]];
  for (const event of events) {
    if (event.type === "reset") segments.push([]);
    else segments.at(-1)?.push(event);
  }
  const faults = segments.map((segment, index) =>
    segmentFault(segment, system, isComplete && index === segments.length - 1),
  );
  return faults.find((fault) => fault !== undefined);
}

function segmentFault(
  events: readonly WatchEvent[],
  system: SharedSystem,
  isLast: boolean,
): string | undefined {
  const end = events.findIndex(({ type }) => type === "bookmark");
  if (end === -1) return isLast ? "the last replay has no end" : undefined;
  const lines = events.flatMap((event) => ("resource" in event ? [line(event)] : []));
  const replayed = lines.slice(0, end).join();
  for (let start = 0; start <= system.head; start++) {
    const view = inOrder(system.at(start)).map((revision) => `added ${revision}`);
    if (view.join() !== replayed) continue;
    const live = linesAfter(start, system);
    const delivered = lines.slice(end);
    if (isLast ? live.join() === delivered.join() : live.join().startsWith(delivered.join()))
      return undefined;
  }
  return `no state and the changes after it are ${JSON.stringify(lines)}, ${end} of them replayed`;
}

function line({
  type,
  resource,
}: WatchEvent & { readonly resource: { readonly revision: string } }): string {
  return `${type} ${resource.revision}`;
}

function linesAfter(start: number, system: SharedSystem): readonly string[] {
  return system.log
    .filter(({ position }) => position > start)
    .flatMap(({ position, ref: other, entry }) => {
      const before = system.at(position - 1).get(referenceKey(other));
      if (entry === undefined) return before === undefined ? [] : [`deleted ${before.revision}`];
      return [`${before === undefined ? "added" : "modified"} ${entry.revision}`];
    });
}
