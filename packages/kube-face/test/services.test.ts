/** Addresses and node ports are unique, and those that an earlier release showed stay. */

import { expect, test } from "vitest";
import type { JsonObject } from "../src/values/json.ts";
import { at, listAt } from "../src/values/read.ts";
import { applyPatch, manifest, mergePatch, serve } from "./support.ts";

const services = "/api/v1/namespaces/default/services";

const service = (name: string, spec: object) => ({
  apiVersion: "v1",
  kind: "Service",
  metadata: { name, namespace: "default" },
  spec: { type: "NodePort", ports: [{ port: 80 }], ...spec },
});
const nodePortsOf = (object: JsonObject) =>
  listAt(object, "spec", "ports").map((port) => at(port, "nodePort"));

test("200 Services get different node ports, which later applies and a restart keep", async () => {
  const { send, store } = await serve();
  const applyAll = async (request: typeof send) => {
    const replies = Array.from({ length: 200 }, (_, index) =>
      request(
        "PATCH",
        `${services}/s${index}?fieldManager=test`,
        service(`s${index}`, {}),
        applyPatch,
      ),
    );
    return (await Promise.all(replies)).flatMap(({ body }) => nodePortsOf(body));
  };
  const ports = await applyAll(send);
  expect(new Set(ports).size).toBe(200);
  const snapshot = await store.snapshot();
  expect(await applyAll((await serve({}, store)).send)).toEqual(ports);
  expect(await store.snapshot()).toEqual(snapshot);
});

test("a Service does not get the address that its name suggests if another has asked for it", async () => {
  const { send } = await serve();
  const address = at(
    (await send("POST", `${services}?dryRun=All`, service("a", {}))).body,
    "spec",
    "clusterIP",
  );
  await send("POST", services, service("b", { clusterIP: address }));
  const { status, body } = await send("POST", services, service("a", {}));
  expect(status).toBe(201);
  expect(at(body, "spec", "clusterIP")).not.toBe(address);
});

test("when the node ports run out, the error says so", async () => {
  const { send } = await serve();
  const ports = Array.from({ length: 2_768 }, (_, index) => ({
    name: `p${index}`,
    port: index + 1,
  }));
  expect(
    new Set(nodePortsOf((await send("POST", services, service("all", { ports }))).body)).size,
  ).toBe(2_768);
  expect((await send("POST", services, service("a", {}))).body["message"]).toContain(
    "range is full",
  );
});

test("stored Services keep what they show, even a duplicate or a declined node port", async () => {
  const { send, store } = await serve();
  const specs = {
    a: { ports: [{ port: 80, nodePort: 31_000 }] },
    b: { ports: [{ port: 80, nodePort: 31_000 }] },
    c: { type: "LoadBalancer", allocateLoadBalancerNodePorts: false },
  };
  for (const [name, spec] of Object.entries(specs))
    await store.apply("json", manifest(service(name, spec)));
  for (const name of Object.keys(specs)) {
    const { body } = await send("GET", `${services}/${name}`);
    expect(nodePortsOf(body)).toEqual([expect.any(Number)]);
    const patched = await send(
      "PATCH",
      `${services}/${name}`,
      { spec: { selector: { a: "b" } } },
      mergePatch,
    );
    expect(patched.body["spec"]).toMatchObject(body["spec"] as object);
  }
});
