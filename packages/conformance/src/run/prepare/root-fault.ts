/** Detects a backend whose path for a resource without a namespace starts at the root. */

import { globSync } from "node:fs";
import { basename, join } from "node:path";
import type { StoreBackend } from "@engenho/sdk";
import { rejection } from "../../checks/assertions.ts";
import { decoyFolder, pathAdvice, plantDecoy } from "../../checks/decoy-files.ts";
import { fixturesOf, nativeManifest } from "../../checks/fixtures/fixtures.ts";
import { writeImage } from "../../stores/files/image.ts";
import {
  makeShortDirectory,
  removeTemporaryDirectory,
} from "../../stores/leaks/temporary-directories.ts";
import { settleUnlessIdle } from "../../stores/timing/deadline.ts";

/**
 * `NAMESPACE/NAME` is an absolute path if the namespace is empty, so every requirement would write
 * into `/`. This applies one resource that would land in a decoy instead.
 */
export async function rootFault(
  backend: StoreBackend,
  timeoutMs: number,
): Promise<string | undefined> {
  if (process.platform === "win32" || !fixturesOf(backend).acceptsAnything("native"))
    return undefined;
  const directory = makeShortDirectory();
  try {
    const hasChanged = plantDecoy(directory, "kind");
    const pathTo = (field: string): string => join(directory, decoyFolder, field).slice(1);
    const { ref, format, body } = nativeManifest({ kind: pathTo("kind"), name: pathTo("name") });
    // The requirements report a call that fails or hangs.
    const attempt = (call: Promise<unknown>): Promise<unknown> =>
      settleUnlessIdle(rejection(call), timeoutMs);
    const before = namesInRoot();
    await attempt(backend.apply(format, body));
    // A backend that encodes or hashes the name, but not the namespace, misses the decoy.
    const added = namesInRoot().filter((name) => !before.includes(name));
    const isFollowed = hasChanged();
    if (!isFollowed && added.length === 0) return undefined;
    await attempt(backend.delete(ref));
    const mark = basename(directory);
    const left = namesInRoot();
    const isOwn = (name: string): boolean => name.includes(mark) || !left.includes(name);
    if (!isFollowed && !added.some(isOwn)) return undefined;
    writeImage({ directory: "/", mark }, new Map());
    return `apply of a resource without a namespace changed files outside the store, so no requirement was run: with an empty namespace, NAMESPACE/NAME is an absolute path; ${pathAdvice}`;
  } finally {
    await removeTemporaryDirectory(directory);
  }
}

/** Empty if the root cannot be listed. */
function namesInRoot(): readonly string[] {
  return globSync("*", { cwd: "/" });
}
