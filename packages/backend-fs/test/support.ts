/** Shared test helpers. */

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { BackendError, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import { onTestFinished } from "vitest";
import { createFsBackend, type FsBackendOptions } from "../src/index.ts";
import type { FileOperations } from "../src/file-operations.ts";
import { inProcessRunner } from "../src/commit/job-runners.ts";
import { openFsBackend } from "../src/open-fs-backend.ts";
import type { Disk } from "../src/disk.ts";
import { threadlessDisk } from "./threadless-disk.ts";

/** An empty directory that is removed when the test ends. */
export function makeDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "engenho-fs-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

/** Opens a root without worker threads. The handle is closed at the end of the test. */
export function open(
  root: string,
  options: Omit<FsBackendOptions, "root"> = {},
): Promise<StoreBackend> {
  return closedAtEnd(openFsBackend({ root, ...options }, threadlessDisk));
}

/** Like {@link open}, but with worker threads, as in production. */
export function openWithThreads(root: string): Promise<StoreBackend> {
  return closedAtEnd(createFsBackend({ root }));
}

/** Like {@link open}, but with the given file operations. */
export function openOver(root: string, operations: FileOperations): Promise<StoreBackend> {
  return closedAtEnd(openFsBackend({ root }, diskOver(operations)));
}

async function closedAtEnd(opening: Promise<StoreBackend>): Promise<StoreBackend> {
  const backend = await opening;
  onTestFinished(() => backend.close());
  return backend;
}

/** A disk that does all its I/O through these operations. */
export function diskOver(operations: FileOperations): Disk {
  return { operations, makeRunner: (place) => inProcessRunner(place, operations) };
}

export { podManifest } from "./manifest.ts";

/** The reference of {@link podManifest}. */
export function podRef(name: string): ResourceRef {
  return { kind: "Pod", name, namespace: "default" };
}

/** A store's complete content as a string, for comparison. */
export async function stateOf(backend: StoreBackend): Promise<string> {
  return Buffer.from(await backend.snapshot()).toString("latin1");
}

/** The error that a promise rejects with. Fails if the promise resolves. */
export async function failureOf(promise: Promise<unknown>): Promise<BackendError> {
  const error: unknown = await promise.then(
    (value) => {
      throw new Error(`resolved with ${String(value)} instead of rejecting`);
    },
    (reason: unknown) => reason,
  );
  if (!BackendError.is(error)) throw new Error("not a BackendError", { cause: error });
  return error;
}

/** A system error with this errno name. */
export function injected(code: string): Error {
  return Object.assign(new Error("injected"), { code });
}
