/** Locks that fail only when a second process meets them. */

import type { Mutant } from "../mutant.ts";
import { earlyFile } from "../subjects/early-file.ts";
import { logFile } from "../subjects/log-file.ts";

export const heldStoreMutants: readonly Mutant[] = [
  {
    id: "lock-in-one-process",
    title: "keeps its lock in the memory of one process",
    breaks: ["CORE-017"],
    says: /^a second process opened the exclusive store .* after creating it: take a lock that other processes see/,
    make: logFile("locks-one-process"),
  },
  {
    id: "lock-lost-to-own-open",
    title: "loses its lock when its own process is refused a second handle",
    breaks: ["CORE-017"],
    says: /^a second process opened .* after a refused open of its own .* a POSIX lock is lost/,
    make: logFile("loses-lock-to-own-open"),
  },
  {
    id: "lock-taken-over-when-old",
    title: "takes over a lock that looks old, although its holder goes on writing",
    breaks: ["CORE-017"],
    says: /^a second process took over a lock that looked old, and its holder still wrote/,
    make: logFile("takes-over-old-lock"),
  },
  {
    id: "lock-file-taken-over-when-old",
    title:
      "lets native code take over a lock whose file is old, although its holder goes on writing",
    breaks: ["CORE-017"],
    says: /^a second process took over a lock that looked old, and its holder still wrote/,
    make: logFile("takes-over-old-file"),
  },
  {
    id: "lock-in-two-synchronous-steps",
    title: "looks for its lock file and then writes it, without an await between the two",
    breaks: ["CORE-017"],
    says: /^two processes wrote to the exclusive store: take the lock in one atomic step/,
    make: logFile("locks-in-two-steps"),
  },
  {
    id: "lock-removed-when-stale",
    title: "removes a dead process's lock file, which another process may just have replaced",
    breaks: ["CORE-017"],
    says: /^two processes wrote to the exclusive store: two processes can both find a lock file stale/,
    make: logFile("removes-stale-lock"),
  },
  {
    id: "lock-file-removed-on-close",
    title: "removes its lock's file when it closes, although another process is about to lock it",
    breaks: ["CORE-017"],
    says: /^two processes wrote to the exclusive store: .*never remove/,
    make: logFile("removes-lock-file"),
  },
  {
    id: "lock-released-before-save",
    title: "releases its lock, and then saves its file",
    breaks: ["CORE-017"],
    says: /^one process lost what another had written: release the lock only after the last save/,
    make: logFile("unlocks-before-save"),
  },
  {
    id: "lock-after-read",
    title: "reads its file before it takes the lock",
    breaks: ["CORE-017"],
    says: /^one process lost what another had written: take the lock before you read .* \(a second/,
    make: logFile("reads-before-lock"),
  },
  {
    id: "lock-after-creation",
    title:
      "creates its file before it takes the lock, over one that another process has just filled",
    breaks: ["CORE-017"],
    says: /^one process lost what another had written: .* \(in a new store/,
    make: earlyFile,
  },
  {
    id: "lock-of-other-process-not-mapped",
    title: "throws its engine's error if another process has the lock",
    breaks: ["CORE-017"],
    says: /must fail with `locked`, but failed with .*EADDRINUSE/,
    make: logFile("throws-raw-lock-error"),
  },
  {
    id: "refused-open-recovers",
    title: "discards its log in an open that another process's lock then refuses",
    breaks: ["CORE-017"],
    says: /^one process lost what another had written: take the lock before you read or change/,
    make: logFile("recovers-before-lock"),
  },
];
