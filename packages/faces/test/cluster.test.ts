/** Validation and lifecycle of faces and clusters. */

import { expect, test } from "vitest";
import { Cluster, Face, faces, mix, prescribedHomelab, topologies } from "../src/index.ts";
import { eventsOf, failureOf, manifest, memory, scheduler, upToBookmark } from "./support.ts";

const pod = manifest("Pod", "web", "shop");
const ref = { kind: "Pod", name: "web", namespace: "shop" };
const allFaces = Object.entries(faces).map(([name, declare]) => declare(name));
const builder = () =>
  Cluster.builder()
    .strategy(prescribedHomelab)
    .face(faces.kubernetes())
    .topology(topologies.quorum3M);
const strategy = (millis: number, detector: number, voters: number) => ({
  name: "own",
  reconciliation: { millis },
  membership: { failure_detector_timeout_ms: detector },
  consensus: { kind: { quorum_size: voters } },
});

test.each(allFaces)(
  "$name keeps resources in its backend, and another face restores them",
  async (face) => {
    const backend = await memory("own");
    await using cluster = await builder().face(face).withFaceBackend(backend).start();
    await cluster.apply("yaml", pod);
    expect((await backend.get(ref, "yaml")).body).toEqual(pod);
    await using other = await builder().topology(topologies.cluster3MNW).start();
    await other.restore(await cluster.snapshot());
    await cluster.delete(ref);
    expect(backend.resourceCount()).toBe(0);
    expect((await other.list("Pod", "shop", "yaml")).items).toMatchObject([{ body: pod }]);
  },
);

test("the first missing part is named", async () => {
  const partial = Cluster.builder();
  expect(await failureOf(partial.start())).toMatchObject({
    code: "missing_part",
    field: "strategy",
  });
  expect((await failureOf(partial.strategy(prescribedHomelab).start())).field).toBe("face");
  expect((await failureOf(partial.face(faces.kubernetes()).start())).field).toBe("topology");
  expect(partial.topology(topologies.quorum3M).build().id).toBe(
    "k8s-v1.34/homelab-3node/quorum_3m",
  );
});

test.each([
  ["[zero_reconciliation_cadence]", strategy(0, 300, 2)],
  ["[detector_outpaces_reconciliation]", strategy(300, 300, 2)],
  ["[quorum_too_small]", strategy(301, 300, 2)],
  ["[even_quorum]", strategy(500, 300, 4)],
  ["[topology_too_small_for_quorum]", strategy(500, 300, 5)],
  ["quorum_size must be a whole number", strategy(500, 300, Number.NaN)],
])("the first failing check is reported: %s", (message, broken) => {
  expect(() => builder().strategy(broken).build()).toThrow(message);
});

test.each(["solo", "pair", "meshAllPeers", "phalanx"] as const)("%s is too small", (name) => {
  expect(() => builder().topology(topologies[name]).build()).toThrow("topology_too_small");
});

test.each(allFaces.filter(({ name }) => name !== "nomad"))(
  "$name rejects a jobs-only backend, but accepts a mix that includes one",
  async (face) => {
    const jobs = await scheduler();
    const refused = await failureOf(builder().face(face).withFaceBackend(jobs).start());
    expect([refused.code, jobs.diagnostics().state]).toEqual(["face_backend_mismatch", "closed"]);
    const routes = [{ kinds: ["Job"], backend: await scheduler() }];
    await using mixed = new Face(face, await mix({ routes, otherwise: await memory("rest") }));
    expect(mixed.kind).toEqual(face.kind);
  },
);

test("a Nomad face refuses a backend without HCL", async () => {
  await using backend = await memory("kube", { formats: ["yaml", "json", "native"] });
  expect(() => new Face(faces.nomad("jobs"), backend)).toThrow(
    "holds Job in hcl, and kube does not",
  );
});

test("shutdown ends watches and rejects calls, and a restart keeps the resources", async () => {
  const backend = await memory("own");
  const cluster = new Cluster(builder().build(), backend);
  expect((await failureOf(cluster.apply("json", pod))).code).toBe("not_started");
  expect(() => cluster.shutdown()).toThrow("[not_started]");
  await cluster.start().apply("json", pod);
  expect(() => cluster.start()).toThrow("[already_started]");
  const events = eventsOf(await cluster.watch("Pod", undefined, "json"));
  await upToBookmark(events);
  cluster.shutdown();
  expect(await upToBookmark(events)).toEqual(["end"]);
  expect((await failureOf(cluster.get(ref, "json"))).code).toBe("not_started");
  expect((await cluster.start().get(ref, "json")).body).toEqual(pod);
  await cluster.close();
  expect(backend.diagnostics().state).toBe("closed");
  expect(() => cluster.start()).toThrow("[closed]");
});

test("health reports counts, and detects a closed backend", async () => {
  const backend = await memory("own");
  await using cluster = await builder().face(faces.nomad("jobs")).withFaceBackend(backend).start();
  await cluster.apply("json", pod);
  expect(cluster.health()).toEqual({
    name: "jobs",
    kind: { protocol: "nomad", version: "1.7" },
    face_running: true,
    cluster_running: true,
    resource_count: 1,
    subscriber_count: 0,
    strategy_name: "homelab-3node",
    topology_name: "quorum_3m",
  });
  await backend.close();
  expect(cluster.health()).toMatchObject({ face_running: false, cluster_running: true });
});
