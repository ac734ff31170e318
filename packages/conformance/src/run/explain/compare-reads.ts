/** Compares `load`, `read`, `get` and `list` with the map. */

import { visible } from "@engenho/sdk/internal";
import { plural } from "../../checks/scenarios/plural.ts";
import { type DriverCall, hasResult, type Item } from "../../stores/driver-calls/driver-call.ts";
import type { Disagreement } from "./disagreement.ts";
import { matches, type Model, type Version } from "./model.ts";
import { methodOf, nameOf, showValue } from "./words.ts";
import { compareValue } from "./wrong-value.ts";

export function* compareReads(model: Model): Generator<Disagreement> {
  // In order, so that of the keys which a page lacks, the first is reported.
  const keys = model.keys.toSorted((a, b) => (a.key < b.key ? -1 : 1));
  for (const call of model.calls.filter(hasResult)) {
    if (call.method === "list") yield* compareList(model, call, keys);
    if (call.found === undefined) continue;
    // Of two entries with one reference, the SDK keeps the last.
    const found = new Map(call.found.map((item) => [item.key, item]));
    const missing = call.method === "load" ? keys.filter(({ key }) => !found.has(key)) : [];
    // Of several wrong values, a small one is the easiest to read.
    const bySize = [...found.values()].toSorted(
      (a, b) => (a.content?.length ?? 0) - (b.content?.length ?? 0),
    );
    const possible = ({ key }: Item): Version[] => model.possible(key, call.start, call.end);
    for (const item of bySize) yield* compareValue(model, call, item, possible(item));
    const lost = missing.flatMap((item) => [...compareValue(model, call, item, possible(item))]);
    const total = found.size + lost.length;
    const repeats = call.found.length - found.size;
    const repeated =
      repeats > 0
        ? `, and ${plural(repeats, "duplicate")}: if it reads pages, continue in exactly the order that they are sorted by`
        : "";
    const share = total > 3 ? `; it returned ${found.size} of ${total} entries${repeated}` : "";
    for (const each of lost) yield { ...each, summary: each.summary + share };
    yield* compareDamage(model, call);
    if (call.reply?.position === undefined) continue;
    for (const item of [...bySize, ...missing]) yield* compareWithPosition(model, call, item);
  }
}

/** The suite's own damage ends the comparison. A crash must leave none. */
function* compareDamage(model: Model, call: DriverCall): Generator<Disagreement> {
  const damage = call.reply?.damage;
  if (damage === undefined) return;
  // An outside writer, or the system itself, may store anything.
  const hasOutsideWrite = model.history.some(({ handle, written }) => !handle && written);
  if (hasOutsideWrite || !model.keys.every((item) => model.isPlain(item))) return;
  const summary = `${methodOf(call)} reported an object as damaged, although no entry is missing and the suite has damaged nothing: ${visible(damage)}`;
  yield { rule: "false damage", summary, call };
}

/** The stream continues after a load's position, so the entries must be at least that recent. */
function* compareWithPosition(model: Model, call: DriverCall, item: Item): Generator<Disagreement> {
  const position = call.reply?.position ?? 0n;
  const included = model.versionsOf(item.key).findLast((each) => {
    const own = model.positionFor(each.call, call);
    return each.start < call.end && own !== undefined && own <= position;
  });
  if (included === undefined || !model.isPlain(item)) return;
  if (model.possible(item.key, included.end + 1, call.end).some((each) => matches(item, each)))
    return;
  const summary = `\`load\` returned position ${position}, but its entries lack the write of ${nameOf(item)} at position ${included.call?.reply?.position}`;
  yield { rule: "early entries", summary, call, about: [item], evidence: [included.call] };
}

function* compareList(
  model: Model,
  call: DriverCall,
  written: readonly Item[],
): Generator<Disagreement> {
  const after = String(call.argument);
  const { keys = [], more = false } = call.reply ?? {};
  const listed = new Set(keys.filter((key) => key > after));
  const last = more ? [...listed].toSorted().at(-1) : undefined;
  if (more && last === undefined) {
    const summary = `\`list\` returned more: true, but no key after ${showValue(after)}`;
    yield { rule: "empty page", summary, call };
  }
  for (const item of written.filter(({ key }) => key > after && key <= (last ?? key))) {
    const isListed = listed.has(item.key);
    const possible = model.possible(item.key, call.start, call.end);
    if (possible.some(({ content }) => (content !== undefined) === isListed)) continue;
    const why =
      possible.at(-1)?.call === undefined
        ? "which was not yet written to this store"
        : "although `remove` should have removed it";
    const summary = isListed
      ? `\`list\` returned ${nameOf(item)}, ${why}`
      : `\`list\` did not return ${nameOf(item)}, which \`create\` had stored`;
    yield { rule: isListed ? "removed" : "missing", summary, call, about: [item] };
  }
}

/** A precondition is safe only if a revision always stands for one version of its key. */
export function* compareRevisions(model: Model): Generator<Disagreement> {
  const seen = new Map<string, { readonly call: DriverCall; readonly item: Item }>();
  for (const call of model.calls.filter(hasResult)) {
    const { found = [], written = [], reply, method } = call;
    for (const item of method === "put" ? written : found) {
      const revision = method === "put" ? (reply?.revision ?? item.revision) : item.revision;
      if (typeof revision !== "string" || !model.isPlain(item)) continue;
      const id = `${item.key} ${revision}`;
      const earlier = seen.getOrInsert(id, { call, item });
      const isChangeBetween = ({ outcome, start, end, content, isOpaque }: Version): boolean =>
        outcome === "done" &&
        !isOpaque &&
        start > earlier.call.end &&
        end < call.start &&
        content?.id !== item.content?.id;
      const isSame = earlier.item.content?.id === item.content?.id;
      if (isSame && (earlier.call === call || !model.versionsOf(item.key).some(isChangeBetween)))
        continue;
      const summary = `${methodOf(call)} gave a new version of ${nameOf(item)} the revision of an earlier one, ${showValue(revision)}`;
      yield { rule: "reused revision", summary, call, about: [item], evidence: [earlier.call] };
    }
  }
}
