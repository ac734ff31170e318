/** What was written stays, and what was deleted stays deleted. */

import { expect, test } from "vitest";
import { at } from "../../src/values/read.ts";
import {
  anyObject,
  configMap,
  configMaps,
  definition,
  definitions,
  mergePatch,
} from "../support.ts";
import { type Client, pods, podSpec, uniqueName } from "./client.ts";

function custom(kind: string, name: string, spec: object = {}): object {
  return { apiVersion: "example.com/v1", kind, metadata: { name }, spec };
}

export function retentionTests(client: Client): void {
  test("the objects of a deleted definition do not return with a new one", async () => {
    await client.ok("POST", await client.define("Phoenix"), custom("Phoenix", "a"));
    const path = `${definitions}/phoenixs.example.com`;
    await client.ok("DELETE", path);
    const status = async (): Promise<number> => (await client.send("GET", path)).status;
    await expect.poll(status, { timeout: 60_000 }).toBe(404);
    expect((await client.ok("GET", await client.define("Phoenix")))["items"]).toEqual([]);
  });

  test("a Node is created with its status", async () => {
    const node = { metadata: { name: uniqueName("node") }, status: { capacity: { cpu: "1" } } };
    expect(await client.ok("POST", "/api/v1/nodes", node)).toMatchObject({
      spec: {},
      status: { capacity: { cpu: "1" }, allocatable: { cpu: "1" }, nodeInfo: { osImage: "" } },
    });
  });

  test("null is kept in nullable and free-form fields only", async () => {
    const properties = {
      nullable: { type: "string", nullable: true, default: "x" },
      plain: { type: "string", default: "x" },
      free: anyObject,
    };
    const path = await client.define("Blank", { type: "object", properties });
    const spec = { nullable: null, plain: null, free: { a: null } };
    await client.ok("POST", path, custom("Blank", "a", spec));
    expect((await client.ok("GET", `${path}/a`))["spec"]).toEqual({ ...spec, plain: "x" });
  });

  test("an object keeps the default that it was created with", async () => {
    const schema = (value: string): object => ({
      type: "object",
      properties: { colour: { type: "string", default: value } },
    });
    const path = await client.define("Paint", schema("old"));
    await client.ok("POST", path, custom("Paint", "a"));
    const changed = definition("Paint", schema("new"));
    await client.ok("PATCH", `${definitions}/paints.example.com`, changed, mergePatch);
    const fresh = async () =>
      (await client.ok("POST", `${path}?dryRun=All`, custom("Paint", "b")))["spec"];
    await expect.poll(fresh, { timeout: 60_000 }).toEqual({ colour: "new" });
    expect((await client.ok("GET", `${path}/a`))["spec"]).toEqual({ colour: "old" });
  });

  test("a label that is sent with a Pod's status is kept", async () => {
    const name = uniqueName("pod");
    await client.ok("POST", pods, { metadata: { name }, spec: podSpec() });
    const patch = { metadata: { labels: { a: "b" } }, status: { message: "hello" } };
    expect((await client.patch(`${pods}/${name}/status`, patch)).body).toMatchObject(patch);
  });

  test("the Scale of a custom resource has its selector", async () => {
    const scale = {
      specReplicasPath: ".spec.size",
      statusReplicasPath: ".status.size",
      labelSelectorPath: ".spec.pods",
    };
    const path = await client.define("Herd", undefined, { subresources: { scale } });
    await client.ok("POST", path, custom("Herd", "a", { size: 2, pods: "app=a" }));
    expect(await client.ok("GET", `${path}/a/scale`)).toMatchObject({
      spec: { replicas: 2 },
      status: { selector: "app=a" },
    });
  });

  test("a Pod on a node terminates gracefully, unless the grace period is 0", async () => {
    const name = uniqueName("pod");
    await client.ok("POST", pods, { metadata: { name }, spec: { ...podSpec(), nodeName: "a" } });
    await client.ok("DELETE", `${pods}/${name}`);
    const terminating = await client.ok("GET", `${pods}/${name}`);
    expect(at(terminating, "metadata", "deletionGracePeriodSeconds")).toBe(30);
    await client.ok("DELETE", `${pods}/${name}?gracePeriodSeconds=0`);
    expect((await client.send("GET", `${pods}/${name}`)).status).toBe(404);
  });

  test("a foreground deletion adds its finalizer", async () => {
    const name = uniqueName("map");
    await client.ok("POST", configMaps, configMap(name));
    const options = { kind: "DeleteOptions", apiVersion: "v1", propagationPolicy: "Foreground" };
    expect((await client.ok("DELETE", `${configMaps}/${name}`, options))["metadata"]).toMatchObject(
      {
        deletionTimestamp: expect.any(String),
        finalizers: ["foregroundDeletion"],
      },
    );
  });
}
