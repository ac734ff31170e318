/** Reads the places in a stack trace, and tells our code from an author's. */

import { relative } from "node:path";
import { fileURLToPath } from "node:url";

/** The directory that holds this package and those that call a backend. */
const packages = packagesAround(import.meta.url.replace(/^file:\/\//, ""));

/** What Bun and Deno put before their built-in modules, where Node has `node:`. */
const builtInPrefix = /(?<=\(|at )(?:internal:|bun:|ext:(?:deno_node\/)?)/;

/** The places in a stack, innermost first: `file:///…/driver.ts:12:5`, `node:net:1105:8`. */
export function stackPlaces(stack: string): string[] {
  const frames = stack.match(/^ +at .*/gm) ?? [];
  return frames.flatMap((frame) => placeIn(frame.replace(builtInPrefix, "node:")) ?? []);
}

function packagesAround(module: string): string | undefined {
  const slash = Math.max(module.lastIndexOf("/sdk/src/"), module.lastIndexOf("/sdk/dist/"));
  return slash === -1 ? undefined : module.slice(0, slash + 1);
}

/** A frame ends with its place, which may be in parentheses. */
function placeIn(frame: string): string | undefined {
  const ending = frame.replace(/\)$/, "").split(/[()]/).at(-1) ?? "";
  const start = ending.search(/file:|node:|\/|[A-Za-z]:\\/);
  return start === -1 || positionIn(ending) === "" ? undefined : ending.slice(start);
}

/** The line and column at the end of a place, such as `:12:5`. Empty if it has none. */
function positionIn(place: string): string {
  const numbers = place.split(":").slice(1).slice(-2);
  const isPosition = numbers.length === 2 && numbers.every((number) => /^\d+$/.test(number));
  return isPosition ? `:${numbers.join(":")}` : "";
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
  const position = positionIn(place);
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
