/** A backend around a backend that tells Node's diagnostics channels of every call. */
import type { StoreBackend } from "../contract/index.ts";
/**
 * The same backend, which promises the same, and publishes each verb and `close` on `backendChannels` and the
 * life of its watches on `watchChannels`. A call that begins while nobody listens costs a look whether somebody
 * does, and publishes nothing.
 *
 * @example
 * await using store = traceBackend(await createInMemoryBackend());
 * const stop = followVerbs({ asyncEnd: ({ verb, ref, error }) => console.log(verb, ref, error?.code) });
 */
export declare function traceBackend(backend: StoreBackend): StoreBackend;
//# sourceMappingURL=trace-backend.d.ts.map