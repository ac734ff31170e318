/** Detects a backend whose path for a resource without a namespace starts at the root. */

import { randomUUID } from "node:crypto";
import { globSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import type { Capabilities, StoreBackend } from "@engenho/sdk";
import { partsOf } from "@engenho/sdk/internal";
import { rejection } from "../../checks/assertions.ts";
import { decoyFolder, pathAdvice, plantDecoy } from "../../checks/decoy-files.ts";
import { Fixtures, type Manifest, nativeManifest } from "../../checks/fixtures/fixtures.ts";
import { acceptsClusterScope, namedKinds } from "../../checks/fixtures/kind-capabilities.ts";
import {
  makeShortDirectory,
  removeTemporaryDirectory,
} from "../../stores/leaks/temporary-directories.ts";
import { settleUnlessIdle } from "../../stores/timing/deadline.ts";
import type { Subject } from "../../subject/subject.ts";

/** A resource without a namespace, whose name has a text that no other file has. */
interface Probe extends Manifest {
  readonly mark: string;
}

/**
 * `NAMESPACE/NAME` is an absolute path if the namespace is empty, so every requirement would write
 * into `/`. This applies one resource to each part, whose files it can find and remove.
 */
export async function rootFault(
  backend: StoreBackend,
  subject: Subject,
  timeoutMs: number,
): Promise<string | undefined> {
  if (process.platform === "win32") return undefined;
  for (const part of partsOf(backend)) {
    if (await writesOutside(part, subject, timeoutMs))
      return `apply of a resource without a namespace changed files outside the store, so no requirement was run: with an empty namespace, NAMESPACE/NAME is an absolute path; ${pathAdvice}`;
  }
  return undefined;
}

async function writesOutside(
  backend: StoreBackend,
  subject: Subject,
  timeoutMs: number,
): Promise<boolean> {
  const directory = makeShortDirectory();
  try {
    const probe = probeFor(backend.capabilities, subject, directory);
    if (probe === undefined) return false;
    const hasChanged = plantDecoy(directory, "kind");
    // The requirements report a call that fails or hangs.
    const attempt = (call: Promise<unknown>): Promise<unknown> =>
      settleUnlessIdle(rejection(call), timeoutMs);
    const before = namesInRoot();
    await attempt(backend.apply(probe.format, probe.body));
    // A backend that encodes or hashes the name, but not the namespace, misses the decoy.
    const added = namesInRoot().filter((name) => !before.includes(name));
    const isFollowed = hasChanged();
    if (!isFollowed && added.length === 0) return false;
    const marked = added.filter((name) => holdsMark(name, probe.mark));
    await attempt(backend.delete(probe.ref));
    const left = namesInRoot();
    for (const name of marked) rmSync(join("/", name), { recursive: true, force: true });
    return isFollowed || marked.length > 0 || added.some((name) => !left.includes(name));
  } finally {
    await removeTemporaryDirectory(directory);
  }
}

/** It leads to the decoy if the backend accepts such names. Undefined if all need a namespace. */
function probeFor(
  capabilities: Capabilities,
  subject: Subject,
  directory: string,
): Probe | undefined {
  const fixtures = new Fixtures(capabilities, subject);
  if (fixtures.acceptsAnything("native")) {
    const pathTo = (field: string): string => join(directory, decoyFolder, field).slice(1);
    const manifest = nativeManifest({ kind: pathTo("kind"), name: pathTo("name") });
    return { ...manifest, mark: basename(directory) };
  }
  const kinds =
    capabilities.kinds === "any"
      ? [fixtures.kind]
      : namedKinds(capabilities.kinds)
          .filter((domain) => fixtures.canWrite(domain))
          .map((domain) => domain.kind);
  const kind = kinds.find((each) => acceptsClusterScope(capabilities, each));
  if (kind === undefined) return undefined;
  const mark = `probe-${randomUUID().slice(0, 8)}`;
  return { ...fixtures.manifest({ kind, name: mark, namespace: null }), mark };
}

/** Whether this entry of the root is the probe's file, or the directory of its kind. */
function holdsMark(name: string, mark: string): boolean {
  return name.includes(mark) || globSync(`*${mark}*`, { cwd: join("/", name) }).length > 0;
}

/** Empty if the root cannot be listed. */
function namesInRoot(): readonly string[] {
  return globSync("*", { cwd: "/" });
}
