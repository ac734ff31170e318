/** Says in one line why a module did not load. */

import { inspect } from "node:util";

/** Never empty: an error without a message is shown by its name, and by where it was thrown. */
export function reasonOf(error: unknown): string {
  if (typeof error === "string" && error.trim() !== "") return firstStatement(error);
  if (!(error instanceof Error)) return `it threw ${inspect(error, { breakLength: Infinity })}`;
  if (error.message.trim() !== "") return firstStatement(error.message);
  // Node reports a connection that fails for every address of a host like this.
  const inner: unknown = error instanceof AggregateError ? error.errors[0] : error.cause;
  if (inner !== undefined && inner !== error) return `${error.name}: ${reasonOf(inner)}`;
  const place = /^\s*(at .*)$/m.exec(error.stack ?? "")?.[1];
  return place === undefined ? error.name : `${error.name} ${place}`;
}

/** The compiler's errors follow its first line, and each begins with a place. */
function firstStatement(text: string): string {
  const [statement = ""] = text.trim().split(/(?<!:)\n(?!\S*:\d)/);
  return statement
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "")
    .join(" ");
}
