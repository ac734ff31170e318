/** Starts the processes that test a store's files. */

import { type ChildProcess, spawn } from "node:child_process";
import { fileURLToPath } from "node:url";
import { childNodeOptions } from "../child-node-options.ts";

/** The published package contains JavaScript instead of TypeScript. */
const programs = import.meta.url.endsWith(".ts")
  ? { store: "./store-child.ts", observer: "./observer-child.ts" }
  : { store: "./store-child.js", observer: "./observer-child.js" };

/** The child leads a process group, and ends when its IPC channel closes. */
export function forkChild(program: "store" | "observer"): ChildProcess {
  const path = fileURLToPath(new URL(programs[program], import.meta.url));
  return spawn(process.execPath, [...childNodeOptions(), path], {
    stdio: ["ignore", "ignore", "ignore", "ipc", "pipe"],
    serialization: "advanced",
    detached: true,
  });
}
