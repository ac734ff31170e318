/** Reads the places in a stack trace, and tells our code from an author's. */

import { relative } from "node:path";
import { fileURLToPath } from "node:url";

/** The directory that holds this package and those that call a backend. */
const packages = /^(?:file:\/\/)?(.*\/)sdk\/(?:src|dist)\//.exec(import.meta.url)?.[1];

/** What Bun and Deno put before their built-in modules, where Node has `node:`. */
const builtInPrefix = /(?<=\(|at )(?:internal:|bun:|ext:(?:deno_node\/)?)/;

/** The places in a stack, innermost first: `file:///…/driver.ts:12:5`, `node:net:1105:8`. */
export function stackPlaces(stack: string): string[] {
  // A stack begins with the message, on which the pattern below could take quadratic time.
  return (stack.match(/^ +at .*/gm) ?? []).flatMap((line) => {
    const frame = line.replace(builtInPrefix, "node:");
    return /((?:file:|node:|\/|[A-Za-z]:\\)[^()]*:\d+:\d+)\)?$/.exec(frame)?.[1] ?? [];
  });
}

/** Whether a place is in Node, in our packages or in a test runner. */
export function isOurPlace(place: string): boolean {
  if (/^node:|[/\\]node_modules[/\\](?:@engenho|fast-check|@?vitest)[/\\]/.test(place)) return true;
  const inPackages = packages === undefined ? undefined : place.split(packages)[1];
  return /^(?:sdk|conformance|cli|faces|kube-face|etcd-face)\/(?:src|dist)\//.test(
    inPackages ?? "",
  );
}

/** The place as a path, which is relative if it is inside the working directory. */
export function displayPlace(place: string): string {
  const position = /:\d+:\d+$/.exec(place)?.[0] ?? "";
  const file = place.slice(0, place.length - position.length);
  try {
    const path = file.startsWith("file:") ? fileURLToPath(file) : file;
    const shown = relative(process.cwd(), path);
    return `${shown.startsWith("..") ? path : shown}${position}`;
  } catch {
    // A server can outlive its working directory, and a file URL may name another host.
    return place;
  }
}
