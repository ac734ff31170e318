/** Formats one call of the author's code, with the parts of its result that are in question. */

import { BackendError } from "@engenho/sdk";
import { visible } from "@engenho/sdk/internal";
import { plural } from "../../checks/scenarios/plural.ts";
import type { DriverCall, Item, LogEvent, Reply } from "../../stores/driver-calls/driver-call.ts";
import type { Disagreement } from "./disagreement.ts";
import { openingHooks } from "./model.ts";
import { describeSqlCall } from "./statements.ts";
import { describeError, nameOf, showValue, sizeOf } from "./words.ts";

/** What the suite did. It is empty for an open, which the handle's first call shows. */
export function describeHook({ method, argument, written = [] }: DriverCall): string {
  if (openingHooks.has(method)) return "";
  if (method === "crash") return "the store is copied, as a crash would leave it";
  if (method === "cutPower") return "the store is copied, as a power loss would leave it";
  if (method === "networkFault") return `network fault: ${argument}`;
  return `the suite calls ${method}(${written.map(nameOf).join(", ")})`;
}

export function describeCall(call: DriverCall, found: Disagreement): string {
  const { method, batch } = call;
  if (method === "query" || method === "connect") return describeSqlCall(call);
  const part = batch && batch.length > 1 ? `, ${batch.indexOf(call) + 1} of ${batch.length}` : "";
  const prefix = batch === undefined ? "" : `writeMany${part}: `;
  return `${prefix}${method}(${argumentsOf(call, found).join(", ")}) → ${resultOf(call, found)}`;
}

/** The first requests and the last one. */
export function describePages({ pages = [] }: DriverCall): string[] {
  const lines = pages.map(
    ({ request, response }, index) =>
      `page ${index + 1}: ${showValue(request)} → ${response ? showValue(response) : "no result"}`,
  );
  return lines.length <= 4 ? lines : [...lines.slice(0, 3), ...lines.slice(-1)];
}

function argumentsOf(call: DriverCall, found: Disagreement): string[] {
  const { method, written, target, argument, expected, handle, reply } = call;
  if (target !== undefined) return [nameOf(target)];
  if (typeof argument === "bigint") return [String(argument)];
  if (written === undefined) return argument === undefined ? [] : [showValue(argument)];
  const [item] = written;
  if (item === undefined || written.length > 1 || method === "replaceAll")
    return [someItems(written, found)];
  // The system's own revision is the one that later calls show.
  const shown =
    reply?.revision === undefined && !call.thrown ? item : { ...item, revision: undefined };
  const isChecked = handle?.isFollowed === true || BackendError.is(call.thrown?.error, "conflict");
  const condition = isChecked && item.ref !== undefined ? [`expected ${showValue(expected)}`] : [];
  return [nameOf(item), ...valueOf(shown), ...condition];
}

function resultOf(call: DriverCall, found: Disagreement): string {
  const { method, thrown, reply = {}, events, end } = call;
  // It may have settled since, when the suite closed its store.
  if (found.rule === "hang" && call === found.call) return "still pending";
  if (thrown !== undefined && found.event === undefined) return errorOf(thrown.error, found);
  if (events !== undefined) return someEvents(call, found);
  if (thrown !== undefined) return errorOf(thrown.error, found);
  if (end === Infinity) return "still pending";
  if (reply.isConflictText) return showValue("conflict");
  if (method === "create") return showValue(reply.created);
  if (reply.keys !== undefined) return `${someKeys(reply.keys)}, more: ${reply.more}`;
  const fields = fieldsOf(reply, found);
  if (call.found === undefined) return fields.join(", ") || "ok";
  if (method !== "load") return call.found.flatMap(valueOf).join(", ") || "undefined";
  const damage = reply.damage === undefined ? [] : [`damaged: ${visible(reply.damage)}`];
  return [...fields, someItems(call.found, found), ...damage].join(", ");
}

function errorOf(error: unknown, { summary }: Disagreement): string {
  if (BackendError.is(error, "conflict")) return "conflict";
  const text = describeError(error);
  const outcome = BackendError.is(error) ? `, outcome ${error.outcome}` : "";
  return `threw ${summary.includes(text) ? "that error" : text}${outcome}`;
}

function valueOf({ content, revision }: Item): string[] {
  if (content === undefined) return [];
  return [sizeOf(content), ...(revision === undefined ? [] : [`revision ${showValue(revision)}`])];
}

/** The position and revision, and the other fields only if the disagreement names them. */
function fieldsOf(reply: Reply, { summary }: Disagreement): string[] {
  const { position, revision } = reply;
  const named = (["previous", "replaced", "commitId", "previousCommitId"] as const).filter(
    (field) => reply[field] !== undefined && new RegExp(`\\b${field}\\b`).test(summary),
  );
  return [
    ...(position === undefined ? [] : [`position ${position}`]),
    ...(revision === undefined ? [] : [`revision ${showValue(revision)}`]),
    ...named.map((field) => `${field} ${showValue(reply[field]).replace(/n$/, "")}`),
  ];
}

/** All of a few items, and of many only those in question. */
function someItems(items: readonly Item[], { about = [] }: Disagreement, removal = ""): string {
  const describe = (item: Item): string =>
    item.content ? `${nameOf(item)} (${valueOf(item).join(", ")})` : removal + nameOf(item);
  if (items.length <= 3) return `[${items.map(describe).join(", ")}]`;
  const relevant = items
    .filter((item) => about.some(({ key }) => key === item.key))
    .slice(0, 3)
    .map((item) => `number ${items.indexOf(item) + 1} is ${describe(item)}`);
  const [first, last] = [items[0], items.at(-1)];
  if (relevant.length === 0 && first && last)
    relevant.push(`from ${nameOf(first)} to ${nameOf(last)}`);
  return `[${[plural(items.length, "item"), ...relevant].join("; ")}]`;
}

function someKeys(keys: readonly string[]): string {
  if (keys.length <= 3) return `[${keys.map(showValue).join(", ")}]`;
  return `${keys.length} keys, from ${showValue(keys[0])} to ${showValue(keys.at(-1))}`;
}

/** The event in question with its neighbours, or else the last events. */
function someEvents({ events = [], gap }: DriverCall, found: Disagreement): string {
  const position = found.call.reply?.position;
  const wrong = events.findIndex((event) =>
    position === undefined ? event === found.event : event.position >= position,
  );
  const from = Math.max(0, (wrong < 0 ? events.length - 1 : wrong) - 1);
  const describe = (event: LogEvent): string =>
    `${fieldsOf(event, found).join(", ")}: ${someItems(event.items, found, "remove ")}`;
  const parts = [
    ...(from > 0 ? [`${from} earlier`] : []),
    ...events.slice(from, from + 3).map(describe),
    ...(events.length > from + 3 ? [`${events.length - from - 3} later`] : []),
    ...(gap === undefined ? [] : [`gap: ${visible(gap)}`]),
  ];
  return parts.join("; ") || "nothing";
}
