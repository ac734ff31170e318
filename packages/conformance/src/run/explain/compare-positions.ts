/** Checks that the positions and commit ids of all calls fit one log. */

import {
  type DriverCall,
  hasResult,
  type LogEvent,
  type Reply,
} from "../../stores/driver-calls/driver-call.ts";
import type { Disagreement } from "./disagreement.ts";
import type { Model } from "./model.ts";
import { methodOf, showValue } from "./words.ts";

/** How many of the writes before a call are compared with it. This keeps the work linear. */
const recentWrites = 64;

/** Whether a write has certainly changed the store, and so has a record of its own in the log. */
export function isChange(model: Model, call: DriverCall): boolean {
  const [item] = call.written ?? [];
  if (item === undefined || !hasResult(call) || !model.isPlain(item)) return false;
  return model
    .possible(item.key, call.start, call.end)
    .every(
      (each) => each.call === call || (!each.isOpaque && each.content?.id !== item.content?.id),
    );
}

export function* comparePositions(model: Model): Generator<Disagreement> {
  const changes: DriverCall[] = [];
  const streams = new Map<DriverCall["handle"], DriverCall>();
  for (const call of model.calls.filter(hasResult)) {
    if (call.events?.length) streams.set(call.handle, call);
    const { position, previous } = call.reply ?? {};
    if (position === undefined) continue;
    const isWrite = isChange(model, call);
    if (call.written !== undefined && !isWrite) continue;
    for (const other of changes.slice(-recentWrites).toReversed()) {
      const known = model.positionFor(other, call);
      if (known === undefined) continue;
      // Either position may be the wrong one. The log's own numbers tell which.
      const found = { call, evidence: [other, streams.get(call.handle)] };
      const earlier = `an earlier ${methodOf(other)} had returned position ${known}`;
      if (other.end < call.start && (position < known || (isWrite && position === known))) {
        const summary = `${methodOf(call)} returned position ${position}, although ${earlier}`;
        yield { ...found, rule: "old position", summary };
      } else if (isWrite && previous !== undefined && previous < known && known < position) {
        const summary = `${methodOf(call)} returned previous: ${previous} for position ${position}, although ${earlier}`;
        yield { ...found, rule: "previous", summary };
      }
    }
    if (isWrite) changes.push(call);
  }
}

/** One call's statement about the commit at a position. */
interface Claim {
  readonly call: DriverCall;
  readonly event: LogEvent | undefined;
  readonly position: bigint;
  readonly field: "commitId" | "previousCommitId";
  readonly id: unknown;
}

export function* compareCommitIds(model: Model): Generator<Disagreement> {
  const first = new Map<bigint, Claim>();
  const calls = model.calls.filter((call) => hasResult(call) && call.handle?.isPolled === true);
  for (const claim of calls.toSorted((a, b) => a.end - b.end).flatMap(claimsOf)) {
    const { call, event, position, field, id } = claim;
    const known = first.getOrInsert(position, claim);
    if (known.id === id) continue;
    const summary = `${methodOf(call)} returned ${field} ${showValue(id)} for the commit at position ${position}, but ${methodOf(known.call)} had returned ${known.field} ${showValue(known.id)} for it`;
    yield { rule: field, summary, call, event, evidence: [known.call] };
  }
}

function claimsOf(call: DriverCall): Claim[] {
  const claims = (reply: Reply | undefined, event?: LogEvent): Claim[] => {
    if (reply?.position === undefined) return [];
    const { position, previous = position - 1n, commitId, previousCommitId } = reply;
    return [
      { call, event, position, field: "commitId", id: commitId },
      { call, event, position: previous, field: "previousCommitId", id: previousCommitId },
    ];
  };
  const all = call.events?.flatMap((event) => claims(event, event)) ?? claims(call.reply);
  return all.filter(({ id }) => id !== undefined);
}
