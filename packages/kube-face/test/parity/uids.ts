/** A uid is a precondition in every request that carries one, except a create. */

import { expect, test } from "vitest";
import { at } from "../../src/values/read.ts";
import { configMap, configMaps } from "../support.ts";
import { type Client, deployment, deployments, pods, podSpec, uniqueName } from "./client.ts";

const otherUid = "00000000-0000-4000-8000-000000000000";

export function uidTests(client: Client): void {
  test("an apply does not bring a deleted object back, but a create does", async () => {
    const name = uniqueName("deleted");
    const path = `${configMaps}/${name}`;
    const uid = at(await client.ok("POST", configMaps, configMap(name)), "metadata", "uid");
    await client.ok("DELETE", path);
    const named = { ...configMap(name), metadata: { name, uid } };
    expect((await client.apply(path, "a", named)).status).toBe(409);
    expect((await client.send("GET", path)).status).toBe(404);
    expect((await client.send("POST", configMaps, named)).status).toBe(201);
  });

  test("a PUT creates a RoleBinding only without a uid", async () => {
    const name = uniqueName("deleted");
    const path = `/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings/${name}`;
    const binding = { metadata: { name }, roleRef: { kind: "Role", name: "a" } };
    const read = await client.ok("PUT", path, binding);
    await client.ok("DELETE", path);
    expect((await client.send("PUT", path, read)).status).toBe(409);
    expect((await client.send("PUT", path, binding)).status).toBe(201);
  });

  test("a Scale with another uid changes nothing", async () => {
    const name = uniqueName("scale");
    await client.ok("POST", deployments, deployment(name));
    const path = `${deployments}/${name}/scale`;
    const scale = { metadata: { name, uid: otherUid }, spec: { replicas: 5 } };
    expect((await client.send("PUT", path, scale)).status).toBe(409);
    expect((await client.patch(path, scale)).status).toBe(409);
    expect((await client.ok("GET", path))["spec"]).toEqual({ replicas: 1 });
  });

  test("a binding needs the Pod's uid", async () => {
    const name = uniqueName("bound");
    const pod = await client.ok("POST", pods, { metadata: { name }, spec: podSpec() });
    const bind = (uid: unknown) =>
      client.send("POST", `${pods}/${name}/binding`, {
        metadata: { name, uid },
        target: { name: "node" },
      });
    expect((await bind(otherUid)).status).toBe(409);
    expect((await bind(at(pod, "metadata", "uid"))).status).toBe(201);
  });

  test("a token request needs the account's uid", async () => {
    const name = uniqueName("account");
    const accounts = "/api/v1/namespaces/default/serviceaccounts";
    const account = await client.ok("POST", accounts, { metadata: { name } });
    const request = (uid: unknown) =>
      client.send("POST", `${accounts}/${name}/token`, { metadata: { uid }, spec: {} });
    expect((await request(otherUid)).status).toBe(409);
    expect((await request(at(account, "metadata", "uid"))).status).toBe(201);
  });
}
