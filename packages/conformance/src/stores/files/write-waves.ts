/** Writes to a store in a process whose files cannot grow beyond a limit, as on a full disk. */

import type { Child } from "../children/start-child.ts";
import type { Store } from "../context.ts";
import type { ScriptCall } from "../kill/script.ts";
import { isSkip } from "../skip-signal.ts";
import { resultTimeoutMs } from "../timing/result-timeout.ts";

export type WaveCall = ScriptCall | { readonly verb: "restore"; readonly snapshot: Uint8Array };

/** Groups of concurrent calls, in order. */
export type Waves = readonly (readonly WaveCall[])[];

export interface WavesJob {
  /** Without `withRoom`, the child makes all of these, closes the store, and opens it once more. */
  readonly waves: Waves;
  /** Calls to make after the first refusal instead, once the limit is lifted. */
  readonly withRoom?: readonly ScriptCall[] | undefined;
  /** How long to repeat those calls, because an engine may notice the room only later. */
  readonly patienceMs: number;
  /** Whether each call of `node:fs` that would create a file fails, once the store is open. */
  readonly refusesNewFiles?: boolean;
}

/** What followed the first refusal of a job with `withRoom`. */
export interface Room {
  readonly isLifted: boolean;
  /** The error of a store that went on refusing writes, and did not say that it had failed. */
  readonly refusal?: string | undefined;
}

/** `call` counts over all calls of the job. The child goes on after an error. */
export type WavesReply =
  | { readonly type: "opened" | "done" }
  | { readonly type: "acknowledged"; readonly call: number }
  | { readonly type: "room"; readonly room: Room }
  | { readonly type: "failed"; readonly error: string; readonly call?: number | undefined };

export interface WavesResult {
  readonly acknowledged: ReadonlySet<number>;
  readonly rejected: ReadonlySet<number>;
  /** The first sign of the limit: an error, a crash or a hang. */
  readonly refusal: string | undefined;
  readonly room: Room | undefined;
}

/** Resolves to undefined if a process cannot even load the subject under this limit. */
export async function writeUnderLimit(
  store: Store,
  job: WavesJob,
  fileSizeLimit: number | undefined,
): Promise<WavesResult | undefined> {
  const acknowledged = new Set<number>();
  const rejected = new Set<number>();
  const end = Promise.withResolvers<string | undefined>();
  let firstError: string | undefined;
  let room: Room | undefined;
  let timer: NodeJS.Timeout | undefined;
  const child = await start(store, fileSizeLimit, (reply) => {
    timer?.refresh();
    if (reply.type === "failed" && reply.call !== undefined) rejected.add(reply.call);
    if (reply.type === "acknowledged") acknowledged.add(reply.call);
    else if (reply.type === "failed") firstError ??= reply.error;
    else if (reply.type === "room") room = reply.room;
    else if (reply.type === "done") end.resolve(undefined);
  });
  if (child === undefined) return undefined;
  // An engine may wait for space, or end its process. Neither breaks a promise.
  timer = setTimeout(() => end.resolve("the process stopped answering"), resultTimeoutMs());
  void child.ended.then(({ description }) => end.resolve(description));
  child.send(job);
  const ending = await end.promise;
  clearTimeout(timer);
  timer = undefined;
  await child.stop();
  return { acknowledged, rejected, refusal: firstError ?? ending, room };
}

async function start(
  store: Store,
  fileSizeLimit: number | undefined,
  onReply: (reply: WavesReply) => void,
): Promise<Child<WavesJob> | undefined> {
  const entry = new URL("./waves-child.ts", import.meta.url);
  try {
    return await store.startChild<WavesJob, WavesReply>(entry, { onReply, fileSizeLimit });
  } catch (error) {
    if (!isSkip(error)) throw error;
    // This throws too, unless the limit was the cause.
    await (await store.startChild(entry, { onReply })).stop();
    return undefined;
  }
}
