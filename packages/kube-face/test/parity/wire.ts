/** Details of the protocol that whole client libraries depend on. */

import { expect, test } from "vitest";
import type { JsonObject } from "../../src/values/json.ts";
import { listAt, textAt } from "../../src/values/read.ts";
import { signingRequest } from "../certificate.ts";
import { configMap } from "../support.ts";
import { type Client, pods, podSpec, uniqueName } from "./client.ts";

function namesIn(list: JsonObject): readonly unknown[] {
  return listAt(list, "items").map((item) => textAt(item, "metadata", "name"));
}

export function wireTests(client: Client): void {
  /** Creates the ConfigMaps a, b and c, with the label n set to 2, 3 and 4. */
  async function threeConfigMaps(): Promise<string> {
    const path = `/api/v1/namespaces/${await client.newNamespace()}/configmaps`;
    for (const [index, name] of ["a", "b", "c"].entries()) {
      await client.ok("POST", path, { metadata: { name, labels: { n: String(index + 2) } } });
    }
    return path;
  }

  test("boolean parameters have several spellings", async () => {
    const path = await threeConfigMaps();
    for (const value of ["True", "TRUE", "1", "t"]) {
      expect(await client.firstLine(`${path}?watch=${value}`)).toMatchObject({ type: "ADDED" });
    }
    for (const value of ["False", "0"]) {
      expect(await client.firstLine(`${path}?watch=${value}`)).toMatchObject({
        kind: "ConfigMapList",
      });
    }
    await client.apply(`${path}/d`, "one", configMap("d", { n: "1" }));
    const changed = configMap("d", { n: "2" });
    expect((await client.apply(`${path}/d`, "two&force=False", changed)).status).toBe(409);
    expect((await client.apply(`${path}/d`, "two&force=True", changed)).status).toBe(200);
  });

  test("the deprecated /watch/ prefix starts a watch", async () => {
    const path = (await threeConfigMaps()).replace("/v1/", "/v1/watch/");
    expect(await client.firstLine(path)).toMatchObject({ type: "ADDED" });
  });

  test.each([
    ["pods", { spec: podSpec() }, "Pod"],
    ["services", { spec: { ports: [{ port: 80 }] } }, "Service"],
    ["serviceaccounts", {}, "ServiceAccount"],
    ["configmaps", {}, "Status"],
    ["secrets", {}, "Status"],
  ])("DELETE of %s returns the right kind", async (plural, fields, kind) => {
    const name = uniqueName("gone");
    const path = `/api/v1/namespaces/default/${plural}`;
    await client.ok("POST", path, { metadata: { name }, ...fields });
    expect(await client.ok("DELETE", `${path}/${name}`)).toMatchObject({ kind });
    expect((await client.send("GET", `${path}/${name}`)).status).toBe(404);
  });

  test("items of a built-in list have no kind", async () => {
    const [item] = listAt(await client.ok("GET", await threeConfigMaps()), "items");
    expect(Object.keys(item ?? {})).toEqual(["metadata"]);
  });

  test("all pages of a list show the same state", async () => {
    const path = await threeConfigMaps();
    const first = await client.ok("GET", `${path}?limit=1`);
    expect(namesIn(first)).toEqual(["a"]);
    expect(first["metadata"]).toMatchObject({ remainingItemCount: 2 });
    await client.ok("DELETE", `${path}/b`);
    await client.ok("POST", path, configMap("d"));
    const token = textAt(first, "metadata", "continue");
    const rest = await client.ok("GET", `${path}?limit=2&continue=${token}`);
    expect(namesIn(rest)).toEqual(["b", "c"]);
    expect(textAt(rest, "metadata", "continue")).toBeUndefined();

    const version = textAt(first, "metadata", "resourceVersion");
    const exact = `${path}?resourceVersionMatch=Exact&resourceVersion=${version}`;
    expect(namesIn(await client.ok("GET", exact))).toEqual(["a", "b", "c"]);
    expect((await client.send("GET", `${path}?continue=zzz`)).status).toBe(400);
  });

  test("DELETE of a collection honours limit and returns the list", async () => {
    const path = await threeConfigMaps();
    const deleted = await client.ok("DELETE", `${path}?labelSelector=n&limit=1`);
    expect(deleted["kind"]).toBe("ConfigMapList");
    expect(namesIn(await client.ok("GET", path))).toEqual(["b", "c"]);
  });

  test("label selectors compare numbers and refuse invalid values", async () => {
    const path = await threeConfigMaps();
    expect(namesIn(await client.ok("GET", `${path}?labelSelector=n%3E3`))).toEqual(["c"]);
    expect((await client.send("GET", `${path}?labelSelector=a%3Db/c`)).status).toBe(400);
  });

  test("finalizing a terminating namespace removes it at once", async () => {
    const path = `/api/v1/namespaces/${await client.newNamespace()}`;
    const terminating = await client.ok("DELETE", path);
    await client.ok("PUT", `${path}/finalize`, { ...terminating, spec: {} });
    expect((await client.send("GET", path)).status).toBe(404);
  });

  test("a token is issued for a ServiceAccount that exists", async () => {
    const accounts = `/api/v1/namespaces/${await client.newNamespace()}/serviceaccounts`;
    const request = { apiVersion: "authentication.k8s.io/v1", kind: "TokenRequest", spec: {} };
    expect((await client.send("POST", `${accounts}/a/token`, request)).status).toBe(404);
    await client.ok("POST", accounts, { metadata: { name: "a" } });
    expect(await client.send("POST", `${accounts}/a/token`, request)).toMatchObject({
      status: 201,
      body: { spec: { expirationSeconds: 3_600 }, status: { token: expect.any(String) } },
    });
  });

  test("a certificate signing request can be approved", async () => {
    const requests = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
    const name = uniqueName("request");
    const request = Buffer.from(signingRequest()).toString("base64");
    const spec = { request, signerName: "example.com/signer", usages: ["client auth"] };
    await client.ok("POST", requests, { metadata: { name }, spec });
    const approval = { status: { conditions: [{ type: "Approved", status: "True" }] } };
    expect((await client.patch(`${requests}/${name}/approval`, approval)).status).toBe(200);
    expect(await client.ok("GET", `${requests}/${name}`)).toMatchObject(approval);
  });

  test("an invalid object gives 422 even if its name is taken", async () => {
    const metadata = { name: uniqueName("taken") };
    await client.ok("POST", pods, { metadata, spec: podSpec() });
    expect((await client.send("POST", pods, { metadata, spec: {} })).status).toBe(422);
    expect((await client.send("POST", pods, { metadata, spec: podSpec() })).status).toBe(409);
  });

  test("PUT creates a Lease, but not a ConfigMap", async () => {
    const name = uniqueName("new");
    const lease = `/apis/coordination.k8s.io/v1/namespaces/default/leases/${name}`;
    expect((await client.send("PUT", lease, { metadata: { name } })).status).toBe(201);
    const map = `/api/v1/namespaces/default/configmaps/${name}`;
    expect((await client.send("PUT", map, { metadata: { name } })).status).toBe(404);
  });
}
