/** Keeps a long list from pushing everything else off the screen. */

import type { Terminal } from "../command.ts";
import { visible } from "./visible.ts";

const maxLines = 20;

/** Logs each item after the verb, as in `deleted Pod shop/web`. */
export function logScreenful(terminal: Terminal, verb: string, items: readonly string[]): void {
  for (const item of items.slice(0, maxLines)) terminal.log(visible(`${verb} ${item}`));
  if (items.length > maxLines) terminal.log(`${verb} ${items.length - maxLines} more`);
}
