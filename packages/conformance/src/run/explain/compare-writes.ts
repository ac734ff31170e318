/** Compares what a write says about the previous value with the map. */

import { BackendError, ForeignObjectError } from "@engenho/sdk";
import { preconditionsOf } from "../../checks/fixtures/kind-capabilities.ts";
import {
  type DriverCall,
  hasResult,
  type Item,
  overlaps,
} from "../../stores/driver-calls/driver-call.ts";
import type { Disagreement } from "./disagreement.ts";
import type { Model, Version } from "./model.ts";
import { methodOf, nameOf, showValue } from "./words.ts";

export function* compareWrites(model: Model): Generator<Disagreement> {
  /** For each key and version, the conditional write that must have replaced it. */
  const successors = new Map<string, DriverCall>();
  for (const call of model.calls) {
    const [item] = call.written ?? [];
    if (call.reply?.isConflictText) {
      const summary = `${methodOf(call)} returned "conflict": throw a \`BackendError\` with that code`;
      yield { rule: "returned conflict", summary, call, about: call.written ?? [] };
    }
    if (item === undefined || call.method === "replaceAll" || !model.isPlain(item)) continue;
    const before = predecessorsOf(model, call, item);
    if (before.some(({ isOpaque }) => isOpaque)) continue;
    const found = { call, about: [item] };
    const what = `${methodOf(call)} ${item.content ? "stored" : "removed"} ${nameOf(item)}`;
    const expected = call.method === "create" ? "absent" : call.expected;
    const matching = before.filter((version) => mayMatch(expected, version));

    if (isConflict(call)) {
      const miss = missAfterRefusal(model, call, item);
      if (miss !== undefined) {
        const summary = `\`create\` returned false for ${nameOf(item)}, which ${methodOf(miss)} then did not find: return false only if the key exists, and throw if the server says to try again`;
        yield { ...found, rule: "false conflict", summary, evidence: [miss] };
      }
      if (!before.every((version) => mustMatch(expected, version))) continue;
      if (!isUndisturbed(model, call) || mayHaveCreated(model, call, item)) continue;
      const answer = call.thrown ? "reported a conflict" : "did not return true";
      const why = expected === undefined ? "nothing was expected" : `it ${stateOf(before)}`;
      const summary = `${methodOf(call)} ${answer} for ${nameOf(item)}, although ${why}${call.expected === undefined ? "" : ", as expected"}`;
      yield { ...found, rule: "false conflict", summary };
    } else if (hasResult(call) && mustCheck(model, call, item)) {
      const condition = call.expected && ` and \`expected\` was ${showValue(expected)}`;
      const done = call.method === "create" ? `\`create\` returned true for ${nameOf(item)}` : what;
      if (matching.length === 0) {
        const summary = `${done}, although it ${stateOf(before)}${condition ?? ""}`;
        yield { ...found, rule: "ignored condition", summary };
      } else if (matching.length === 1 && matching[0]?.outcome === "done") {
        const id = `${item.key} ${matching[0].start}`;
        const rival = successors.get(id);
        successors.set(id, call);
        const summary = `${done}, although an overlapping ${rival?.method} also succeeded, and both expected ${showValue(expected)}`;
        if (rival) yield { ...found, rule: "two winners", summary, evidence: [rival] };
      }
    }

    const replaced = call.reply?.replaced;
    if (typeof replaced !== "boolean" || call.end > model.firstFaultAt) continue;
    if (before.some(({ content }) => (content !== undefined) === replaced)) continue;
    const summary = `${what} and returned replaced: ${replaced}, although it ${replaced ? "did not exist" : "existed"}`;
    yield { ...found, rule: "replaced", summary };
  }
}

