/** What server-side apply refuses, because a value would otherwise be lost. */

import { expect, test, vi } from "vitest";
import { at } from "../../src/values/read.ts";
import { definitions, jsonPatch } from "../support.ts";
import { type Client, deployment, deployments, uniqueName } from "./client.ts";

export function applyRefusalTests(client: Client): void {
  const env = [
    { name: "A", value: "1" },
    { name: "A", value: "2" },
  ];

  test("a repeated key is refused", async () => {
    const name = uniqueName("twice");
    const reply = await client.apply(`${deployments}/${name}`, "a", deployment(name, {}, { env }));
    expect(reply.body).toMatchObject({
      code: 500,
      message: expect.stringContaining(
        '.spec.template.spec.containers[name="web"].env: duplicate entries for key [name="A"]',
      ),
    });
  });

  test("a create accepts a repeated key, and the object accepts other applies", async () => {
    const name = uniqueName("twice");
    const path = `${deployments}/${name}`;
    await client.ok("POST", deployments, deployment(name, {}, { env }));
    const labelled = { ...deployment(name), metadata: { name, labels: { a: "b" } } };
    expect((await client.apply(path, "a", labelled)).status).toBe(200);
    expect((await client.apply(path, "a", deployment(name, {}, { env }))).status).toBe(500);
  });

  test.each([
    ["map", { type: "object", additionalProperties: { type: "string" } }, { a: "x" }, { b: "z" }],
    [
      "list",
      { type: "array", items: { type: "string" }, "x-kubernetes-list-type": "set" },
      ["a"],
      ["b"],
    ],
  ])("the owner of a part owns a %s that becomes atomic", async (type, schema, first, second) => {
    const kind = uniqueName("Atomic");
    const collection = await client.define(kind, { type: "object", properties: { m: schema } });
    const apply = (manager: string, m: object) =>
      client.apply(`${collection}/a`, manager, {
        apiVersion: "example.com/v1",
        kind,
        metadata: { name: "a" },
        spec: { m },
      });
    await apply("a", first);
    const properties = "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties";
    const patch = [
      { op: "add", path: `${properties}/m/x-kubernetes-${type}-type`, value: "atomic" },
      { op: "add", path: `${properties}/isChanged`, value: { type: "boolean", default: true } },
    ];
    await client.ok("PATCH", `${definitions}/${kind.toLowerCase()}s.example.com`, patch, jsonPatch);
    const read = () => client.ok("GET", `${collection}/a`);
    await vi.waitUntil(async () => at(await read(), "spec", "isChanged") === true, 60_000);

    expect((await apply("b", second)).body).toMatchObject({
      code: 409,
      details: { causes: [{ field: ".spec.m" }] },
    });
    expect(at(await read(), "spec", "m")).toEqual(first);
  });
}
