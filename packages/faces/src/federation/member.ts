/** Marks errors and events with the member of a federation that they come from. */

import { BackendError, type Resource, type Watch, type WatchEvent } from "@engenho/sdk";

/** Tells resources apart that two members have under the same reference. */
export interface FromMember {
  /** The index of the member. */
  readonly member: number;
}

/** A watch over several members; the resource of each change names its member. */
export type FederatedWatch = Pick<Watch, "close"> &
  AsyncDisposable &
  AsyncIterable<
    | Exclude<WatchEvent, Record<"resource", Resource>>
    | (Extract<WatchEvent, Record<"resource", Resource>> & Record<"resource", FromMember>),
    undefined
  >;

/** The member's answer, or its error with the same code and the member named. */
export async function askMember<T>(member: number, answer: Promise<T>): Promise<T> {
  try {
    return await answer;
  } catch (error) {
    if (!BackendError.is(error)) throw error;
    throw new BackendError(error.code, `member ${member}: ${error.reason}`, {
      ...error,
      cause: error,
    });
  }
}

export function markWatch(member: number, watch: Watch): Watch {
  const events = watch[Symbol.asyncIterator]();
  const next = async (): Promise<IteratorResult<WatchEvent, undefined>> => {
    const step = await askMember(member, events.next());
    if (step.done === true || !("resource" in step.value)) return step;
    const resource = { ...step.value.resource, member };
    return { value: { ...step.value, resource } };
  };
  const close = (): Promise<void> => watch.close();
  return { [Symbol.asyncIterator]: () => ({ next }), close, [Symbol.asyncDispose]: close };
}
