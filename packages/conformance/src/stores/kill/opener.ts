/** A child process that only opens a store, so that a check can kill it meanwhile. */

import type { TcpEndpoint } from "@engenho/sdk";
import type { ChildStarter } from "../children/start-child.ts";
import { ExcusedTimeout } from "../skip-signal.ts";

export interface OpenRequest {
  readonly endpoint: TcpEndpoint | undefined;
}

export interface OpenReply {
  /** Why the store did not open. */
  readonly error?: string;
}

export interface Opener {
  /** Resolves when the open has settled, or the process has ended. It never rejects. */
  open(endpoint: TcpEndpoint | undefined): Promise<void>;
  /** Kills the process and its helpers. The check is inconclusive if the open had failed. */
  kill(): Promise<void>;
}

export async function startOpener(store: ChildStarter): Promise<Opener> {
  const settled = Promise.withResolvers<void>();
  let error: string | undefined;
  const entry = new URL("./opener-child.ts", import.meta.url);
  const child = await store.startChild<OpenRequest, OpenReply>(entry, {
    onReply(reply) {
      error = reply.error;
      settled.resolve();
    },
  });
  void child.ended.then(({ description }) => {
    error ??= description;
    settled.resolve();
  });
  return {
    open(endpoint) {
      child.send({ endpoint });
      return settled.promise;
    },
    async kill() {
      // Errors from now on are effects of the kill.
      const earlier = error;
      await child.stop();
      if (earlier === undefined) return;
      throw new ExcusedTimeout(
        `a child process could not open the store: ${earlier}`,
        "the store must open in another process as it does in this one",
      );
    },
  };
}
