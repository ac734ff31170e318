/** Explains a failure by the calls of a SQL plugin, whose author wrote no driver. */

import type { CallRecord } from "../../stores/driver-calls/call-record.ts";
import { type DriverCall, hasResult } from "../../stores/driver-calls/driver-call.ts";
import type { Disagreement } from "./disagreement.ts";
import { describeError } from "./words.ts";

const shownStatements = 5;

/** One of the running statements was hit, so that one must have thrown. */
export function findHiddenLoss({ lastLoss }: CallRecord): Disagreement | undefined {
  if (lastLoss === undefined || !lastLoss.calls.every(hasResult)) return undefined;
  // Sending a statement again takes longest.
  const [call] = lastLoss.calls.toSorted((a, b) => b.end - a.end);
  if (call === undefined) return undefined;
  const lost = lastLoss.direction === "request" ? "it reached the server" : "its reply arrived";
  const summary = `\`query\` resolved for \`${call.statement?.sql}\`, although the connection was cut before ${lost}; it must throw then, and neither reconnect nor repeat the statement`;
  const earlier = call.handle?.sqlCalls?.filter(({ start }) => start < call.start) ?? [];
  return { rule: "hidden loss", summary, call, evidence: earlier.slice(-2) };
}

/** What the author's code was asked during a call of the SDK's driver. */
export function describeStatements({ handle, method, start, end }: DriverCall): string[] {
  if (method === "query" || method === "connect") return [];
  const during = handle?.sqlCalls?.filter((each) => each.start > start && each.start < end) ?? [];
  const telling = during.filter(({ thrown, statement }) => thrown ?? statement?.hasBytes);
  const isTooLong = during.length > shownStatements;
  const shown = (isTooLong && telling.length > 0 ? telling : during).slice(-shownStatements);
  const others = during.length - shown.length;
  const more = others > 0 ? [`… and ${others} more of \`query\` and \`connect\``] : [];
  return [...shown.map(describeSqlCall), ...more];
}

export function describeSqlCall({ method, statement, thrown, end }: DriverCall): string {
  const args = statement === undefined ? [] : [`\`${statement.sql}\``, statement.values || []];
  const settled = thrown ? `threw ${describeError(thrown.error)}` : (statement?.rows ?? "ok");
  return `${method}(${args.flat().join("; ")}) → ${end === Infinity ? "still pending" : settled}`;
}
