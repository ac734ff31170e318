/** What the suite cannot see on each runtime. docs/architecture.md has the causes. */

const gaps: Readonly<Record<string, readonly string[]>> = {
  Bun: [
    "leaks of watchers, signal listeners, promise-based intervals, and Bun's own connections and processes",
    "a crash at each file call of a long write",
    "racing opens and unreadable files, if the backend uses Bun's own file calls",
  ],
  Deno: [
    "leaks of watchers, signal listeners, response bodies, and Deno's own connections and processes",
    "a crash at each file call of a long write",
    "racing opens, if the backend uses Deno's own file calls or named imports of node:fs",
    "unreadable files, if it uses Deno's own file calls",
    "short writes on a full disk",
  ],
};

/** @param runtime As in a report's environment, such as `Bun 1.5.0`. Undefined for Node. */
export function gapsOf(runtime: string | undefined): readonly string[] {
  return gaps[runtime?.split(" ")[0] ?? ""] ?? [];
}

/** One sentence that names the runtime and its gaps. None for Node. */
export function gapLines(runtime: string | undefined): string[] {
  return runtime === undefined ? [] : [`Not tested on ${runtime}: ${gapsOf(runtime).join("; ")}.`];
}
