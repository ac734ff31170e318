/** Reads entries of systemd's journal. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { BackendError } from "@engenho/sdk";

export interface JournalEntry {
  readonly cursor: string;
  /** In microseconds since the epoch. */
  readonly time: number;
  /** With its line break, unless it is only the first part of a long line. */
  readonly text: Buffer;
  readonly isPartial: boolean;
}

/** One line of `journalctl --output=json`. */
interface JsonEntry {
  readonly __CURSOR: string;
  readonly __REALTIME_TIMESTAMP: string;
  /** Bytes, if it is not printable UTF-8. */
  readonly MESSAGE?: string | readonly number[] | null;
  readonly CONTAINER_PARTIAL_MESSAGE?: string;
}

const output = [
  "--output=json",
  "--output-fields=MESSAGE,CONTAINER_PARTIAL_MESSAGE",
  "--all",
  "--no-pager",
  "--quiet",
];

/**
 * Runs journalctl with these arguments. Leaving the iteration ends it.
 * @throws BackendError `unavailable` if it fails.
 */
export async function* readJournal(
  selection: readonly string[],
  signal: AbortSignal,
): AsyncGenerator<JournalEntry> {
  const child = spawn("journalctl", [...output, ...selection], {
    signal,
    stdio: ["ignore", "pipe", "pipe"],
  });
  let complaint = "";
  child.stderr.on("data", (chunk: Buffer) => (complaint += chunk.toString()));
  const failure = once(child, "close").then(
    ([code]) => (code === 0 ? undefined : complaint),
    (error: Error) => error.message,
  );
  try {
    for await (const line of createInterface({ input: child.stdout }))
      yield entryOf(JSON.parse(line) as JsonEntry);
    const reason = await failure;
    // journalctl also fails, without a message, if nothing matches.
    if (reason && !signal.aborted)
      throw new BackendError("unavailable", `cannot read the journal: ${reason}`);
  } finally {
    child.kill();
    child.stdout.destroy();
  }
}

function entryOf(json: JsonEntry): JournalEntry {
  const message = json.MESSAGE ?? "";
  const bytes = typeof message === "string" ? Buffer.from(message) : Buffer.from(message);
  const isPartial = json.CONTAINER_PARTIAL_MESSAGE === "true";
  // podman keeps the line break in the message. docker and systemd remove it.
  const text =
    isPartial || bytes.at(-1) === 0x0a ? bytes : Buffer.concat([bytes, Buffer.from("\n")]);
  return { cursor: json["__CURSOR"], time: Number(json["__REALTIME_TIMESTAMP"]), text, isPartial };
}
