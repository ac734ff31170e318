/** What a cluster refuses, and this server accepts because its earlier releases did. */

import { expect, test } from "vitest";
import { type Client, pods, podSpec, type Reply, uniqueName } from "./client.ts";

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

  test("a custom field that exceeds its format int32", async () => {
    const schema = { type: "integer", format: "int32" };
    const statuses = await statusesOf((client) => createCustom(client, schema, 2 ** 31));
    expect(statuses).toEqual({ here: 201, cluster: 422 });
  });

  test.each(["indexOf", "lastIndexOf"])("CEL's %s finds '' past the end", async (method) => {
    const rule = `self.${method}('', 3) == 3`;
    const schema = { type: "string", maxLength: 9, "x-kubernetes-validations": [{ rule }] };
    const statuses = await statusesOf((client) => createCustom(client, schema, "a"));
    expect(statuses).toEqual({ here: 201, cluster: 422 });
  });
}
