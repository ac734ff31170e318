/**
 * Makes `cpSync` safe inside a hook that takes a crash image. Calling the hook again would be too
 * late: it has already opened the torn copy, and the store has gone on writing.
 */

import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { BackendError } from "@engenho/sdk";
import { repeatUntilUnchanged } from "@engenho/sdk/internal";
import { CopyError } from "../../subject/copy-error.ts";

let isInstalled = false;
let isInHook = false;

/** Until the hook's first `await`, `cpSync` repeats a copy during which its source has changed. */
export function withRepeatedCopies<T>(hook: () => T): T {
  if (!isInstalled) install();
  const wasInHook = isInHook;
  isInHook = true;
  try {
    return hook();
  } finally {
    isInHook = wasInHook;
  }
}

/** The wrapper stays, because updating the exports of Node's modules costs more than a copy. */
function install(): void {
  const { cpSync } = fs;
  fs.cpSync = (from, to, options) => {
    if (!isInHook) return cpSync(from, to, options);
    // With a filter, Node walks the tree in JavaScript, where any failure can be caught.
    const skipped = new Set<string>();
    const filter = (source: string, target: string): boolean => {
      const isCopied = options?.filter === undefined || options.filter(source, target);
      if (!isCopied) skipped.add(resolve(source));
      return isCopied;
    };
    const copy = (): void => cpSync(from, to, { ...options, filter });
    try {
      repeatUntilUnchanged(pathOf(from), pathOf(to), copy, skipped);
    } catch (error) {
      // A hook may handle Node's own errors.
      throw BackendError.is(error) ? new CopyError(error) : error;
    }
  };
  syncBuiltinESMExports();
  isInstalled = true;
}

function pathOf(path: string | URL): string {
  return path instanceof URL ? fileURLToPath(path) : path;
}
