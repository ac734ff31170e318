/** Tests a wrapper, such as a cache or a proxy, by wrapping every backend that a subject opens. */

import type { StoreBackend } from "@engenho/sdk";
import { obstacleHook } from "./plugin-subject.ts";
import { scratchAddress, scratchDirectory } from "./store-place.ts";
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
export function wrapSubject(
  subject: Subject,
  wrap: BackendWrapper,
  name: string = subject.name,
): Subject {
  const wrapped = async (opening: Promise<StoreBackend>): Promise<StoreBackend> => {
    const backend = await opening;
    try {
      return await wrap(backend);
    } catch (error) {
      await backend.close();
      throw error;
    }
  };
  const { reopen, openExisting, endpoint, crash, fail, outside, compact, steps, damage } = subject;
  // A crash keeps unsynced data, so it does not test power loss.
  const cutPower = subject.cutPower === crash ? undefined : subject.cutPower;
  const { kill, disconnect, restart, cleanup, manifest, samples, knownFailures } = subject;
  const { openPrevious } = subject;
  // Call the hooks as methods, because a subject may be a class instance.
  return {
    name,
    open: (context) => wrapped(subject.open(context)),
    ...(reopen && { reopen: (context) => wrapped(reopen.call(subject, context)) }),
    ...(openExisting && {
      openExisting: (context) => wrapped(openExisting.call(subject, context)),
    }),
    ...(openPrevious && {
      openPrevious: (context) => wrapped(openPrevious.call(subject, context)),
    }),
    ...(crash && { crash: (...contexts) => wrapped(crash.call(subject, ...contexts)) }),
    ...(cutPower && { cutPower: (...contexts) => wrapped(cutPower.call(subject, ...contexts)) }),
    ...(kill && { kill: (context) => kill.call(subject, context) }),
    ...(fail && { fail: (context) => fail.call(subject, context) }),
    ...(outside && { outside: (context) => outside.call(subject, context) }),
    ...(disconnect && { disconnect: (context) => disconnect.call(subject, context) }),
    ...(restart && { restart: (context) => restart.call(subject, context) }),
    ...(compact && { compact: (context) => compact.call(subject, context) }),
    ...(cleanup && { cleanup: (context) => cleanup.call(subject, context) }),
    ...(endpoint && { endpoint }),
    ...(scratchDirectory in subject && { [scratchDirectory]: subject[scratchDirectory] }),
    ...(scratchAddress in subject && { [scratchAddress]: subject[scratchAddress] }),
    ...(obstacleHook in subject && { [obstacleHook]: subject[obstacleHook] }),
    ...(steps && { steps }),
    ...(damage && { damage }),
    ...(manifest && { manifest }),
    ...(subject.maxHandles !== undefined && { maxHandles: subject.maxHandles }),
    ...(samples && { samples }),
    ...(knownFailures && { knownFailures }),
  };
}
