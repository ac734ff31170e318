/** Bugs in the handling of real files, which the suite finds without a `crash` or `damage` hook. */

import type { Mutant } from "../mutant.ts";
import { logFile } from "../subjects/log-file.ts";
import { unfinishedFile } from "../subjects/unfinished-file.ts";
import { lockingLate } from "../subjects/shared-file.ts";

export const fileMutants: readonly Mutant[] = [
  {
    id: "file-rewrites-in-place-on-open",
    title: "compacts its file in place when it opens",
    breaks: ["DUR-026"],
    mayFail: ["DUR-028"],
    says: /killed while the store opened, just after \S+ shrank from \d+ to 0 bytes: the store lacks/,
    make: logFile("rewrites-in-place-on-open"),
  },
  {
    id: "file-rewrites-in-place-on-recovery",
    title: "compacts its file in place when it recovers from a crash",
    breaks: ["DUR-026"],
    says: /killed while the store recovered from an earlier kill, just after \S+ shrank from \d+ to 0 bytes: the store lacks/,
    make: logFile("rewrites-in-place-on-recovery"),
  },
  {
    id: "file-rewrites-in-place-on-write",
    title: "compacts its file in place after many writes",
    breaks: ["DUR-026"],
    says: /killed during "apply .*", just after \S+ shrank from \d+ to 0 bytes: the store lacks/,
    make: logFile("rewrites-in-place-on-write"),
  },
  {
    id: "file-rewrites-in-place-on-idle",
    title: "compacts its file in place when it is idle",
    breaks: ["DUR-026"],
    says: /killed while the store was idle, just after \S+ shrank from \d+ to 0 bytes: the store lacks/,
    make: logFile("rewrites-in-place-on-idle"),
  },
  {
    id: "file-rewrites-in-place-on-close",
    title: "compacts its file in place when it closes",
    breaks: ["DUR-026"],
    says: /killed while the store closed, just after \S+ shrank from \d+ to 0 bytes: the store lacks/,
    make: logFile("rewrites-in-place-on-close"),
  },
  {
    id: "file-removes-before-rename",
    title: "removes its file before it renames the new one into place",
    breaks: ["DUR-026"],
    says: /data.log was removed: the store lacks/,
    make: logFile("removes-before-rename"),
  },
  {
    id: "file-stays-unfinished",
    title: "takes a store whose creation was interrupted for a new one at every open",
    breaks: ["DUR-026"],
    says: /killed while it created the store, .* accepted an apply, but its next open lacked that write/,
    make: unfinishedFile,
  },
  {
    id: "file-appends-to-torn-line",
    title: "appends to the torn end of its log",
    breaks: ["DUR-027"],
    mayFail: ["DUR-026"],
    says: /data.log was cut in half .* accepted an apply, but its next open failed/,
    make: logFile("appends-to-torn-line"),
  },
  {
    id: "file-ignores-parse-error",
    title: "starts empty if its file cannot be parsed",
    breaks: ["DUR-027"],
    says: /data.log had its middle byte garbled .* had 0 of/,
    make: logFile("ignores-parse-error"),
  },
  {
    id: "file-ignores-read-error",
    title: "starts empty if its file cannot be read",
    breaks: ["DUR-027"],
    says: /data.log was made unreadable .* had 0 of/,
    make: logFile("ignores-read-error"),
  },
  {
    id: "file-ignores-short-append",
    title: "acknowledges an append of which the disk took only a part",
    breaks: ["DUR-028"],
    says: /as on a full disk: kept-3 does not have its last acknowledged body/,
    make: logFile("ignores-short-append"),
  },
  {
    id: "file-ignores-short-copy",
    title: "renames a copy into place of which the disk took only a part",
    breaks: ["DUR-028"],
    says: /as on a full disk: the store lacks/,
    make: logFile("ignores-short-copy"),
  },
  {
    id: "file-keeps-failed-append",
    title: "appends behind the first bytes of a write that a full disk has refused",
    breaks: ["DUR-028"],
    says: /wrote on when there was room, and was killed: the store can no longer be read/,
    make: logFile("keeps-failed-append"),
  },
  {
    id: "file-ignores-failed-restore",
    title: "resolves a restore that a full disk has refused",
    breaks: ["DUR-028"],
    says: /a restore resolved .* as on a full disk: after a reopen, the store lacks/,
    make: logFile("ignores-failed-restore"),
  },
  {
    id: "file-stays-full",
    title: "refuses every write after the disk was full once, and calls itself healthy",
    breaks: ["DUR-029"],
    says: /had room again, but the store went on refusing writes for \d+ s \(--timeout\)/,
    make: logFile("stays-full"),
  },
  {
    id: "file-locks-late",
    title: "asks for its write lock only after a transaction's first read",
    breaks: ["CONC-018"],
    says: /apply .* rejected with .*database is locked/,
    make: lockingLate,
  },
];
