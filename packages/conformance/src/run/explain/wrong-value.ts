/** Says where a value came from that a key cannot have had. */

import { BackendError } from "@engenho/sdk";
import { wasModified } from "../../stores/driver-calls/content.ts";
import type { DriverCall, Item, LogEvent } from "../../stores/driver-calls/driver-call.ts";
import type { Disagreement } from "./disagreement.ts";
import { matches, type Model, type Version } from "./model.ts";
import { describeDifference, methodOf, nameOf, showValue } from "./words.ts";

/** Compares what a call returned for one key with the versions that are possible. */
export function* compareValue(
  model: Model,
  call: DriverCall,
  item: Item,
  possible: readonly Version[],
  event?: LogEvent,
): Generator<Disagreement> {
  if (!model.isPlain(item)) return;
  if (!possible.some((version) => matches(item, version))) {
    const time = event?.time ?? call.end;
    yield { call, event, about: [item], ...traceValue(model, call, item, possible, time) };
  } else if (item.ref !== undefined && item.content !== undefined && wasModified(item.content)) {
    const summary = `the envelope of ${nameOf(item)} was overwritten after ${methodOf(call)} had returned it`;
    yield { call, event, about: [item], rule: "modified bytes", summary };
  }
}

function traceValue(
  model: Model,
  call: DriverCall,
  item: Item,
  possible: readonly Version[],
  time: number,
): Omit<Disagreement, "call"> {
  const { content } = item;
  const [reader, name] = [methodOf(call), nameOf(item)];
  const current = possible.findLast(({ outcome }) => outcome === "done");
  const writer = methodOf(current?.call);
  const isSource = (version: Version): boolean =>
    version.start < time && version.content?.id === content?.id;
  const source = possible.findLast(isSource) ?? model.versionsOf(item.key).findLast(isSource);
  const evidence = [source?.call, current?.call];

  if (content === undefined) {
    const verb = call.events !== undefined ? "reported the removal of" : "did not return";
    return {
      rule: "missing",
      summary: `${reader} ${verb} ${name}, which ${writer} had stored`,
      evidence: source?.outcome === "refused" ? evidence : [],
    };
  }
  if (source !== undefined && possible.includes(source)) {
    const verb = source.call?.reply?.revision === undefined ? "was given" : "returned";
    const summary = `${reader} returned ${name} with revision ${showValue(item.revision)}, but ${methodOf(source.call)} ${verb} revision ${showValue(source.revision)}`;
    return { rule: "revision", summary, evidence };
  }
  if (source?.outcome === "refused") {
    const summary = `${methodOf(source.call)} ${refusalOf(source.call)}, but stored ${name}: ${reader} returned that version`;
    return { rule: "refused write", summary, evidence };
  }
  if (source !== undefined && current?.content === undefined) {
    const summary = `${reader} returned ${name}, although ${writer} should have removed it`;
    return { rule: "removed", summary, evidence };
  }
  if (source !== undefined) {
    const given = current?.call?.written?.find(({ key }) => key === item.key)?.revision;
    const isRevisionNew =
      item.revision !== undefined && item.revision === (current?.revision ?? given);
    const summary = isRevisionNew
      ? `${reader} returned an old envelope of ${name}, with the revision of the last ${writer}`
      : `${reader} returned an old version of ${name}, although a later ${writer} had resolved`;
    return { rule: "old version", summary, evidence };
  }
  const other = model.keys.find(({ key }) => model.versionsOf(key).some(isSource));
  if (other !== undefined) {
    const what = item.ref === undefined ? "bytes" : "envelope";
    const summary = `${reader} returned the ${what} of ${nameOf(other)} as ${name}`;
    return { rule: "other key", summary, about: [item, other] };
  }
  const written = possible.findLast((each) => each.content !== undefined);
  if (written?.content !== undefined) {
    const summary = `${reader} returned other bytes for ${name} than ${methodOf(written.call)} was given: ${describeDifference(content, written.content)}`;
    return { rule: "other bytes", summary };
  }
  const state = current?.call === undefined ? "was never written to this store" : "was removed";
  const what = content.length ? "" : `${content.length === 0 ? "0 bytes" : content.id} for `;
  return { rule: "not written", summary: `${reader} returned ${what}${name}, which ${state}` };
}

function refusalOf(call: DriverCall | undefined): string {
  if (call?.thrown === undefined) return `returned ${showValue(call?.reply?.created)}`;
  const { error } = call.thrown;
  if (BackendError.is(error, "conflict")) return "reported a conflict";
  return "threw an error with outcome `none`";
}
