/** On a cluster, a request for one object reads it instead of catching up with its kind. */

import { BackendError, createInMemoryBackend, type StoreBackend } from "@engenho/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { namespaceKind, ObjectStore } from "../src/resources/object-store.ts";

test.for(["timeout", "unavailable"] as const)("after %s, it does not wait again", async (code) => {
  await using memory = await createInMemoryBackend();
  const watch = vi.fn<StoreBackend["watch"]>(memory.watch.bind(memory));
  const kinds = [{ kind: "*", managed: "objects" }];
  const cluster = {
    capabilities: { ...memory.capabilities, externalWrites: true, kinds },
    get: () => Promise.reject(new BackendError(code, "the server is silent")),
    watch,
  };
  const store = new ObjectStore(cluster as never, { requiresNamespaces: false, keepsUids: false });
  onTestFinished(() => store.close());
  const reading = store.catchUp(namespaceKind, { namespace: undefined, name: "shop" });
  await expect(reading).rejects.toMatchObject({ code });
  // The one watch is the cache's own.
  expect(watch).toHaveBeenCalledOnce();
});
