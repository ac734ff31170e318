/** Delays and gaps are allowed, so they explain only a check that failed because of one. */

import { visible } from "@engenho/sdk/internal";
import { hasResult } from "../../stores/driver-calls/driver-call.ts";
import { isChange } from "./compare-positions.ts";
import type { Disagreement } from "./disagreement.ts";
import type { Model } from "./model.ts";
import { methodOf } from "./words.ts";

/** A log is unlikely to be trimmed on purpose while it has fewer records. */
const fewRecords = 100;

/** A handle that closes sooner after a call has not waited for its stream. */
const shortestWaitMs = 1_000;

/** Finds a position that a handle has returned and its stream has not reached. */
export function findStall(model: Model): Disagreement | undefined {
  const byHandle = Map.groupBy(
    model.calls.filter(({ events }) => events),
    ({ handle }) => handle,
  );
  for (const call of model.calls.filter(hasResult)) {
    const position = call.reply?.position;
    const streams = byHandle.get(call.handle) ?? [];
    const stream = streams.at(-1);
    if (position === undefined || stream?.method !== "changes" || stream.thrown) continue;
    if (position <= (stream.events?.at(-1)?.position ?? (stream.argument as bigint))) continue;
    const close = model.calls.find(
      (each) => each.method === "close" && each.handle === call.handle,
    );
    if (close !== undefined && close.startedMs - call.startedMs < shortestWaitMs) continue;
    const write = model.calls.find((each) => each.written && each.reply?.position === position);
    const summary = `\`changes\` did not reach position ${position}, which ${methodOf(call)} had returned`;
    const lastActive = streams.findLast(({ events }) => events?.length);
    const evidence = [write, call, lastActive];
    return { rule: "stall", summary, call: stream, evidence };
  }
  return undefined;
}

/** Finds what made the SDK reload a young store, and reset its watches. */
export function findGap(model: Model): Disagreement | undefined {
  const changes = model.calls.filter((call) => call.handle && isChange(model, call));
  const trimmed = model.calls.find(({ method }) => method === "compact" || method === "replaceAll");
  const until = Math.min(trimmed?.start ?? Infinity, changes[fewRecords]?.start ?? Infinity);
  for (const call of model.calls.filter((each) => hasResult(each) && each.end < until)) {
    if (call.gap !== undefined && until === Infinity) {
      const summary = `\`changes\` reported a gap, although nothing had disturbed the store: ${visible(call.gap)}`;
      return { rule: "gap", summary, call, evidence: changes.slice(-2) };
    }
    if (call.method !== "readAfter") continue;
    const [event] = call.events ?? [];
    const skipped = changes.find(({ end, reply }) => {
      const position = reply?.position ?? -1n;
      const isBefore = event === undefined ? end < call.start : position < event.position;
      return position > (call.argument as bigint) && isBefore;
    });
    if (skipped === undefined) continue;
    const summary = `\`readAfter\` left out the record at position ${skipped.reply?.position}, which ${methodOf(skipped)} had returned, so the store was reloaded`;
    return { rule: "omission", summary, call, event, evidence: [skipped] };
  }
  return undefined;
}
