/** The diagnostics channels, and typed helpers for subscribing to them. */
import { type Channel, type TracingChannel } from "node:diagnostics_channel";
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
export declare const backendChannels: Readonly<Record<TracedVerb, TracingChannel<unknown, VerbContext>>>;
/** A Channel whose messages have a type. */
export interface WatchChannel<Message> extends Pick<Channel, "name" | "hasSubscribers"> {
    /** Delivers a message to every subscriber synchronously. */
    publish(message: Message): void;
    /** Adds a subscriber. */
    subscribe(onMessage: (message: Message, name: string | symbol) => void): void;
    /** Removes a subscriber. */
    unsubscribe(onMessage: (message: Message, name: string | symbol) => void): void;
}
/**
 * Channels for open watches. `engenho.watch.event` is published for each event that the consumer
 * reads, and `engenho.watch.end` once at the end.
 *
 * A watch is traced only if these channels had a subscriber when it was opened. If the underlying
 * store fails or is closed directly, the end is published only when the consumer next reads.
 */
export declare const watchChannels: {
    /** Published for each event that a consumer reads. */
    readonly event: WatchChannel<WatchEventMessage>;
    /** Published when a watch ends. */
    readonly end: WatchChannel<WatchEndMessage>;
};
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
export declare function followVerbs(listeners: VerbListeners): () => void;
/** Listeners for watches. See {@link watchChannels}. */
export interface WatchListeners {
    /** Called for each event that a consumer reads. */
    readonly event?: (message: WatchEventMessage) => void;
    /** Called when a watch ends. */
    readonly end?: (message: WatchEndMessage) => void;
}
/** Listens to the watches that are opened from now on, until the returned function is called. */
export declare function followWatches({ event, end }: WatchListeners): () => void;
//# sourceMappingURL=channels.d.ts.map