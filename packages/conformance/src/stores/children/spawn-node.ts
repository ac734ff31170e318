/** Starts one of the suite's modules in another Node process. */

import { type ChildProcess, type IOType, spawn } from "node:child_process";
import nodeModule from "node:module";
import type { Readable, Writable } from "node:stream";
import { fileURLToPath } from "node:url";
import { startDirectory } from "../../subject/start-directory.ts";
import { descriptors, encodeMessage, type Listener, readMessages } from "./channel.ts";
import { childNodeOptions } from "./node-options.ts";

export interface NodeOptions {
  readonly stdout: IOType;
  readonly stderr: IOType;
  readonly leadsGroup: boolean;
  /** A command that gets Node's command line as its last arguments. */
  readonly wrapper?: readonly string[];
  /** Whether to open a pipe at the descriptor for checkpoints. */
  readonly hasCheckpoints?: boolean;
}

export interface NodeProcess<Request> {
  readonly process: ChildProcess;
  /** Does nothing if the process has ended. */
  send(message: Request): void;
  /** Closes the pipe to the process, as the death of this one would. */
  disconnect(): void;
}

/** @param entry The URL of the module's TypeScript source. */
export function spawnNode<Request>(
  entry: URL,
  { stdout, stderr, leadsGroup, wrapper = [], hasCheckpoints = false }: NodeOptions,
  onReply: Listener,
): NodeProcess<Request> {
  // The published package contains JavaScript instead of TypeScript.
  const source = fileURLToPath(entry);
  const path = import.meta.url.endsWith(".ts") ? source : source.replace(/\.ts$/, ".js");
  const [command, ...args] = [...wrapper, process.execPath, ...childNodeOptions(), path];
  const stdio: IOType[] = ["ignore", stdout, stderr, "pipe", "pipe"];
  if (hasCheckpoints) stdio.push("pipe");
  // Node saves its compile cache only at the exit, so each child would compile the suite again.
  // Not every runtime has one.
  nodeModule.flushCompileCache?.();
  const child = spawn(command, args, { stdio, detached: leadsGroup, cwd: startDirectory() });
  // Without free descriptors there are no pipes, and the process emits an error.
  const pipes = child.stdio as readonly unknown[] | undefined;
  const replies = pipes?.[descriptors.toParent] as Readable | undefined;
  const requests = pipes?.[descriptors.fromParent] as Writable | undefined;
  if (replies !== undefined) readMessages(replies, onReply);
  // The process has ended, which its own events report.
  requests?.on("error", () => {});
  return {
    process: child,
    send: (message) => void requests?.write(encodeMessage(message)),
    disconnect: () => void requests?.destroy(),
  };
}
