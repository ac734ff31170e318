/** Compares the events of `changes` and the records of `readAfter` with the writes. */

import {
  type DriverCall,
  hasResult,
  type Item,
  type LogEvent,
} from "../../stores/driver-calls/driver-call.ts";
import { isChange } from "./compare-positions.ts";
import { type Disagreement, onlyFirst, timeOf } from "./disagreement.ts";
import { matches, type Model, type Version } from "./model.ts";
import { methodOf, nameOf } from "./words.ts";
import { compareValue } from "./wrong-value.ts";

/** A write, and the position by which a stream must have reported it. */
interface DueWrite {
  readonly write: DriverCall;
  readonly position: bigint;
  /** The call that returned the position, if the write's own means nothing to this stream. */
  readonly sync?: DriverCall;
}

export function* compareStreams(model: Model): Generator<Disagreement> {
  const writes = model.calls.filter((call) => call.written && call.handle && hasResult(call));
  for (const stream of model.calls.filter(({ events, isVoid }) => events?.length && !isVoid)) {
    const [disorder] = compareOrder(stream);
    if (disorder !== undefined) {
      yield disorder;
      continue;
    }
    yield* onlyFirst(compareContents(model, stream));
    yield* onlyFirst(findOmissions(model, stream, writes));
  }
}

/** A stream may start early. The SDK ignores those events. */
function eventsOf({ events = [], argument }: DriverCall): LogEvent[] {
  return events.filter(({ position }) => position > (argument as bigint));
}

function* compareOrder(call: DriverCall): Generator<Disagreement> {
  const events = eventsOf(call);
  for (const [index, event] of events.entries()) {
    const last = events[index - 1]?.position;
    if (last === undefined || event.position > last) continue;
    const summary = `${methodOf(call)} returned position ${event.position} after position ${last}: each position must come once, with all of its changes, in ascending order`;
    yield { rule: "order", summary, call, event };
  }
}

/** Every change must be one that was made. A stream may lag, so any earlier version will do. */
function* compareContents(model: Model, call: DriverCall): Generator<Disagreement> {
  for (const event of eventsOf(call)) {
    for (const item of event.items) {
      const made = model.possible(item.key, -2, event.time);
      yield* compareValue(model, call, item, made, event);
    }
  }
}

function* findOmissions(
  model: Model,
  stream: DriverCall,
  writes: readonly DriverCall[],
): Generator<Disagreement> {
  const events = eventsOf(stream);
  const [first] = events;
  if (first === undefined) return;
  const changes = Map.groupBy(
    events.flatMap((event) => event.items.map((item) => ({ event, item }))),
    ({ item }) => item.key,
  );
  const reached = events.at(-1)?.position ?? 0n;
  // The oldest records of a log may be gone. The SDK notices that, and reloads.
  const trimmedTo = stream.method === "readAfter" ? (first.previous ?? first.position - 1n) : -1n;
  for (const due of dueWrites(model, stream, writes)) {
    const { write, position } = due;
    if (position > reached || position <= trimmedTo) continue;
    const event = events.find((each) => each.position >= position) ?? first;
    for (const item of write.method === "replaceAll" ? model.keys : (write.written ?? [])) {
      if (!model.isPlain(item)) continue;
      // A stream may merge a write with later ones, or report a key's present value for it.
      const possible = model.possible(item.key, write.end + 1, Math.max(event.time, write.end));
      const ofKey = changes.get(item.key) ?? [];
      const last = ofKey.findLast((each) => each.event.time <= event.time);
      const isRight =
        last === undefined
          ? mayBeUnchanged(model, item, write, possible)
          : possible.some((version) => matches(last.item, version));
      if (isRight) continue;
      if (last?.event === event && due.sync === undefined)
        yield* compareValue(model, stream, last.item, possible, event);
      yield withCompaction(model, omission(stream, event, item, due), write);
    }
  }
}

/** Whether the key may be as it was at some time before the write, so that no event is needed. */
function mayBeUnchanged(
  model: Model,
  { key }: Item,
  write: DriverCall,
  possible: readonly Version[],
): boolean {
  const isAlone = possible.every(({ call }) => call === write);
  const before = model.possible(key, write.start, write.end).filter(({ call }) => call !== write);
  const isSame = ({ content, isOpaque }: Version): boolean =>
    isOpaque === true || content?.id === possible[0]?.content?.id;
  return !isAlone || before.some(isSame);
}

function dueWrites(model: Model, stream: DriverCall, writes: readonly DriverCall[]): DueWrite[] {
  const syncs = stream.handle?.isPolled
    ? []
    : model.calls.filter(({ method, handle }) => method === "sync" && handle === stream.handle);
  return writes.flatMap((write): DueWrite[] => {
    const own = model.positionFor(write, stream);
    if (own !== undefined)
      return own > (stream.argument as bigint) ? [{ write, position: own }] : [];
    if (write.start < stream.start) return [];
    const sync = syncs.find(({ start }) => start > write.end);
    const position = sync?.reply?.position;
    return sync === undefined || position === undefined ? [] : [{ write, position, sync }];
  });
}

function omission(
  call: DriverCall,
  event: LogEvent | undefined,
  item: Item,
  { write, position, sync }: DueWrite,
): Disagreement {
  const isPut = write.written?.some(({ key, content }) => key === item.key && content);
  const what = `the ${isPut ? "write" : "removal"} of ${nameOf(item)}`;
  const about = [item];
  const written = write.reply?.position ?? 0n;
  if (sync !== undefined && position < written) {
    const summary = `\`sync\` returned position ${position}, which does not include ${what} by another handle`;
    return { rule: "old position", summary, call: sync, about, evidence: [write] };
  }
  const summary = `${methodOf(call)} did not report ${what}, for which ${methodOf(write)} had returned position ${written}`;
  return { rule: "omission", summary, call, event, about, evidence: [write, sync] };
}

/** A stream cannot report what was discarded, but it must say so. */
function withCompaction(model: Model, found: Disagreement, write: DriverCall): Disagreement {
  const compaction = model.calls.find(
    ({ method, start }) => method === "compact" && start > write.end && start < timeOf(found),
  );
  if (compaction === undefined || found.call.method !== "changes") return found;
  const summary = `${found.summary}; if \`compact\` has discarded it, yield a gap`;
  return { ...found, summary, evidence: [...(found.evidence ?? []), compaction] };
}

/**
 * Finds a `sync` that did not move past another handle's write. Handles may count differently, so
 * the proof is that the stream had reached the position before the write began.
 */
export function* compareSyncs(model: Model): Generator<Disagreement> {
  const changes = model.calls.filter((call) => call.handle && isChange(model, call));
  const streams = model.calls.filter(({ method }) => method === "changes");
  for (const sync of model.calls.filter((call) => call.method === "sync" && hasResult(call))) {
    const write = changes.findLast(({ end }) => end < sync.start);
    const [item] = write?.written ?? [];
    const stream = streams.findLast(
      ({ handle, start }) => handle === sync.handle && start < sync.end,
    );
    const position = sync.reply?.position;
    if (!write || !item || !stream || position === undefined || stream.start > write.start)
      continue;
    if (model.possible(item.key, sync.start, sync.end).length > 1) continue;
    const last = stream.events?.findLast(({ time }) => time < write.start);
    if (position > (last?.position ?? (stream.argument as bigint))) continue;
    const summary = `\`sync\` returned position ${position}, which is from before an acknowledged ${methodOf(write)} of ${nameOf(item)}`;
    yield { rule: "old position", summary, call: sync, evidence: [write] };
  }
}
