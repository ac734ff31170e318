/** The official JavaScript client, configured with the server's kubeconfig. */

import { CoreV1Api, KubeConfig, makeInformer } from "@kubernetes/client-node";
import { expect, onTestFinished, test, vi } from "vitest";
import { configMap, configMaps, manifest, serve } from "../support.ts";

test("an informer of @kubernetes/client-node sees each change once, even across a restart", async () => {
  const { face, store } = await serve();
  const config = new KubeConfig();
  config.loadFromString(face.kubeconfig);
  const api = config.makeApiClient(CoreV1Api);
  const namespace = "default";
  await store.apply("json", manifest(configMap("a")));

  const informer = makeInformer(config, configMaps, () =>
    api.listNamespacedConfigMap({ namespace }),
  );
  const seen: string[] = [];
  const next = (count: number) =>
    vi.waitUntil(() => seen.length >= count && seen.splice(0), 60_000);
  for (const verb of ["add", "update", "delete"] as const) {
    informer.on(verb, ({ metadata }) => void seen.push(`${verb} ${metadata?.name}`));
  }
  onTestFinished(() => informer.stop());
  await informer.start();

  const created = await api.createNamespacedConfigMap({
    namespace,
    body: { metadata: { name: "b" } },
  });
  const change = { namespace, name: "b", body: { ...created, data: { n: "1" } } };
  await api.replaceNamespacedConfigMap(change);
  await expect(api.replaceNamespacedConfigMap(change)).rejects.toMatchObject({ code: 409 });
  await api.deleteNamespacedConfigMap({ namespace, name: "a" });
  expect(await next(4)).toEqual(["add a", "add b", "update b", "delete a"]);

  await informer.stop();
  await store.delete({ kind: "ConfigMap", name: "b" });
  await store.apply("json", manifest(configMap("c", { n: "2" })));
  await informer.start();
  expect(await next(2)).toEqual(["delete b", "add c"]);
  expect(informer.list()).toMatchObject([{ metadata: { name: "c" }, data: { n: "2" } }]);
});
