/** Escapes untrusted text before it is written to a terminal. */

import { visible } from "@engenho/sdk/internal";

export { visible };

/** Like {@link visible}, but keeps tabs and line breaks. */
export function visibleLines(text: string): string {
  return text.replace(/[^\t\r\n]+|\r(?!\n)/g, visible);
}
