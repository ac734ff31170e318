/** The corners of strategic merge patch and JSON patch. */

import { expect, test } from "vitest";
import type { Json } from "../../src/values/json.ts";
import { at, listAt } from "../../src/values/read.ts";
import { configMaps, jsonPatch, mergePatch, strategicPatch } from "../support.ts";
import { type Client, pods, podSpec, type Reply, services, uniqueName } from "./client.ts";

const templates = "/api/v1/namespaces/default/podtemplates";

export function patchTests(client: Client): void {
  async function patch(path: string, content: object, body: Json, type: string): Promise<Reply> {
    const name = uniqueName("patched");
    await client.ok("POST", path, { ...content, metadata: { name, finalizers: ["x.io/a"] } });
    return client.send("PATCH", `${path}/${name}`, body, type);
  }

  const tcp = { containerPort: 53, protocol: "TCP" };
  const udp = { containerPort: 53, protocol: "UDP" };
  const http = { ports: [{ containerPort: 80 }] };

  test.each([
    ["a new list", {}, { name: "web", ports: [tcp, udp] }, [tcp, udp]],
    ["a new container", http, { name: "dns", image: "dns", ports: [tcp, udp] }, [tcp, udp]],
    [
      "a replaced list",
      http,
      { name: "web", ports: [tcp, udp, { $patch: "replace" }] },
      [tcp, udp],
    ],
    // Here Kubernetes does merge the second item into the first.
    ["a merged list", http, { name: "web", ports: [tcp, udp] }, [udp, { containerPort: 80 }]],
  ])("two ports with one number in %s", async (_, existing, container, ports) => {
    const body = { template: { spec: { containers: [container] } } };
    const content = { template: { spec: podSpec(existing) } };
    const reply = await patch(templates, content, body, strategicPatch);
    expect(listAt(reply.body, "template", "spec", "containers")[0]).toMatchObject({ ports });
  });

  test.each<[string, Json, number]>([
    ["an unknown directive in an object", { $patch: "bogus" }, 500],
    ["an unknown directive in a list", { ports: [{ port: 80, $patch: "bogus" }] }, 500],
    ["a deletion without its key", { ports: [{ $patch: "delete" }] }, 500],
    ["an item without its key", { ports: [{ name: "a" }] }, 500],
    ["a field that $retainKeys omits", { $retainKeys: ["ports"], type: "NodePort" }, 400],
    [
      "an item that the order omits",
      { "$setElementOrder/ports": [{ port: 1 }], ports: [{ port: 80 }] },
      500,
    ],
    ["a fraction for an integer", { ports: [{ port: 80, nodePort: 1.5 }] }, 422],
  ])("a strategic merge patch with %s is refused", async (_, spec, status) => {
    const content = { spec: { ports: [{ port: 80 }] } };
    expect((await patch(services, content, { spec }, strategicPatch)).status).toBe(status);
  });

  test.each<[Json, object]>([
    [{ op: "replace", path: "/data/b", value: "2" }, { data: { a: "1", b: "2" } }],
    [{ op: "test", path: "/data/b", value: null }, { data: { a: "1" } }],
    [{ op: "add", path: "/data/b", value: null }, { data: { a: "1", b: "" } }],
    [
      { op: "replace", path: "/metadata/finalizers/-1", value: "x.io/b" },
      { metadata: { finalizers: ["x.io/b"] } },
    ],
    [{ op: "replace", path: "/binaryData/b", value: "" }, { code: 422 }],
    ["remove", { code: 400 }],
  ])("the JSON patch %j", async (operation, expected) => {
    const { body } = await patch(configMaps, { data: { a: "1" } }, [operation], jsonPatch);
    expect(body).toMatchObject(expected);
  });

  test("a toleration that is added after the default ones keeps all of them whole", async () => {
    const toleration = (key: string): Json => ({ key, operator: "Exists" });
    const content = { spec: { ...podSpec(), tolerations: [toleration("a")] } };
    const operation = { op: "add", path: "/spec/tolerations/-", value: toleration("b") };
    const { body } = await patch(pods, content, [operation], jsonPatch);
    const operators = listAt(body, "spec", "tolerations").map((one) => at(one, "operator"));
    expect(operators).toEqual(["Exists", "Exists", "Exists", "Exists"]);
  });

  test.each(["dryRun=yes", "fieldValidation=strict", "force=true"])(
    "%s is refused",
    async (query) => {
      const path = `${configMaps}/any?${query}`;
      expect((await client.send("PATCH", path, {}, mergePatch)).status).toBe(422);
    },
  );
}
