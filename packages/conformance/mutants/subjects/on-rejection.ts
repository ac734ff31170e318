/** Builds bugs that mishandle a correct backend's rejection. */

import { BackendError, type ErrorCode, type StoreBackend } from "@engenho/sdk";
import type { Reached } from "../mutant.ts";
import type { Bug } from "./bug.ts";

type Verb = "apply" | "get" | "list" | "delete" | "watch" | "restore";

/** A call that the correct backend has rejected. */
export interface RejectedCall<Name extends Verb> {
  readonly error: BackendError;
  /**
   * The call's arguments, with a copy of its body, because the caller may have overwritten that
   * since.
   */
  readonly args: Parameters<StoreBackend[Name]>;
  readonly inner: StoreBackend;
  readonly reached: Reached;
}

/**
 * Passes calls of the verb on. If one is rejected with this code, `recover` decides its result
 * instead.
 */
export function onRejection<Name extends Verb>(
  verb: Name,
  code: ErrorCode,
  recover: (call: RejectedCall<Name>) => ReturnType<StoreBackend[Name]>,
): Bug {
  return (inner, reached) => ({
    [verb]: async (...given: unknown[]): Promise<unknown> => {
      const copied = given.map((each) =>
        each instanceof Uint8Array ? new Uint8Array(each) : each,
      );
      const args = copied as Parameters<StoreBackend[Name]>;
      try {
        return await Reflect.apply(inner[verb], inner, args);
      } catch (error) {
        if (!BackendError.is(error, code)) throw error;
        return await recover({ error, args, inner, reached });
      }
    },
  });
}
