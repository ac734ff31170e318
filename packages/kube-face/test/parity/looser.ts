/** What a cluster refuses, and this server accepts because its earlier releases did. */

import { expect, test } from "vitest";
import { type Client, deployment, pods, podSpec, type Reply, uniqueName } from "./client.ts";

async function createCustom(client: Client, schema: object, value: unknown): Promise<Reply> {
  const kind = uniqueName("Loose");
  const path = await client.define(kind, { type: "object", properties: { value: schema } });
  return client.send("POST", path, {
    apiVersion: "example.com/v1",
    kind,
    metadata: { name: "a" },
    spec: { value },
  });
}

function apply(client: Client, path: string, object: object, manager = "a"): Promise<Reply> {
  return client.send(
    "PATCH",
    `${path}?fieldManager=${manager}`,
    object,
    "application/apply-patch+yaml",
  );
}

export function looserTests(simulated: Client, real: Client): void {
  async function statusesOf(create: (client: Client) => Promise<Reply>): Promise<object> {
    return { here: (await create(simulated)).status, cluster: (await create(real)).status };
  }

  test("a Pod's removed field workloadRef", async () => {
    const spec = { ...podSpec(), workloadRef: { name: "a", podGroup: "b" } };
    const pod = { metadata: { name: uniqueName("pod") }, spec };
    const statuses = await statusesOf((client) =>
      client.send("POST", `${pods}?fieldValidation=Strict`, pod),
    );
    expect(statuses).toEqual({ here: 201, cluster: 400 });
  });

  test.each(["jobs", "cronjobs"])("a blank restartPolicy in %s", async (plural) => {
    const job = { template: { spec: { ...podSpec(), restartPolicy: "" } } };
    const spec = plural === "jobs" ? job : { schedule: "@daily", jobTemplate: { spec: job } };
    const object = { metadata: { name: uniqueName("job") }, spec };
    const path = `/apis/batch/v1/namespaces/default/${plural}`;
    const statuses = await statusesOf((client) => client.send("POST", path, object));
    expect(statuses).toEqual({ here: 201, cluster: 422 });
  });

  test.each([
    ["Deployment", "strategy", "Recreate"],
    ["StatefulSet", "updateStrategy", "OnDelete"],
  ])("a %s whose blank %s becomes %s", async (kind, field, next) => {
    const name = uniqueName("blank");
    const path = `/apis/apps/v1/namespaces/default/${kind.toLowerCase()}s/${name}`;
    const withType = (type: string) => ({
      ...deployment(name, { [field]: { type } }),
      apiVersion: "apps/v1",
      kind,
    });
    const statuses = await statusesOf(async (client) => {
      await apply(client, path, withType(""));
      return apply(client, path, withType(next));
    });
    expect(statuses).toEqual({ here: 200, cluster: 422 });
  });

  test("a Pod with a blank pull policy, whose image gets a tag", async () => {
    const name = uniqueName("blank");
    const withImage = (image: string) => ({
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name },
      spec: podSpec({ image, imagePullPolicy: "" }),
    });
    const statuses = await statusesOf(async (client) => {
      await apply(client, `${pods}/${name}`, withImage("web"));
      await apply(client, `${pods}/${name}`, withImage("web:2"));
      return apply(client, `${pods}/${name}`, withImage("web:3"));
    });
    expect(statuses).toEqual({ here: 200, cluster: 422 });
  });

  test("a repeated apply of a shared atomic field that has a default", async () => {
    const name = uniqueName("binding");
    const apiVersion = "admissionregistration.k8s.io/v1";
    const path = `/apis/${apiVersion}/validatingadmissionpolicybindings/${name}`;
    const binding = (matchResources: object) => ({
      apiVersion,
      kind: "ValidatingAdmissionPolicyBinding",
      metadata: { name },
      spec: { policyName: "none", validationActions: ["Warn"], matchResources },
    });
    const complete = binding({ matchPolicy: "Exact", namespaceSelector: {}, objectSelector: {} });
    const statuses = await statusesOf(async (client) => {
      await apply(client, path, complete);
      await apply(client, path, complete, "b");
      return apply(client, path, binding({ matchPolicy: "Exact" }));
    });
    expect(statuses).toEqual({ here: 200, cluster: 409 });
  });

  test("an apply that changes an object without managedFields", async () => {
    const name = uniqueName("untracked");
    const path = `/api/v1/namespaces/default/configmaps/${name}`;
    const withValue = (a: string) => ({
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name },
      data: { a },
    });
    const statuses = await statusesOf(async (client) => {
      await apply(client, path, withValue("old"));
      await client.patch(path, { metadata: { managedFields: [{}] } });
      return apply(client, path, withValue("new"));
    });
    expect(statuses).toEqual({ here: 200, cluster: 409 });
  });

  test("a custom field that exceeds its format int32", async () => {
    const schema = { type: "integer", format: "int32" };
    const statuses = await statusesOf((client) => createCustom(client, schema, 2 ** 31));
    expect(statuses).toEqual({ here: 201, cluster: 422 });
  });
}
