/** The addresses and node ports of Services. */

import { expect, test } from "vitest";
import type { JsonObject } from "../../src/values/json.ts";
import { at, listAt, objectAt, textAt } from "../../src/values/read.ts";
import { type Client, services, uniqueName } from "./client.ts";

const nodePortsOf = (service: JsonObject) =>
  listAt(service, "spec", "ports").map((port) => at(port, "nodePort"));

export function serviceTests(client: Client): void {
  const create = (spec: object, name = uniqueName("service")) =>
    client.send("POST", services, { metadata: { name }, spec: { ports: [{ port: 80 }], ...spec } });
  const pathOf = (service: JsonObject) => `${services}/${textAt(service, "metadata", "name")}`;

  test("an address or node port is refused while another Service has it", async () => {
    const { body } = await create({ type: "NodePort" });
    const samePort = { type: "NodePort", ports: [{ port: 81, nodePort: nodePortsOf(body)[0] }] };
    const sameAddress = { clusterIP: at(body, "spec", "clusterIP") };
    for (const spec of [samePort, sameAddress]) {
      const refusal = { code: 422, message: expect.stringContaining("is already allocated") };
      expect((await create(spec)).body).toMatchObject(refusal);
    }
    await client.ok("DELETE", pathOf(body));
    expect((await create({ ...samePort, ...sameAddress })).status).toBe(201);
  });

  test("a replacement keeps the address and the node port, even with another port number", async () => {
    const name = uniqueName("service");
    const { body } = await create({ type: "NodePort" }, name);
    const manifest = { metadata: { name }, spec: { type: "NodePort", ports: [{ port: 8080 }] } };
    const replaced = await client.ok("PUT", pathOf(body), manifest);
    expect(nodePortsOf(replaced)).toEqual(nodePortsOf(body));
    expect(at(replaced, "spec", "clusterIP")).toBe(at(body, "spec", "clusterIP"));
  });

  test("a change of type drops what the new type does not have", async () => {
    const spec = { type: "LoadBalancer", externalTrafficPolicy: "Local" };
    const { body } = await create({ ...spec, ports: [{ port: 80, nodePort: 30_011 }] });
    expect(at(body, "spec", "healthCheckNodePort")).toBeGreaterThanOrEqual(30_000);
    const changed = (await client.patch(pathOf(body), { spec: { type: "ClusterIP" } })).body;
    expect(nodePortsOf(changed)).toEqual([undefined]);
    expect(Object.keys(objectAt(changed, "spec")).join()).not.toMatch(/health|external|allocate/);
    const external = { spec: { type: "ExternalName", externalName: "example.com" } };
    const named = await client.patch(pathOf(body), external);
    expect([named.status, at(named.body, "spec", "clusterIP")]).toEqual([200, undefined]);
  });

  test("a LoadBalancer can decline node ports, and ask for them later", async () => {
    const { body } = await create({ type: "LoadBalancer", allocateLoadBalancerNodePorts: false });
    const labelled = await client.patch(pathOf(body), { metadata: { labels: { a: "b" } } });
    expect([body, labelled.body].flatMap(nodePortsOf)).toEqual([undefined, undefined]);
    const changed = await client.patch(pathOf(body), {
      spec: { allocateLoadBalancerNodePorts: true },
    });
    expect(nodePortsOf(changed.body)).toEqual([expect.any(Number)]);
  });

  test("two ports share a node port only if their protocols differ", async () => {
    const ports = (second: object) => [
      { name: "a", port: 53, nodePort: 30_012 },
      { name: "b", nodePort: 30_012, ...second },
    ];
    expect((await create({ type: "NodePort", ports: ports({ port: 54 }) })).status).toBe(422);
    expect(
      (await create({ type: "NodePort", ports: ports({ port: 53, protocol: "UDP" }) })).status,
    ).toBe(201);
  });
}
