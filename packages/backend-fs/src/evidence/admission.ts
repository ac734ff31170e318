/**
 * Decides from the probe results whether a filesystem can hold a store, and with which guarantees.
 */

import { BackendError } from "@engenho/sdk";
import { isWindows } from "../windows.ts";
import type { PlatformEvidence, StorePathEvidence } from "./platform-evidence.ts";
import { longestName } from "./probes.ts";

/** What an acknowledged write must survive: a crash of the process, or a power loss. */
export type PromisedDurability = "process" | "power-loss";

/** The strongest durability of this platform. Windows cannot fsync a directory. */
export const defaultDurability: PromisedDurability = isWindows ? "process" : "power-loss";

/**
 * The guarantees with which a store was opened. `unproven` means that the disk was too full to
 * probe.
 */
export interface PlatformAdmission {
  /** What an acknowledged write survives. */
  readonly durability: PromisedDurability;
  /**
   * Whether writes survive a power loss: `assured` on a local disk, `unverified` if that depends on
   * the underlying storage (network, FUSE, overlay), and `not-promised` with durability `process`.
   */
  readonly persistence: "assured" | "unverified" | "not-promised";
  /** How files are replaced atomically. */
  readonly replacement: "rename" | "unproven";
  /**
   * Why no symbolic link can lead outside the root: the store refuses them, or the filesystem has
   * none.
   */
  readonly links: "refused" | "absent" | "unproven";
}

interface Obstacle {
  /** Completes the sentence "the filesystem …". */
  readonly text: string;
  readonly applies: (path: StorePathEvidence) => boolean;
}

const always: readonly Obstacle[] = [
  {
    text: "cannot rename a file over an existing one",
    applies: ({ renameOver }) => renameOver === "refused",
  },
  {
    text: "follows symbolic links despite O_NOFOLLOW",
    applies: ({ noFollow }) => noFollow === "follows-links",
  },
  {
    text: "does not store modification times with the microsecond precision that revisions need",
    applies: ({ fileTimes }) => fileTimes === "coarse",
  },
  {
    text: `does not allow file names of ${longestName} bytes`,
    applies: ({ nameBytes }) => nameBytes !== "unknown" && nameBytes < longestName,
  },
];

const forPowerLoss: readonly Obstacle[] = [
  {
    text: "is in memory and cannot survive a power loss",
    applies: ({ storage }) => storage === "memory",
  },
  { text: "does not support fsync on files", applies: ({ fileSync }) => fileSync === "refused" },
  {
    text: "does not support fsync on directories",
    applies: ({ directorySync }) => directorySync === "refused",
  },
];

/**
 * The reasons why a store cannot be opened here, if any. Each completes the sentence "the
 * filesystem …".
 */
export function obstacles(
  path: StorePathEvidence,
  durability: PromisedDurability,
): readonly string[] {
  const found = always.filter(({ applies }) => applies(path));
  if (durability === "power-loss")
    found.push(...forPowerLoss.filter(({ applies }) => applies(path)));
  return found.map(({ text }) => text);
}

/** The guarantees that follow from the probe results, ignoring any obstacles. */
export function admissionOf(
  path: StorePathEvidence,
  durability: PromisedDurability,
): PlatformAdmission {
  const { storage, renameOver, noFollow } = path;
  const persistence = storage === "disk" ? "assured" : "unverified";
  const links = { "no-links": "absent", unknown: "unproven" } as const;
  return {
    durability,
    persistence: durability === "power-loss" ? persistence : "not-promised",
    replacement: renameOver === "unknown" ? "unproven" : "rename",
    links: noFollow === "no-links" || noFollow === "unknown" ? links[noFollow] : "refused",
  };
}

/**
 * Checks that a root supports the requested durability.
 *
 * @throws BackendError `unsupported`, listing every obstacle and suggesting `process` if that would
 *   work.
 */
export function admit(
  root: string,
  { storePath }: PlatformEvidence,
  durability: PromisedDurability,
): PlatformAdmission {
  const found = obstacles(storePath, durability);
  if (found.length === 0) return admissionOf(storePath, durability);
  const isProcessEnough = obstacles(storePath, "process").length === 0;
  const advice = isProcessEnough
    ? `; choose another filesystem, or set durability to "process" (in an address: dir:PATH?durability=process)`
    : "; choose another filesystem";
  const what = `the filesystem of ${root} (${storePath.filesystem}) ${found.join(", and ")}`;
  throw new BackendError("unsupported", `${what}${advice}`);
}
