/** Kinds, fields and rules that recent releases of Kubernetes have added or changed. */

import { expect, test } from "vitest";
import { at } from "../../src/values/read.ts";
import { certificate } from "../certificate.ts";
import { strategicPatch } from "../support.ts";
import { type Client, podSpec, services } from "./client.ts";

const metadata = { name: "recent" };
const label = { metadata: { labels: { team: "a" } } };

export function recentApiTests(client: Client): void {
  test("a MutatingAdmissionPolicy and its binding", async () => {
    const group = "/apis/admissionregistration.k8s.io/v1";
    const rule = {
      apiGroups: ["a.example"],
      apiVersions: ["v1"],
      operations: ["CREATE"],
      resources: ["things"],
    };
    const spec = {
      matchConstraints: { resourceRules: [rule] },
      mutations: [
        { patchType: "ApplyConfiguration", applyConfiguration: { expression: "Object{}" } },
      ],
      reinvocationPolicy: "Never",
    };
    const policy = await client.ok("POST", `${group}/mutatingadmissionpolicies`, {
      metadata,
      spec,
    });
    expect(policy["spec"]).toEqual({
      ...spec,
      failurePolicy: "Fail",
      matchConstraints: {
        matchPolicy: "Equivalent",
        namespaceSelector: {},
        objectSelector: {},
        resourceRules: [{ ...rule, scope: "*" }],
      },
    });
    const binding = { metadata, spec: { policyName: "recent" } };
    expect(
      await client.ok("POST", `${group}/mutatingadmissionpolicybindings`, binding),
    ).toMatchObject(binding);
  });

  test("a label keeps the fields of a CSIDriver", async () => {
    const path = "/apis/storage.k8s.io/v1/csidrivers";
    await client.ok("POST", path, { metadata, spec: { preventPodSchedulingIfMissing: true } });
    expect((await client.patch(`${path}/recent`, label)).body["spec"]).toEqual({
      attachRequired: true,
      fsGroupPolicy: "ReadWriteOnceWithFSType",
      podInfoOnMount: false,
      preventPodSchedulingIfMissing: true,
      requiresRepublish: false,
      seLinuxMount: false,
      storageCapacity: false,
      volumeLifecycleModes: ["Persistent"],
    });
  });

  test("a CSINode has a status", async () => {
    const path = "/apis/storage.k8s.io/v1/csinodes";
    await client.ok("POST", `${path}?fieldValidation=Strict`, { metadata, spec: {}, status: {} });
    expect((await client.ok("GET", `${path}/recent/status`))["status"]).toEqual({});
  });

  test("an autoscaler has a generation, which its conditions observe", async () => {
    const path = "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers";
    const scaleTargetRef = { apiVersion: "apps/v1", kind: "Deployment", name: "web" };
    await client.ok("POST", path, { metadata, spec: { scaleTargetRef, maxReplicas: 2 } });
    await client.patch(`${path}/recent`, { spec: { maxReplicas: 3 } });
    const status = { conditions: [{ type: "AbleToScale", status: "True", observedGeneration: 2 }] };
    const { body } = await client.patch(`${path}/recent/status`, { status });
    expect(body).toMatchObject({ metadata: { generation: 2 }, status });
  });

  test("a DeviceTaintRule has a generation", async () => {
    const spec = { taint: { key: "example.com/broken", effect: "NoSchedule" } };
    const rule = await client.ok("POST", "/apis/resource.k8s.io/v1/devicetaintrules", {
      metadata,
      spec,
    });
    expect(at(rule, "metadata", "generation")).toBe(1);
  });

  test("a Service's name can start with a digit", async () => {
    const service = { metadata: { name: "2048-game" }, spec: { ports: [{ port: 80 }] } };
    expect((await client.send("POST", services, service)).status).toBe(201);
  });

  test("a ClusterTrustBundle's name starts with that of its signer", async () => {
    const reply = await client.send("POST", "/apis/certificates.k8s.io/v1/clustertrustbundles", {
      metadata: { name: "example.com:signer:a" },
      spec: { signerName: "example.com/signer", trustBundle: certificate().cert },
    });
    expect(reply).toMatchObject({ status: 201 });
  });

  test("a suspended Job can change its resources, but not its image", async () => {
    const path = "/apis/batch/v1/namespaces/default/jobs";
    const template = { spec: { ...podSpec(), restartPolicy: "Never" } };
    await client.ok("POST", path, { metadata, spec: { suspend: true, template } });
    const change = (container: object) =>
      client.send(
        "PATCH",
        `${path}/recent`,
        { spec: { template: { spec: podSpec(container) } } },
        strategicPatch,
      );
    expect((await change({ resources: { limits: { cpu: "1" } } })).status).toBe(200);
    expect((await change({ image: "web:2" })).status).toBe(422);
  });
}
