/** Wrappers that change some of a backend's answers. */

import type { Resource, StoreBackend, Watch, WatchEvent } from "@engenho/sdk";

/** A result of a watch's iterator. */
export type Step = IteratorResult<WatchEvent, undefined>;

/** A backend with these members in place of its own. */
export function variantOf(inner: StoreBackend, own: Partial<StoreBackend>): StoreBackend {
  const variant: StoreBackend = {
    name: inner.name,
    capabilities: inner.capabilities,
    apply: (...request) => inner.apply(...request),
    get: (...request) => inner.get(...request),
    list: (...request) => inner.list(...request),
    delete: (...request) => inner.delete(...request),
    watch: (...request) => inner.watch(...request),
    snapshot: (...request) => inner.snapshot(...request),
    restore: (...request) => inner.restore(...request),
    resourceCount: () => inner.resourceCount(),
    subscriberCount: () => inner.subscriberCount(),
    diagnostics: () => inner.diagnostics(),
    close: () => inner.close(),
    [Symbol.asyncDispose]: () => variant.close(),
    ...own,
  };
  return variant;
}

/** The reads and watches of a backend, with `change` applied to every resource that they return. */
export function readsWith(
  inner: StoreBackend,
  change: (resource: Resource) => Resource,
): Pick<StoreBackend, "get" | "list" | "watch"> {
  return {
    get: async (...request) => change(await inner.get(...request)),
    list: async (...request) => {
      const { items, cursor } = await inner.list(...request);
      return { items: items.map(change), cursor };
    },
    watch: async (...request) =>
      watchOf(await inner.watch(...request), async (pull) => {
        const step = await pull();
        if (step.done === true || !("resource" in step.value)) return step;
        return { value: { ...step.value, resource: change(step.value.resource) } };
      }),
  };
}

/**
 * A watch built on another one. Overlapping calls of `next` are answered in order.
 *
 * @param stepFrom Produces the next result. Its argument reads one from the inner watch.
 */
export function watchOf(
  inner: Watch,
  stepFrom: (pull: () => Promise<Step>) => Promise<Step>,
): Watch {
  let isClosed = false;
  const close = (): Promise<void> => {
    isClosed = true;
    return inner.close();
  };
  return {
    close,
    [Symbol.asyncDispose]: close,
    [Symbol.asyncIterator]: () => {
      const steps = inner[Symbol.asyncIterator]() as AsyncIterator<WatchEvent, undefined>;
      const pull = (): Promise<Step> => steps.next();
      let before: Promise<unknown> = Promise.resolve();
      return {
        next: () => {
          const step = before.then(() => (isClosed ? pull() : stepFrom(pull)));
          before = step.catch(() => {});
          return step;
        },
        return: async () => {
          await close();
          return { done: true, value: undefined };
        },
      };
    },
  };
}
