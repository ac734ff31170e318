/** The diagnostics channels, and typed helpers for subscribing to them. */

import {
  channel,
  tracingChannel,
  type Channel,
  type TracingChannel,
} from "node:diagnostics_channel";
import type { TracedVerb, VerbContext, WatchEndMessage, WatchEventMessage } from "./messages.ts";

/**
 * One TracingChannel per verb, plus one for `close`. For example, `backendChannels.apply` consists
 * of `tracing:engenho.apply:start`, `:end`, `:asyncStart`, `:asyncEnd` and `:error`. All copies of
 * this package in a process share them.
 *
 * `start` is published before the backend is called, and `end` when it has returned its promise.
 * When the promise settles, `error` (if it rejected), `asyncStart` and `asyncEnd` are published
 * before the caller resumes. The backend runs inside any AsyncLocalStorage bound to `start`.
 *
 * @example
 * backendChannels.apply.asyncEnd.subscribe((message) =>
 *   console.log((message as VerbContext).operation),
 * );
 */
export const backendChannels: Readonly<Record<TracedVerb, TracingChannel<VerbContext, unknown>>> =
  Object.freeze({
    apply: verbChannel("apply"),
    get: verbChannel("get"),
    list: verbChannel("list"),
    delete: verbChannel("delete"),
    watch: verbChannel("watch"),
    snapshot: verbChannel("snapshot"),
    restore: verbChannel("restore"),
    close: verbChannel("close"),
  });

/** A Channel whose messages have a type. */
interface WatchChannel<Message> extends Pick<Channel, "name" | "hasSubscribers"> {
  /** Delivers a message to every subscriber synchronously. */
  publish(message: Message): void;
  /** Adds a subscriber. */
  subscribe(onMessage: (message: Message, name: string | symbol) => void): void;
  /** Removes a subscriber. */
  unsubscribe(onMessage: (message: Message, name: string | symbol) => void): void;
}

/**
 * Channels for open watches. `engenho.watch.event` is published for each event that the consumer
 * reads, and `engenho.watch.end` once at the end. A watch is traced only if these channels had a
 * subscriber when it was opened.
 */
export const watchChannels: {
  /** Published for each event that a consumer reads. */
  readonly event: WatchChannel<WatchEventMessage>;
  /** Published when a watch ends. */
  readonly end: WatchChannel<WatchEndMessage>;
} = Object.freeze({
  event: channel("engenho.watch.event") as WatchChannel<WatchEventMessage>,
  end: channel("engenho.watch.end") as WatchChannel<WatchEndMessage>,
});

/** Listeners for verb calls. See {@link backendChannels} for their order. */
export interface VerbListeners {
  /** Before the backend is called. */
  readonly start?: (context: VerbContext) => void;
  /** When the backend has returned its promise. */
  readonly end?: (context: VerbContext) => void;
  /** When the promise rejects. */
  readonly error?: (context: VerbContext) => void;
  /** When the promise settles. */
  readonly asyncStart?: (context: VerbContext) => void;
  /** Immediately after `asyncStart`. This is the last message for a call. */
  readonly asyncEnd?: (context: VerbContext) => void;
}

/**
 * Listens to every verb of every traced backend, until the returned function is called.
 *
 * @example
 * const stop = followVerbs({ asyncEnd: ({ verb, error }) => count(verb, error?.code ?? "ok") });
 */
export function followVerbs(listeners: VerbListeners): () => void {
  const stops = Object.values(backendChannels).flatMap((verb) =>
    (["start", "end", "error", "asyncStart", "asyncEnd"] as const).map((event) => {
      const listener = listeners[event];
      if (listener === undefined) return () => {};
      const onMessage = (message: unknown): void => listener(message as VerbContext);
      verb[event].subscribe(onMessage);
      return () => verb[event].unsubscribe(onMessage);
    }),
  );
  return () => {
    for (const stop of stops) stop();
  };
}

/** Listeners for watches. See {@link followWatches}. */
export interface WatchListeners {
  /** Called for each event that a consumer reads. */
  readonly event?: (message: WatchEventMessage) => void;
  /** Called when a watch ends. */
  readonly end?: (message: WatchEndMessage) => void;
}

/**
 * Listens to the watches that are opened from now on, until the returned function is called. If the
 * underlying store fails or is closed directly, `end` is called only when the consumer next reads.
 */
export function followWatches({ event, end }: WatchListeners): () => void {
  const stops = [listenTo(watchChannels.event, event), listenTo(watchChannels.end, end)];
  return () => {
    for (const stop of stops) stop();
  };
}

function listenTo<Message>(
  watchChannel: WatchChannel<Message>,
  listener: ((message: Message) => void) | undefined,
): () => void {
  if (listener === undefined) return () => {};
  const onMessage = (message: Message): void => listener(message);
  watchChannel.subscribe(onMessage);
  return () => watchChannel.unsubscribe(onMessage);
}

export type VerbChannel = (typeof backendChannels)[TracedVerb];

function verbChannel(verb: TracedVerb): VerbChannel {
  return tracingChannel(`engenho.${verb}`);
}
