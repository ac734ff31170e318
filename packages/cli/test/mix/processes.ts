/** Runs commands and programs on the stores of `volumes.ts`. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  BackendError,
  decodeEnvelope,
  decodeSnapshot,
  encodeEnvelope,
  encodeSnapshot,
  type ResourceRef,
  type SnapshotEntry,
  systemClock,
} from "@engenho/sdk";
import { onTestFinished, vi } from "vitest";
import { openStore } from "../../src/index.ts";
import { main } from "../../src/main.ts";
import { temporaryDirectory } from "../support.ts";
import { clients, environment, volumes } from "./volumes.ts";

/** The value of each object, by `Kind default/name`. */
export type Content = Record<string, number | undefined>;

export function entryOf(key: string, value: number | undefined) {
  const [kind = "", namespace = "", name = ""] = key.split(/[ /]/);
  const ref = { kind, namespace, name };
  const manifest = { apiVersion: "v1", kind, metadata: { namespace, name }, value };
  const payload = Buffer.from(JSON.stringify(manifest));
  return { ref, envelope: encodeEnvelope({ ref, format: "json", payload }) };
}

export function valueOf(envelope: Uint8Array): number {
  return JSON.parse(Buffer.from(decodeEnvelope(envelope).payload).toString()).value;
}

function contentOf(entries: Iterable<SnapshotEntry> = []): Content {
  const objects = [...entries].filter(({ ref }) => ref.namespace !== undefined);
  return Object.fromEntries(
    objects.map(({ ref, envelope }) => [`${ref.kind} default/${ref.name}`, valueOf(envelope)]),
  );
}

export const contentAt = (address: string) => contentOf(volumes.get(address)?.entries.values());

export const open = (file: string, readOnly = false) => openStore(file, { environment, readOnly });

export async function shownBy(file: string): Promise<Content> {
  await using store = await open(file, true);
  return contentOf(decodeSnapshot(await store.snapshot()));
}

export async function run(args: readonly string[], variables: NodeJS.ProcessEnv = {}) {
  const lines: string[] = [];
  const log = (line: string) => void lines.push(line);
  const status = await main(args, {
    print: log,
    log,
    environment: { ...environment, ...variables },
    untilInterrupted: () => new Promise(() => {}),
  });
  return { status, output: lines.join("\n") };
}

/** Keeps the original, if a command has stopped at two versions. Resolves to false otherwise. */
export async function deleteDivergedCopy(output: string): Promise<boolean> {
  const [, key, address] = /(\S+ \S+) differs between .*? its copy in (vol:\w+)/.exec(output) ?? [];
  if (key === undefined || address === undefined) return false;
  await using store = await open(address);
  await store.delete(entryOf(key, 0).ref);
  return true;
}

/** Runs a command until it ends, or until `pausesAt` first returns true before or after a write. */
export async function runUntil(
  args: readonly string[],
  pausesAt: (ref: ResourceRef, isDone: boolean) => boolean,
) {
  const [paused, resumed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const CLIENT = `${clients.size}`;
  let isPaused = false;
  clients.set(CLIENT, async (ref, isDone) => {
    isPaused ||= pausesAt(ref, isDone);
    if (!isPaused) return;
    paused.resolve();
    await resumed.promise;
  });
  const ended = run(args, { CLIENT });
  await Promise.race([ended, paused.promise]);
  return {
    isPaused,
    resume: () => (resumed.resolve(), ended),
    kill() {
      if (isPaused)
        resumed.reject(new BackendError("unavailable", "killed", { outcome: "unknown" }));
      return ended;
    },
  };
}

/** Starts with no stores, and shortens the wait for a stalled move. Returns writers of files. */
export async function workspace() {
  const root = await temporaryDirectory();
  volumes.clear();
  const timers = vi.spyOn(systemClock, "setTimeout");
  timers.mockImplementation((callback, ms) => setTimeout(callback, ms <= 250 ? 0 : ms));
  onTestFinished(() => timers.mockRestore());
  let count = 0;
  const write = (content: string | Uint8Array, path = join(root, `${++count}.yaml`)): string => {
    // The spy would keep every timer of a long test.
    timers.mockClear();
    writeFileSync(path, content);
    return path;
  };
  return {
    /** This protocol has no server, so `serve` opens the mix as a writer and exits. */
    file: (store: object, comment = "", path?: string) =>
      write(
        `faces:\n- name: m\n  protocol: pure-raft\n  store: ${JSON.stringify(store)} # ${comment}\n`,
        path,
      ),
    snapshot: (content: Content) =>
      write(encodeSnapshot(Object.entries(content).map(([key, value]) => entryOf(key, value)))),
  };
}
