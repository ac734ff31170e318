/** Runs a node in a child process. */

import { fork } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import type { RaftMemberOptions } from "@engenho/backend-raft";

/** A request to a node. */
export interface NodeRequest {
  readonly apply: string;
}

/** A running node. */
export interface NodeProcess {
  request(request: NodeRequest): void;
  /** Resolves when the node has sent this line. Throws if the node exits first. */
  waitFor(line: string): Promise<void>;
  /** Kills the node with SIGKILL, so that it cannot clean up. */
  kill(): Promise<void>;
  /** Asks the node to close its store, and resolves when it has exited. */
  end(): Promise<void>;
}

const file = fileURLToPath(new URL("./node.ts", import.meta.url));

export function startNode(options: RaftMemberOptions): NodeProcess {
  const child = fork(file, [JSON.stringify(options)]);
  const received = new Set<string>();
  child.on("message", (line: string) => void received.add(line));
  const ended = once(child, "exit");
  const isOver = (): boolean => child.exitCode !== null || child.signalCode !== null;
  return {
    request: (request) => void child.send(request),
    async waitFor(line) {
      while (!received.delete(line)) {
        if (isOver()) throw new Error(`node ${options.nodeId} exited unexpectedly`);
        await Promise.race([once(child, "message"), ended]);
      }
    },
    async kill() {
      child.kill("SIGKILL");
      await ended;
    },
    async end() {
      if (child.connected) child.disconnect();
      await ended;
    },
  };
}
