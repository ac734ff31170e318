/** Runs the filesystem probes on a root and removes the files that they create. */

import { constants } from "node:fs";
import { open } from "node:fs/promises";
import { errnoOf } from "../errno.ts";
import { fsError } from "../fs-error.ts";
import { lockFile } from "../root-lock.ts";
import { filesystemOf } from "./filesystem-of.ts";
import { storageOf } from "./filesystem-types.ts";
import type { PlatformEvidence, StorePathEvidence } from "./platform-evidence.ts";
import { inProbeDirectory } from "./probe-directory.ts";
import { letterCaseOf, probes, syncAccepted } from "./probes.ts";

/**
 * Probes a root that this process has locked. On a full disk, facts that cannot be probed are
 * `unknown`: the store must still open, so that resources can be deleted to free space.
 *
 * @throws BackendError if the root is not writable or a probe fails unexpectedly.
 */
export async function gatherEvidence(root: string): Promise<PlatformEvidence> {
  try {
    const filesystem = await filesystemOf(root);
    // Test case folding on the lock file, which exists even on a full disk, and again on a probe
    // file.
    const cases = [await letterCaseOf(root, lockFile)];
    const { letterCase, ...probed } = await runProbes(root);
    if (letterCase !== "unknown") cases.push(letterCase);
    return {
      observedAt: Date.now(),
      host: { platform: process.platform, monotonicClock: "process-local" },
      storePath: {
        filesystem,
        storage: storageOf(filesystem),
        directorySync: await directorySync(root),
        ...probed,
        letterCase: cases.includes("folded") ? "folded" : "distinct",
      },
    };
  } catch (error) {
    throw fsError(error, `probe the filesystem of ${root}`);
  }
}

type ProbedFacts = {
  -readonly [Fact in keyof typeof probes]: StorePathEvidence[Fact] | "unknown";
};

async function runProbes(root: string): Promise<ProbedFacts> {
  const facts: ProbedFacts = {
    fileSync: "unknown",
    renameOver: "unknown",
    noFollow: "unknown",
    hardLinks: "unknown",
    positionalReads: "unknown",
    fileTimes: "unknown",
    nameBytes: "unknown",
    letterCase: "unknown",
    unicode: "unknown",
  };
  await unlessFull(
    inProbeDirectory(root, async (directory) => {
      for (const [fact, probe] of Object.entries(probes)) {
        const found = await unlessFull<unknown>(probe(directory));
        if (found !== undefined) Object.assign(facts, { [fact]: found });
      }
    }),
  );
  return facts;
}

async function unlessFull<T>(probing: Promise<T>): Promise<T | undefined> {
  try {
    return await probing;
  } catch (error) {
    if (["ENOSPC", "EDQUOT"].includes(errnoOf(error) ?? "")) return undefined;
    throw error;
  }
}

async function directorySync(root: string): Promise<"accepted" | "refused"> {
  const { O_DIRECTORY, O_RDONLY } = constants;
  const directory = await open(root, O_RDONLY | O_DIRECTORY);
  try {
    return await syncAccepted(directory);
  } finally {
    await directory.close();
  }
}
