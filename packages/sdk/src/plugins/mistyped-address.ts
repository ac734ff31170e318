/** Recognises text that was not meant as the name of a new directory. */

import { packagePrefix } from "./schemes.ts";

const asDirectory = "for a directory of that name, start with ./";
const lacksScheme =
  "the address has a host but no scheme: start it with http:// for engenho serve, or with a scheme such as etcd://";

const mistakes: readonly (readonly [pattern: RegExp, reason: string])[] = [
  [/^~(?:\/|$)/, "~ is not expanded here: write the whole path"],
  [/^-$/, `"-" is not an address; ${asDirectory}`],
  [/^\s|\s$/, "the address starts or ends with white space: remove it"],
  [/^(?:\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}|localhost)(?:[:/]|$)/i, lacksScheme],
  [/^\[[\d:a-f]+\]/i, lacksScheme],
  [/^:\d+$/, lacksScheme],
  [/^\/\/[^/:]+:\d/, lacksScheme],
  [/^[^/@]+@[^/:@]+:\d/, lacksScheme],
  [
    // Not a name with a time in it, such as backup-2026-12-26T08:00.
    /^(?![^:]*\d\d:\d\d(?!\d))[a-z][\w+.-]+:/i,
    `the scheme is invalid: write it in lower case, without underscores; ${asDirectory}`,
  ],
  [
    /^[^./][^/]*(?:[:;]\/\/|\/\/[^/]+:\d)|^:\/\//,
    `the address is malformed: write scheme://host; ${asDirectory}`,
  ],
  [
    new RegExp(String.raw`^(?:${packagePrefix}[^/]+|@[\w.-]+/[\w.-]+)$`),
    `this is the name of a package, not an address: use the package's scheme, as engenho doctor lists it; ${asDirectory}`,
  ],
  [
    /^(?!\.{0,2}\/).*\.[cm]?[jt]s$/,
    "this is the name of a module, not an address: pass it as --backend SCHEME=MODULE, and use an address with that scheme",
  ],
  [/^[^?]*\?\w+=/, "a plain path has no parameters: write dir:PATH?name=value"],
];

/**
 * Explains why a path that does not exist must not be created, or returns undefined if it may be.
 *
 * @param isScheme Whether a word is a known scheme.
 */
export function mistakeIn(path: string, isScheme: (word: string) => boolean): string | undefined {
  if (isScheme(path.toLowerCase())) {
    return `"${path}" lacks the colon of a scheme: write ${path.toLowerCase()}: for that backend, or ./${path} for a directory`;
  }
  if (process.platform !== "win32" && /\\|^[a-z]:/i.test(path)) {
    return "this looks like a Windows path: use / between directories, and no drive letter";
  }
  return mistakes.find(([pattern]) => pattern.test(path))?.[1];
}
