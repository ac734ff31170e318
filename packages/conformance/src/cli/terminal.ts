/** The command's output: lines, and on a terminal a status line below them. */

import type { WriteStream } from "node:tty";
import { createPaint, type Paint } from "./paint.ts";

/** Writes lines; a status line stays below them until it is cleared. */
export interface Terminal {
  readonly paint: Paint;
  /** Whether a status line is shown. False for pipes, files and dumb terminals. */
  readonly isLive: boolean;
  /** The width of an interactive terminal, if it is known. */
  readonly columns?: number | undefined;
  /** An author's text in the line must have passed `safeText`. */
  line(text: string): void;
  /** Replaces the status line, cut to the terminal's width. Empty text removes it. */
  status(text: string): void;
}

/** Wraps a stream. An interactive terminal gets a status line and, by default, colours. */
export function createTerminal(
  stream: NodeJS.WritableStream & Partial<Pick<WriteStream, "isTTY" | "columns">>,
  environment: Readonly<Record<string, string | undefined>>,
): Terminal {
  const isLive = stream.isTTY === true && environment["TERM"] !== "dumb";
  const forced = environment["FORCE_COLOR"];
  const hasColour = forced ? !["0", "false"].includes(forced) : isLive && !environment["NO_COLOR"];
  const paint = createPaint(hasColour);
  const eraseLine = "\r\u001b[2K";
  let shown = "";
  return {
    paint,
    isLive,
    columns: (isLive && stream.columns) || undefined,
    line(text) {
      stream.write(shown === "" ? `${text}\n` : `${eraseLine}${text}\n${shown}`);
    },
    status(text) {
      if (!isLive) return;
      // A terminal of unknown width reports 0 columns.
      const fitting = text.slice(0, (stream.columns || 80) - 1);
      if (fitting !== shown) stream.write(eraseLine + fitting);
      shown = fitting;
    },
  };
}
