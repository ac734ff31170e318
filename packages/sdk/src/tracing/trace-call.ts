/** Publishes one call of a verb, from its start to its end. */

import { BackendError } from "../contract/index.ts";
import type { VerbChannel } from "./channels.ts";
import { aboutReference, type Facts, quietly, tracedError } from "./describe.ts";
import type { VerbContext } from "./messages.ts";

/** Calls a function and returns a promise, even if it throws synchronously. */
export function promised<T>(call: () => Promise<T>): Promise<T> {
  try {
    return Promise.resolve(call());
  } catch (error) {
    return Promise.reject(error);
  }
}

/**
 * Runs a call and publishes it like `TracingChannel.tracePromise`, which is not used because it
 * would publish the result, including manifest bodies. A subscriber that throws does not affect the
 * call: Node reports that error as an uncaught exception.
 */
export function traceCall<T>(
  { start, end, asyncStart, asyncEnd, error }: VerbChannel,
  context: VerbContext,
  call: () => Promise<T>,
  describeResult: (result: T) => Facts,
): Promise<T> {
  const record = (facts: Facts): void => void Object.assign(context, facts);
  const settled = (): void => {
    asyncStart.publish(context);
    asyncEnd.publish(context);
  };
  return start.runStores(context, () => {
    const promise = promised(call).then(
      (result) => {
        quietly(() => record(describeResult(result)));
        settled();
        return result;
      },
      (failure: unknown) => {
        quietly(() => record(BackendError.is(failure) ? aboutReference(failure.ref) : {}));
        quietly(() => record({ error: tracedError(failure) }));
        error.publish(context);
        settled();
        throw failure;
      },
    );
    end.publish(context);
    return promise;
  });
}
