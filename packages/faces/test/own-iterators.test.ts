/** A backend's own iterator need not answer overlapping calls of `next` in order. */

import { nextTurn, type StoreBackend, type Watch, wrapBackend } from "@engenho/sdk";
import { traceBackend } from "@engenho/sdk/tracing";
import { expect, test } from "vitest";
import { Face, faces, Federation, mix } from "../src/index.ts";
import { eventsOf, manifest, memory, upToBookmark } from "./support.ts";

const readers: Record<string, (part: StoreBackend) => Promise<StoreBackend | Federation>> = {
  "a mix": mixOf,
  "a mix of a mix": async (part) => mixOf(await mixOf(part)),
  "a mix of a traced face": (part) =>
    mixOf(traceBackend(new Face(faces.systemd("face"), part).start())),
  "a federation": async (part) => new Federation({ members: [part], routing: { policy: "first" } }),
};

async function mixOf(part: StoreBackend): Promise<StoreBackend> {
  return mix({ routes: [{ namespaces: ["b"], backend: await memory("other") }], otherwise: part });
}

test.each(Object.entries(readers))("%s reads a watch one event at a time", async (_, open) => {
  await using part = await memory("part");
  const deleted = Promise.withResolvers<void>();
  let pending = 0;
  let mostPending = 0;
  function delayingAdded(inner: Watch): Watch {
    const events = eventsOf(inner);
    const next: typeof events.next = async () => {
      mostPending = Math.max(mostPending, ++pending);
      const step = await events.next();
      if (step.value?.type === "added") await deleted.promise;
      // The mix's bookmark must follow from this one, and not from the other part's.
      if (step.value?.type !== "deleted") await nextTurn();
      pending--;
      return step;
    };
    const close = (): Promise<void> => inner.close();
    return { [Symbol.asyncIterator]: () => ({ next }), close, [Symbol.asyncDispose]: close };
  }
  const store = await open(
    wrapBackend(part, { watch: (...args) => part.watch(...args).then(delayingAdded) }),
  );
  await using watch = await store.watch("Pod", undefined, "json");
  const events = eventsOf(watch);
  await upToBookmark(events);

  const { ref } = await store.apply("json", manifest("Pod", "one", "a"));
  await store.delete(ref);
  deleted.resolve();
  const steps = await Promise.all([events.next(), events.next()]);
  expect({ types: steps.map(({ value }) => value?.type), mostPending }).toEqual({
    types: ["added", "deleted"],
    mostPending: 1,
  });
});
