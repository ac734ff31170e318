/** Formats the arguments and results of recorded calls. */

import {
  type ApplyResult,
  BackendError,
  decodeEnvelope,
  decodeSnapshot,
  type Diagnostics,
  formatReference,
} from "@engenho/sdk";
import { show } from "../../checks/assertions.ts";
import { plural } from "../../checks/scenarios/plural.ts";
import { describeReference } from "../../checks/scenarios/references.ts";
import {
  CapturedBytes,
  type CapturedEvent,
  type CapturedList,
  type CapturedResource,
} from "../../stores/history/capture.ts";
import { isReference, referenceOf, tryReading } from "../../stores/history/entry-reference.ts";
import type { HistoryEntry } from "../../stores/history/history-entry.ts";
import { shorten } from "../../subject/safe-text.ts";

/** Many calls of one trace can fail with the same error, which the message has at more length. */
const longestReason = 400;

/** For these codes the arguments already show the reason. */
const routineCodes: ReadonlySet<string> = new Set(["not_found", "conflict", "aborted", "closed"]);

/** The resource that a call or event is about, as the trace names it. */
export function resourceOf(entry: HistoryEntry): string | undefined {
  const ref = referenceOf(entry);
  return ref === undefined ? undefined : describeReference(ref);
}

/** Such as `get(ConfigMap default/a, "yaml")`. */
export function describeCall(entry: HistoryEntry): string {
  const args = entry.args.map((value) => describeArgument(value, entry));
  while (args.at(-1) === "undefined" || args.at(-1) === "{}") args.pop();
  return `${entry.name}(${args.join(", ")})`;
}

/** The result or error of a settled call. */
export function describeResult(entry: HistoryEntry): string {
  if (entry.isRejected) return `rejected with ${describeError(entry.result)}`;
  try {
    return describeValue(entry);
  } catch {
    // The backend returned something of the wrong shape.
    return describeAnything(entry.result);
  }
}

function describeArgument(value: unknown, entry: HistoryEntry): string {
  if (value instanceof CapturedBytes) return describeBody(value, entry);
  if (isReference(value)) return describeReference(value);
  if (typeof value === "string") return show(value.replaceAll(/(.)\1{20,}/gu, "$1$1$1$1…"));
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    return describeAnything(value);
  }
  const options = Object.entries(value).flatMap(([key, option]) => {
    if (option === undefined) return [];
    if (typeof option === "string") return [`${key}: ${showToken(option)}`];
    if (!(option instanceof AbortSignal)) return [`${key}: ${describeAnything(option)}`];
    if (entry.aborted === undefined) return [key];
    return [`${key}: aborted ${entry.aborted} the call`];
  });
  return options.length === 0 ? "{}" : `{ ${options.join(", ")} }`;
}

function describeBody(body: CapturedBytes, entry: HistoryEntry): string {
  if (entry.name === "restore") return describeSnapshot(body);
  const resource = resourceOf(entry);
  const size = `${body.length} bytes`;
  if (resource === undefined) return `<${size}: ${show(body.bytes)}>`;
  const envelope = tryReading(() => decodeEnvelope(body.bytes));
  const label = envelope === undefined ? "" : `, envelope of ${envelope.format ?? "no format"}`;
  return `<${resource}, ${size}${label}>`;
}

function describeSnapshot({ length, bytes }: CapturedBytes): string {
  const entries = tryReading(() => decodeSnapshot(bytes));
  if (entries === undefined) return `<${length} bytes>`;
  const names = entries.slice(0, 4).map(({ ref }) => describeReference(ref));
  return `<${length} bytes, ${counted(entries.length, "resource", names)}>`;
}

function describeValue({ name, type, result }: HistoryEntry): string {
  if (type === "event") return describeEvent(result as CapturedEvent | undefined);
  if (result === undefined) return "ok";
  if (result instanceof CapturedBytes) return describeSnapshot(result);
  switch (name) {
    case "apply": {
      const { operation, revision } = result as ApplyResult;
      return `${operation}, revision ${showToken(revision)}`;
    }
    case "get": {
      const { revision, format, size } = result as CapturedResource;
      return `revision ${showToken(revision)}, ${size} bytes of ${format}`;
    }
    case "list": {
      const { count, first, cursor, more } = result as CapturedList;
      const items = counted(count, "item", first.map(describeVersion));
      return `${items}, cursor ${showToken(cursor)}${more === true ? ", more" : ""}`;
    }
    case "diagnostics": {
      const { state, counts } = result as Diagnostics;
      return `state ${show(state)}, ${show(counts)}`;
    }
    default:
      return type === "hook" && !Array.isArray(result) ? "ok" : describeAnything(result);
  }
}

function describeEvent(event: CapturedEvent | undefined): string {
  if (event === undefined) return "the end of the iteration";
  const { type, resource, cursor, reason } = event;
  if (type === "reset") return `reset (${reason})`;
  const about =
    resource === undefined
      ? ""
      : ` ${describeVersion(resource)} (${resource.size} bytes of ${resource.format})`;
  return `${type}${about}, cursor ${showToken(cursor)}`;
}

function describeVersion({ ref, revision }: CapturedResource): string {
  return `${describeReference(ref)} at ${showToken(revision)}`;
}

function describeError(error: unknown): string {
  if (!BackendError.is(error))
    return `${shorten(describeAnything(error), longestReason)} (not a BackendError)`;
  const { code, outcome, backend, verb, ref } = error;
  // The line already names the call.
  const call = `${backend}: ${verb}${isReference(ref) ? ` ${formatReference(ref)}` : ""}: `;
  const reason = error.reason.startsWith(call) ? error.reason.slice(call.length) : error.reason;
  const unsure = outcome === "none" ? "" : `, outcome ${outcome}`;
  return `"${code}"${unsure}${routineCodes.has(code) ? "" : ` (${shorten(reason, longestReason)})`}`;
}

/** Shortens the random part of a revision or cursor. Decimal numbers stay whole. */
export function showToken(token: string | undefined): string {
  return show(token).replaceAll(/[\da-f]{16,}/g, (run) =>
    /[a-f]/.test(run) ? `${run.slice(0, 3)}…${run.slice(-3)}` : run,
  );
}

function describeAnything(value: unknown): string {
  if (value === undefined) return "undefined";
  return tryReading(() => show(value)) ?? `<${typeof value}>`;
}

function counted(count: number, noun: string, first: readonly string[]): string {
  const head = plural(count, noun);
  if (first.length === 0) return head;
  return `${head} [${first.join(", ")}${first.length < count ? ", …" : ""}]`;
}