/** The versions that a write can have found. Positions tell the order of overlapping writes. */
function predecessorsOf(model: Model, call: DriverCall, { key }: Item): Version[] {
  const versions = model.possible(key, call.start, call.end).filter((each) => each.call !== call);
  const own = call.reply?.position;
  if (own === undefined || versions.length <= 1 || !call.handle?.isPolled) return versions;
  const positionOf = (version: Version): bigint | undefined =>
    version.call === undefined ? -1n : model.positionFor(version.call, call);
  const positions = versions.map(positionOf);
  // A write that changes nothing can share a position, and an unknown one has none.
  if (positions.includes(undefined) || new Set([own, ...positions]).size <= versions.length)
    return versions;
  const earlier = versions.filter((each) => (positionOf(each) ?? own) < own);
  const [last] = earlier.toSorted((a, b) => Number((positionOf(b) ?? 0n) - (positionOf(a) ?? 0n)));
  return last === undefined ? versions : [last];
}

function isConflict(call: DriverCall): boolean {
  if (call.method === "create") return hasResult(call) && call.reply?.created !== true;
  const error = call.thrown?.error;
  return BackendError.is(error, "conflict") && !(error instanceof ForeignObjectError);
}

/** A system may report a conflict with any concurrent transaction, or with a resent request. */
function isUndisturbed(model: Model, call: DriverCall): boolean {
  const isRival = (other: DriverCall): boolean =>
    other.written !== undefined && overlaps(call, other) && !call.batch?.includes(other);
  return call.end < model.firstFaultAt && !model.calls.some(isRival);
}

/** A read that lacks a key which `create` has just called taken, although none was removed. */
function missAfterRefusal(model: Model, call: DriverCall, { key }: Item): DriverCall | undefined {
  if (call.reply?.created !== false) return undefined;
  const read = model.calls.find(
    (each) => each.start > call.end && hasResult(each) && shows(each, key) !== undefined,
  );
  if (read === undefined || shows(read, key) || read.end >= model.endsAt) return undefined;
  // After a removal the key may be gone, and after a successful `create` the read is wrong.
  const isInDoubt = ({ call: write, content, outcome, start }: Version): boolean =>
    write !== undefined && start < read.end && (content === undefined || outcome === "done");
  return model.versionsOf(key).some(isInDoubt) ? undefined : read;
}

/** Whether a `get` or `list` has found the key. Undefined if it says nothing about it. */
function shows(
  { method, target, found, argument, reply }: DriverCall,
  key: string,
): boolean | undefined {
  if (method === "get" && target?.key === key) return found?.[0]?.content !== undefined;
  if (method !== "list" || key <= String(argument) || reply?.keys === undefined) return undefined;
  return reply.keys.includes(key) || (reply.more ? undefined : false);
}

/** A client that sends a `create` twice may return false, but the object then exists. */
function mayHaveCreated(model: Model, call: DriverCall, { key, content }: Item): boolean {
  if (call.reply?.created !== false) return false;
  const next = model.calls.find(
    ({ start, target, written = [] }) =>
      start > call.end && [target, ...written].some((item) => item?.key === key),
  );
  return next?.found === undefined || next.found[0]?.content?.id === content?.id;
}

/** Only a driver that shares its system checks `expected`, and only as far as it declares. */
function mustCheck({ capabilities }: Model, call: DriverCall, { ref }: Item): boolean {
  if (call.method === "create") return true;
  if (ref === undefined || call.expected === undefined || !call.handle?.isFollowed) return false;
  const putKind = call.expected === "absent" ? "create" : "replace";
  const needed = call.method === "remove" ? "delete" : putKind;
  return preconditionsOf(capabilities, ref.kind).includes(needed);
}

function mustMatch(expected: string | undefined, { content, revision }: Version): boolean {
  return expected === undefined || expected === (content === undefined ? "absent" : revision);
}

function mayMatch(expected: string | undefined, version: Version): boolean {
  const isUnknown = version.content !== undefined && version.revision === undefined;
  return mustMatch(expected, version) || (isUnknown && expected !== "absent");
}

function stateOf(versions: readonly Version[]): string {
  const { content, revision } = versions.findLast(({ outcome }) => outcome === "done") ?? {};
  if (content === undefined) return "did not exist";
  return revision === undefined ? "existed" : `had revision ${showValue(revision)}`;
}
