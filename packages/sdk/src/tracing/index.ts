/** Traces backend calls through Node's diagnostics channels. Requires Node. */

export {
  backendChannels,
  followVerbs,
  followWatches,
  type VerbListeners,
  type WatchListeners,
} from "./channels.ts";
export { traceBackend } from "./trace-backend.ts";
export type {
  TracedError,
  TracedVerb,
  VerbContext,
  WatchEndMessage,
  WatchEventMessage,
} from "./messages.ts";
