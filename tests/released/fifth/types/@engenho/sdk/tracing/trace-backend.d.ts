/** A backend wrapper that publishes every call on Node's diagnostics channels. */
import { type StoreBackend } from "../contract/index.ts";
/**
 * Wraps a backend so that it publishes each verb and `close` on `backendChannels`, and watch
 * activity on `watchChannels`. Behaviour and capabilities are unchanged. Without subscribers, the
 * only overhead is one check per call.
 *
 * @example
 * await using store = traceBackend(await createInMemoryBackend());
 * const stop = followVerbs({
 *   asyncEnd: ({ verb, ref, error }) => console.log(verb, ref, error?.code),
 * });
 */
export declare function traceBackend(backend: StoreBackend): StoreBackend;
//# sourceMappingURL=trace-backend.d.ts.map