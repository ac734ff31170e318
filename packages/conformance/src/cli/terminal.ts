/** The command's output: lines, and on a terminal a status line below them. */

import type { WriteStream } from "node:tty";
import { createPaint, type Paint } from "./paint.ts";
import { redact } from "./secrets.ts";

/** Writes lines; a status line stays below them until it is cleared. */
export interface Terminal {
  readonly paint: Paint;
  /** Whether a status line is shown. False for pipes, files and dumb terminals. */
  readonly isLive: boolean;
  line(text: string): void;
  /** Replaces the status line, cut to the terminal's width. Empty text removes it. */
  status(text: string): void;
}

/** Wraps a stream. Uses colours and a status line only on an interactive terminal. */
export function createTerminal(
  stream: NodeJS.WritableStream & Partial<Pick<WriteStream, "isTTY" | "columns">>,
  environment: Readonly<Record<string, string | undefined>>,
): Terminal {
  const isLive = stream.isTTY === true && environment["TERM"] !== "dumb";
  const paint = createPaint(isLive && !environment["NO_COLOR"]);
  const eraseLine = "\r\u001b[2K";
  let shown = "";
  return {
    paint,
    isLive,
    line(raw) {
      const text = redact(raw);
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
