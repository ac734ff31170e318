/** Values that Go's decoder refuses. One stored object with such a value breaks every list. */

import { expect, test } from "vitest";
import { at, objectAt } from "../../src/values/read.ts";
import { definition, definitions, strategicPatch } from "../support.ts";
import { type Client, deployment, deployments, uniqueName } from "./client.ts";

const events = "/api/v1/namespaces/default/events";

export function decodingTests(client: Client): void {
  const statusOf = async (path: string, object: object): Promise<number> =>
    (await client.send("POST", `${path}?dryRun=All&fieldValidation=Strict`, object)).status;

  test.each([
    [0.25, 400],
    [true, 400],
    [2 ** 31, 400],
    [JSON.rawJSON("1.0"), 400],
    ["25%", 201],
    [2, 201],
  ])("maxSurge: %j gets %i", async (maxSurge, status) => {
    const object = deployment("a", { strategy: { rollingUpdate: { maxSurge } } });
    expect(await statusOf(deployments, object)).toBe(status);
  });

  test("a patch may write an integer with an exponent, and stores plain digits", async () => {
    const name = uniqueName("exponent");
    await client.ok("POST", deployments, deployment(name));
    const patch = { spec: { replicas: JSON.rawJSON("1e1") } };
    const body = await client.ok("PATCH", `${deployments}/${name}`, patch, strategicPatch);
    expect(at(body, "spec", "replicas")).toBe(10);
  });

  test("a MicroTime has exactly six decimals, and is shown in UTC", async () => {
    const event = (eventTime: string) => ({
      metadata: { name: "a" },
      involvedObject: { namespace: "default" },
      reportingComponent: "example.com/a",
      reportingInstance: "a",
      action: "a",
      reason: "a",
      eventTime,
    });
    expect(await statusOf(events, event("2026-01-01T00:00:00.120Z"))).toBe(400);
    const zoned = event("2026-01-01T02:00:00.120000+02:00");
    const shown = await client.ok("POST", `${events}?dryRun=All`, zoned);
    expect(shown["eventTime"]).toBe("2026-01-01T00:00:00.120000Z");
  });

  test.each([
    [{ type: "string", required: true }, 400],
    [{ type: "array", items: { type: "string", maxLength: "5" } }, 400],
    [{ type: "string", readOnly: true }, 400],
    [{ type: "array", items: { type: "string", readOnly: true } }, 201],
    [{ type: "object", additionalProperties: true, example: { required: true } }, 201],
  ])("a definition with the schema %j gets %i", async (schema, status) => {
    expect(await statusOf(definitions, definition("Decoded", schema))).toBe(status);
  });

  test.each([
    [{ spec: { replicas: "5" } }, 422],
    [{ spec: { replicas: 1.5 } }, 422],
    [{ spec: { replicas: -1 } }, 422],
    [{ spec: 5 }, 422],
    [{ metadata: { name: "another" } }, 400],
  ])("a Scale patched with %j gets %i, and keeps its replicas", async (patch, status) => {
    const name = uniqueName("scale");
    await client.ok("POST", deployments, deployment(name, { replicas: 3 }));
    const path = `${deployments}/${name}/scale`;
    expect((await client.patch(path, patch)).status).toBe(status);
    expect((await client.ok("GET", path))["spec"]).toEqual({ replicas: 3 });
  });

  test("a Scale is applied without a name, and patched with a whole Deployment", async () => {
    const name = uniqueName("scale");
    const whole = await client.ok("POST", deployments, deployment(name, { replicas: 3 }));
    const path = `${deployments}/${name}/scale`;
    const patch = { ...whole, spec: { ...objectAt(whole, "spec"), replicas: 5 } };
    expect((await client.ok("PATCH", path, patch, strategicPatch))["spec"]).toEqual({
      replicas: 5,
    });
    const scale = { apiVersion: "autoscaling/v1", kind: "Scale", spec: { replicas: 4 } };
    expect((await client.apply(path, "a&force=true", scale)).body["spec"]).toEqual({ replicas: 4 });
  });

  test("line breaks in base64 are no part of the value", async () => {
    const name = uniqueName("wrapped");
    const secrets = "/api/v1/namespaces/default/secrets";
    const secret = { metadata: { name }, immutable: true, data: { a: "YWJj\nZGVm\n" } };
    expect((await client.ok("POST", secrets, secret))["data"]).toEqual({ a: "YWJjZGVm" });
    for (const a of ["YWJjZGVm", secret.data.a])
      expect((await client.patch(`${secrets}/${name}`, { data: { a } })).status).toBe(200);
  });

  test("a malformed Scale is refused, and one with an empty spec means 0", async () => {
    const name = uniqueName("scale");
    await client.ok("POST", deployments, deployment(name, { replicas: 3 }));
    const put = (spec: object) =>
      client.send("PUT", `${deployments}/${name}/scale`, { metadata: { name }, spec });
    expect((await put({ replicas: "5" })).status).toBe(400);
    expect((await put({})).status).toBe(200);
    expect(at(await client.ok("GET", `${deployments}/${name}`), "spec", "replicas")).toBe(0);
  });
}
