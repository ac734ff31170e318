/** Mixes, faces and federations in front of a backend that runs Pods. */

import {
  createBackend,
  createInMemoryBackend,
  type RemoveOptions,
  type StoreBackend,
} from "@engenho/sdk";
import { expect, test } from "vitest";
import { Face, faces, Federation, mix, type Route } from "../src/index.ts";

const pod = { kind: "Pod", name: "a", namespace: "shop" };
const service = { ...pod, kind: "Service" };

function manifest({ kind, ...metadata }: typeof pod): Uint8Array {
  return Buffer.from(JSON.stringify({ apiVersion: "v1", kind, metadata }));
}

function openRunner(removals: (RemoveOptions | undefined)[] = []): Promise<StoreBackend> {
  const kinds = [{ kind: "Pod", uses: ["ConfigMap", "Secret"] }, { kind: "*" }];
  return createBackend(
    {
      load: async () => ({ entries: [] }),
      check: (_entry, _restored, warn) => warn?.("no effect"),
      put: async () => {},
      remove: async (_ref, _expected, _signal, options) => void removals.push(options),
      live: async () => ({ ready: true, reason: null, object: {} }),
      logs: async (_ref, { container = "" }) =>
        new ReadableStream<Uint8Array>({
          start: (output) => output.enqueue(Buffer.from(container)),
        }),
      close: async () => {},
    },
    { name: "runner", capabilities: { kinds } },
  );
}

const wrappers = {
  mix: async (backend: StoreBackend) =>
    mix({ routes: [{ kinds: ["Pod"], backend }], otherwise: await createInMemoryBackend() }),
  face: async (backend: StoreBackend) => new Face(faces.kubernetes(), backend).start(),
  federation: async (backend: StoreBackend) =>
    new Federation({ members: [backend], routing: { policy: "first" } }),
};

test.each(Object.entries(wrappers))(
  "a %s passes on validation, warnings, state, logs and the grace period",
  async (_, wrap) => {
    const removals: (RemoveOptions | undefined)[] = [];
    await using runner = await openRunner(removals);
    const store = await wrap(runner);
    expect(await store.validate?.("json", manifest(pod))).toEqual({
      ref: pod,
      warnings: ["no effect"],
    });
    expect(runner.resourceCount()).toBe(0);
    expect((await store.apply("json", manifest(pod))).warnings).toEqual(["no effect"]);
    expect((await store.live?.(pod))?.ready).toBe(true);
    await using logs = await store.logs?.(pod, { container: "web" });
    expect(String((await logs?.[Symbol.asyncIterator]().next())?.value)).toBe("web");
    await store.delete(pod, { wait: false, gracePeriodSeconds: 3 });
    expect(removals).toEqual([{ wait: false, gracePeriodSeconds: 3 }]);
  },
);

test("a resource in a part without logs has none", async () => {
  await using store = await wrappers.mix(await openRunner());
  await store.apply("json", manifest(service));
  await expect(store.logs?.(service)).rejects.toMatchObject({ code: "unsupported" });
});

test("shutting a face down ends its log streams", async () => {
  await using face = await wrappers.face(await openRunner());
  await face.apply("json", manifest(pod));
  const reading = Array.fromAsync((await face.logs?.(pod, { follow: true })) ?? []);
  face.shutdown();
  await expect(reading).resolves.toBeDefined();
});

test.each<[Omit<Route, "backend">[], RegExp | undefined]>([
  [
    [{ kinds: ["Pod"] }],
    /^a Pod goes to runner.* ConfigMap or Secret .*kinds: \[Pod, ConfigMap, Secret\]$/,
  ],
  [[{ kinds: ["Pod", "Secret"] }], /read a ConfigMap from/],
  [[{ kinds: ["Pod"], namespaces: ["a", "b"] }, { namespaces: ["a"] }], /^a Pod in b goes/],
  [[{ kinds: ["Pod", "ConfigMap"] }, { kinds: ["Secret"] }], undefined],
  [[{ namespaces: ["a"] }], undefined],
  [[{ kinds: ["Secret"] }], undefined],
])("routes %j are checked for kinds that belong together", async (routes, problem) => {
  const backend = await openRunner();
  await using store = await mix({
    routes: routes.map((route) => ({ ...route, backend })),
    otherwise: await createInMemoryBackend(),
  });
  const problems = [problem ?? []].flat().map((one) => expect.stringMatching(one));
  expect(store.diagnostics()["routeProblems"] ?? []).toEqual(problems);
});
