/** Tests a wrapper, such as a cache or a proxy, by wrapping every backend that a subject opens. */
import type { StoreBackend } from "@engenho/sdk";
import type { Subject } from "./subject.ts";
/** Wraps a backend, for example in a cache, a tracer, or a server with its client. */
export type BackendWrapper = (backend: StoreBackend) => StoreBackend | Promise<StoreBackend>;
/**
 * Returns a subject that applies `wrap` to every backend that `subject` opens. If `wrap` throws,
 * the inner backend is closed. `module` is not copied, because it would load the unwrapped subject.
 *
 * @param name Default: the inner subject's name. Set it to test both in one run.
 *
 * @example
 * import { traceBackend } from "@engenho/sdk/tracing";
 *
 * export default wrapSubject(subject, traceBackend);
 */
export declare function wrapSubject(subject: Subject, wrap: BackendWrapper, name?: string): Subject;
//# sourceMappingURL=wrap-subject.d.ts.map