/** Tags errors and events with the federation member that produced them. */

import { BackendError, type Resource, type Watch, type WatchEvent } from "@engenho/sdk";

/** Identifies a resource's member. Two members can hold resources with the same reference. */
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

/** Awaits a member's result. An error keeps its code and gets the member's index as a prefix. */
export async function fromMember<T>(member: number, answer: Promise<T>): Promise<T> {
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
    const step = await fromMember(member, events.next());
    if (step.done === true || !("resource" in step.value)) return step;
    const resource = { ...step.value.resource, member };
    return { value: { ...step.value, resource } };
  };
  const close = (): Promise<void> => watch.close();
  return { [Symbol.asyncIterator]: () => ({ next }), close, [Symbol.asyncDispose]: close };
}
