/** Turns the history up to a failure into numbered lines. */

import { BackendError } from "@engenho/sdk";
import { type HistoryPosition, lineage } from "../../stores/history/call-history.ts";
import type { HistoryEntry } from "../../stores/history/history-entry.ts";
import { describeCall, describeResult, resourceOf } from "./describe-entry.ts";
import { wrongMark } from "./wrong-mark.ts";

/** One entry, or several identical ones in a row. */
export interface HistoryLine {
  readonly entry: HistoryEntry;
  /** Its number and handle, such as `#4 h1`. */
  readonly name: string;
  readonly text: string;
  /** The number of entries that it stands for. */
  readonly count: number;
  /** The resource that it is about. */
  readonly resource: string | undefined;
  /** `pending`, `resolved`, or the error's code. */
  readonly outcome: string;
  /** Whether the failure is about its result. */
  readonly isSuspect: boolean;
}

/**
 * The entries up to a position: of its store, and of the stores that it is a crash image of.
 *
 * @param cited Entries that need a line of their own, because a timeline refers to them.
 */
export function historyLines(
  { time, since = 0, store, suspect }: HistoryPosition,
  cited: readonly HistoryEntry[] = [],
): HistoryLine[] {
  const stores = lineage(store);
  const entries = stores
    .flatMap((each) => each.entries)
    .filter(({ type, startedAt }) => startedAt <= time && (startedAt > since || type === "open"))
    .toSorted((a, b) => a.startedAt - b.startedAt);
  const forgotten = since > 0 ? 0 : stores.reduce((sum, each) => sum + each.forgotten, 0);
  const timeline = new Timeline(entries, time, forgotten);
  const lines: HistoryLine[] = [];
  let previous = "";
  let repeats = 0;
  for (const entry of entries) {
    const isSuspect = entry === suspect;
    const description = timeline.describe(entry) + (isSuspect ? `  ${wrongMark}` : "");
    const first = description === previous && !cited.includes(entry) ? lines.at(-1) : undefined;
    const isRepeat = first !== undefined && first.entry.step === entry.step;
    repeats = isRepeat ? repeats + 1 : 1;
    previous = description;
    if (isRepeat) {
      const text = `${timeline.number(first.entry)} ${description}, ${repeats} times`;
      lines[lines.length - 1] = { ...first, text, count: repeats };
    } else {
      const text = `${timeline.number(entry)} ${description}`;
      const outcome = timeline.outcome(entry);
      const name = timeline.name(entry);
      lines.push({ entry, name, text, count: 1, resource: resourceOf(entry), outcome, isSuspect });
    }
  }
  return lines;
}

/** Numbers the entries, names the handles, and finds which calls overlapped. */
class Timeline {
  readonly #entries: readonly HistoryEntry[];
  readonly #now: number;
  readonly #indexes: ReadonlyMap<HistoryEntry, number>;
  readonly #handles: ReadonlyMap<HistoryEntry, string>;
  readonly #firstNumber: number;

  constructor(entries: readonly HistoryEntry[], now: number, forgotten: number) {
    this.#entries = entries;
    this.#now = now;
    this.#firstNumber = forgotten + 1;
    this.#indexes = new Map(entries.map((entry, index) => [entry, index]));
    const openings = entries.filter(({ type }) => type === "open");
    this.#handles = new Map(openings.map((entry, index) => [entry, `h${index + 1}`]));
  }

  number(entry: HistoryEntry): string {
    const index = this.#indexes.get(entry);
    return index === undefined ? "#?" : `#${index + this.#firstNumber}`;
  }

  name(entry: HistoryEntry): string {
    const handle = entry.target && this.#handles.get(entry.target);
    return handle === undefined ? this.number(entry) : `${this.number(entry)} ${handle}`;
  }

  outcome(entry: HistoryEntry): string {
    if (this.#end(entry) === Infinity) return "pending";
    if (!entry.isRejected) return "resolved";
    return BackendError.is(entry.result) ? entry.result.code : "error";
  }

  describe(entry: HistoryEntry): string {
    const { type, target } = entry;
    const owner = target && (this.#handles.get(target) ?? this.#watchName(target));
    if (type === "event") {
      return `${owner} ${entry.isRejected ? "" : "delivered "}${describeResult(entry)}`;
    }
    const receiver = target?.name === "watch" ? `${owner}: ` : `${owner ?? "subject"}.`;
    const call = `${receiver}${describeCall(entry)}${this.#during(entry)}`;
    if (this.#end(entry) === Infinity) return `${call} → still pending`;
    return `${call} → ${this.#result(entry)}${this.#overlap(entry)}`;
  }

  #watchName(opening: HistoryEntry): string {
    return opening.label ?? `watch ${this.number(opening)}`;
  }

  #result(entry: HistoryEntry): string {
    if (entry.isRejected) return describeResult(entry);
    if (entry.name === "watch") return this.#watchName(entry);
    if (entry.type !== "open") return describeResult(entry);
    const handle = `handle ${this.#handles.get(entry)}`;
    if (entry.name === "open") return `${handle} on a new store`;
    const isImage = entry.name === "crash" || entry.name === "cutPower";
    return `${handle} on ${isImage ? "the crash image" : "the same store"}`;
  }

  /** For a hook or a `close`, the calls that were in flight when it began. */
  #during(entry: HistoryEntry): string {
    if (entry.type === "call" && entry.name !== "close") return "";
    const inFlight = this.#entries.filter(
      (other) => other.startedAt < entry.startedAt && this.#end(other) > entry.startedAt,
    );
    if (inFlight.length === 0) return "";
    const named = inFlight.slice(0, 3).map((other) => `${this.number(other)} ${other.name}`);
    const more = inFlight.length - named.length;
    return ` during ${named.join(", ")}${more > 0 ? ` and ${more} more` : ""}`;
  }

  /** Names the last entry that began before this call settled. */
  #overlap(entry: HistoryEntry): string {
    const own = this.#indexes.get(entry) as number;
    let last = own;
    while ((this.#entries[last + 1]?.startedAt ?? Infinity) < this.#end(entry)) last++;
    return last === own ? "" : ` (in flight until #${last + this.#firstNumber})`;
  }

  #end({ settledAt = Infinity }: HistoryEntry): number {
    return settledAt > this.#now ? Infinity : settledAt;
  }
}
