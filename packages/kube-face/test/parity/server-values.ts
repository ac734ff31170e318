/** Values that the server decides, whatever a client sends, and defaults that depend on others. */

import { expect, test } from "vitest";
import type { JsonObject } from "../../src/values/json.ts";
import { at } from "../../src/values/read.ts";
import { strategicPatch } from "../support.ts";
import { type Client, deployment, podSpec, services, uniqueName } from "./client.ts";

const daemonSets = "/apis/apps/v1/namespaces/default/daemonsets";
const templateGeneration = "deprecated.daemonset.template.generation";

export function serverValueTests(client: Client): void {
  test.each([
    [undefined, ["1", "2", "2", "2", "3"]],
    ["7", ["7", "8", "8", "8", "9"]],
  ])("a DaemonSet created with the number %s counts its templates", async (given, expected) => {
    const name = uniqueName("daemons");
    const path = `${daemonSets}/${name}`;
    const withNumber = (number?: string) => ({
      metadata: { name, annotations: { [templateGeneration]: number } },
    });
    const manifest = { ...deployment(name), kind: "DaemonSet", ...withNumber(given) };
    const patch = (body: object) => client.ok("PATCH", path, body, strategicPatch);
    const objects: JsonObject[] = [
      await client.ok("POST", daemonSets, manifest),
      await patch({ spec: { template: { spec: podSpec({ image: "web:2" }) } } }),
      await patch({ spec: { minReadySeconds: 5 } }),
      await patch(withNumber("1")),
      await client.ok("PUT", path, manifest),
    ];
    const numbers = objects.map((one) => at(one, "metadata", "annotations", templateGeneration));
    expect(numbers).toEqual(expected);
  });

  test("a Namespace's label always has its name", async () => {
    const name = uniqueName("copy");
    const labels = { "kubernetes.io/metadata.name": "original" };
    await client.ok("POST", "/api/v1/namespaces", { metadata: { name, labels } });
    const { body } = await client.patch(`/api/v1/namespaces/${name}`, { metadata: { labels } });
    expect(at(body, "metadata", "labels")).toEqual({ "kubernetes.io/metadata.name": name });
    const selector = "labelSelector=kubernetes.io/metadata.name%3Doriginal";
    expect((await client.ok("GET", `/api/v1/namespaces?${selector}`))["items"]).toEqual([]);
  });

  test("a Service loses its load balancer's address with that type", async () => {
    const name = uniqueName("balanced");
    const path = `${services}/${name}`;
    const spec = { type: "LoadBalancer", ports: [{ port: 80 }] };
    await client.ok("POST", services, { metadata: { name }, spec });
    const loadBalancer = { ingress: [{ ip: "192.0.2.1" }] };
    await client.patch(`${path}/status`, { status: { loadBalancer } });
    const labelled = await client.patch(path, { metadata: { labels: { a: "b" } } });
    expect(labelled.body["status"]).toMatchObject({ loadBalancer });
    const changed = await client.patch(path, { spec: { type: "ClusterIP" } });
    expect(changed.body["status"]).toEqual({ loadBalancer: {} });
  });

  test("a ControllerRevision's data has the bytes that a controller compares it with", async () => {
    const name = uniqueName("revision");
    const revisions = "/apis/apps/v1/namespaces/default/controllerrevisions";
    const data = { command: ["a && b > c"], sources: null };
    await client.ok("POST", revisions, { metadata: { name }, data });
    await client.patch(`${revisions}/${name}`, { metadata: { labels: { a: "b" } } });
    expect((await client.send("GET", `${revisions}/${name}`)).text).toContain(
      String.raw`"data":{"command":["a \u0026\u0026 b \u003e c"],"sources":null}`,
    );
  });

  const jobSpecWith = async (spec: object) => {
    const template = { spec: { ...podSpec(), restartPolicy: "Never" } };
    const job = { metadata: { name: "a" }, spec: { template, ...spec } };
    const path = "/apis/batch/v1/namespaces/default/jobs?dryRun=All";
    return (await client.ok("POST", path, job))["spec"];
  };

  test("a Job with a failure policy gets the defaults that make it match", async () => {
    const rules = [{ action: "Ignore", onPodConditions: [{ type: "DisruptionTarget" }] }];
    expect(await jobSpecWith({ backoffLimit: 0, podFailurePolicy: { rules } })).toMatchObject({
      podReplacementPolicy: "Failed",
      podFailurePolicy: { rules: [{ onPodConditions: [{ status: "True" }] }] },
    });
  });

  test("a Job with a limit for each index has no other limit", async () => {
    const spec = { completionMode: "Indexed", completions: 9, backoffLimitPerIndex: 1 };
    expect(await jobSpecWith(spec)).toMatchObject({ backoffLimit: 2_147_483_647 });
  });

  test("an autoscaler's partial rules get policies", async () => {
    const path = "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers?dryRun=All";
    const spec = {
      maxReplicas: 2,
      scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: "a" },
      behavior: { scaleDown: { stabilizationWindowSeconds: 60 } },
    };
    const autoscaler = await client.ok("POST", path, { metadata: { name: "a" }, spec });
    expect(at(autoscaler, "spec", "behavior", "scaleDown")).toEqual({
      stabilizationWindowSeconds: 60,
      selectPolicy: "Max",
      policies: [{ type: "Percent", value: 100, periodSeconds: 15 }],
    });
  });
}
