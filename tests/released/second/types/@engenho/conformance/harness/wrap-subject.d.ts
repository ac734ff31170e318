/** A subject whose every backend goes through a wrapper: what judges wrappers. */
import type { StoreBackend } from "@engenho/sdk";
import type { Subject } from "./subject.ts";
/** Puts something around a backend: a cache, a tracer, a client and its server. */
export type BackendWrapper = (backend: StoreBackend) => StoreBackend | Promise<StoreBackend>;
/**
 * The subject with `wrap` around every backend that it opens, opens again, or opens after a crash or a loss of power. A wrapper that
 * promises the contract passes whatever the subject passes. If it throws, the backend is closed. The subject's
 * `module` is not the wrapped one's: that has to say its own.
 *
 * @param name Where it should differ, to judge both in one run. Default: the subject's.
 *
 * @example
 * import { traceBackend } from "@engenho/sdk/tracing";
 *
 * export default wrapSubject(subject, traceBackend);
 */
export declare function wrapSubject(subject: Subject, wrap: BackendWrapper, name?: string): Subject;
//# sourceMappingURL=wrap-subject.d.ts.map