/** Each command on a directory store, and its error messages. */

import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, describe, expect, test } from "vitest";
import { openStore } from "../src/index.ts";
import { engenho, fileWith, filled, temporaryDirectory } from "./support.ts";

const shop = `
apiVersion: v1
kind: ConfigMap
metadata: { name: settings, labels: { app: web } }
data: { colour: blue }
---
apiVersion: v1
kind: Service
metadata: { name: web, namespace: shop }
spec: { ports: [{ port: 80 }] }
`;

let place: string;
let store: string;

beforeEach(async () => {
  place = await temporaryDirectory();
  store = join(place, "data");
  await writeFile(join(place, "shop.yaml"), shop);
});

const apply = () => engenho("apply", "-f", join(place, "shop.yaml"), "--store", store);

test("apply reports created, unchanged and configured", async () => {
  expect(await apply()).toMatchObject({
    status: 0,
    stdout: "configmap/settings created\nservice/web created",
  });
  expect((await apply()).stdout).toBe("configmap/settings unchanged\nservice/web unchanged");
  await writeFile(join(place, "shop.yaml"), shop.replace("blue", "red"));
  expect((await apply()).stdout).toBe("configmap/settings configured\nservice/web unchanged");
});

test("apply continues after a rejected manifest, and then fails", async () => {
  const wrong = "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: Wrong }\n---\n";
  await writeFile(join(place, "shop.yaml"), wrong + shop);
  const { status, stdout, stderr } = await apply();
  expect(status).toBe(1);
  expect(stdout).toContain("configmap/settings created");
  expect(stderr).toContain("shop.yaml:1: ConfigMap");
});

describe("get", () => {
  beforeEach(apply);

  test("shows tables as kubectl does", async () => {
    const { stdout } = await engenho("get", "cm", "-s", store);
    expect(stdout).toMatch(/^NAME {7}DATA {3}AGE\nsettings {3}1 {6}\d+s$/);
    const all = await engenho("get", "svc,configmaps", "--all-namespaces", "-s", store);
    expect(all.stdout).toMatch(/^shop +service\/web +ClusterIP/m);
    expect(all.stdout).toMatch(/^default +configmap\/settings/m);
  });

  test("shows names, selected by their labels", async () => {
    const { stdout } = await engenho("get", "cm", "-l", "app=web", "-o", "name", "-s", store);
    expect(stdout).toBe("configmap/settings");
    const none = await engenho("get", "cm", "-l", "app=api", "-s", store);
    expect(none).toMatchObject({ status: 0, stderr: "No resources found in default namespace." });
  });

  test("shows a manifest that can be applied again", async () => {
    const { stdout } = await engenho("get", "cm/settings", "-o", "yaml", "-s", store);
    expect(stdout).toMatch(/^apiVersion: v1\ndata:\n {2}colour: blue\nkind: ConfigMap\n/);
    const list = await engenho("get", "cm", "-o", "json", "-s", store);
    expect(JSON.parse(list.stdout)).toMatchObject({
      kind: "List",
      items: [{ kind: "ConfigMap" }],
    });
  });
});

test("delete accepts names and files, and reports missing objects", async () => {
  await apply();
  expect(await engenho("delete", "cm", "settings", "-s", store)).toMatchObject({ status: 0 });
  const again = await engenho("delete", "-f", join(place, "shop.yaml"), "-s", store);
  expect(again).toMatchObject({ status: 1, stdout: "service/web deleted" });
  expect(again.stderr).toContain('"settings" not found');
  await using opened = await openStore(store);
  expect(opened.resourceCount()).toBe(0);
});

test("delete does not confuse kinds of the same name in different groups", async () => {
  await apply();
  const file = join(place, "other.yaml");
  const object =
    "apiVersion: serving.knative.dev/v1\nkind: Service\nmetadata: { name: web, namespace: shop }\n";
  await writeFile(file, object);
  const result = await engenho("delete", "-f", file, "-s", store);
  expect(result).toMatchObject({ status: 1, stdout: "" });
  expect(result.stderr).toContain(
    "other.yaml:1: there is no kind Service of serving.knative.dev/v1",
  );
  expect((await engenho("get", "svc/web", "-n", "shop", "-s", store)).status).toBe(0);
});

test("deleting a definition deletes its objects, including those not in the file", async () => {
  const cache = (name: string) =>
    `---\n{ apiVersion: example.com/v1, kind: Cache, metadata: { name: ${name} } }\n`;
  const declared = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: caches.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Cache, plural: caches, singular: cache }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
${cache("one")}`;
  await filled(store, declared + cache("two"));
  const result = await engenho("delete", "-f", await fileWith("all.yaml", declared), "-s", store);
  expect(result).toMatchObject({ status: 0, stderr: "" });
  await using opened = await openStore(store);
  expect(opened.resourceCount()).toBe(0);
});

test("systemd units and Kubernetes Services coexist in one store", async () => {
  await filled(
    store,
    `${shop}---\napiVersion: systemd.engenho.dev/v1\nkind: Service\nmetadata: { name: web }`,
  );
  const names = () => engenho("get", "services,services.systemd", "-A", "-o", "name", "-s", store);
  expect((await names()).stdout).toMatch(/^service\/web\nservice.systemd.engenho.dev\/web$/m);
  const { stdout } = await engenho("get", "services.systemd", "-o", "json", "-s", store);
  expect(JSON.parse(stdout).items).toMatchObject([{ apiVersion: "systemd.engenho.dev/v1" }]);
  expect((await engenho("delete", "service.systemd/web", "-s", store)).status).toBe(0);
  expect((await names()).stdout).toMatch(/service\/web$/);
});

test("a mistyped address empties no store and creates no directory", async () => {
  await apply();
  const wrong = join(place, "dta");
  const result = await engenho("copy", wrong, store, "--replace");
  expect(result.status).toBe(1);
  expect(result.stderr).toContain(`there is no store in ${wrong}`);
  expect((await engenho("copy", "memory:", store, "--replace")).stderr).toContain(
    "has no resources",
  );
  expect((await engenho("get", "cm", "-s", wrong)).status).toBe(1);
  expect((await engenho("restore", wrong, join(place, "shop.yaml"))).status).toBe(1);
  expect(await engenho("snapshot", wrong, join(place, "backup"))).toMatchObject({ status: 1 });
  expect(existsSync(wrong)).toBe(false);
  await using opened = await openStore(store);
  expect(opened.resourceCount()).toBe(2);
});

test("snapshot, restore and copy keep everything, and overwrite nothing without --replace", async () => {
  await apply();
  const [file, other] = [join(place, "backup"), join(place, "other")];
  expect(await engenho("snapshot", store, file)).toMatchObject({ status: 0 });
  expect(await engenho("snapshot", store, file)).toMatchObject({ status: 1 });
  expect(await engenho("restore", other, file)).toMatchObject({ status: 0 });
  expect(await engenho("copy", store, other)).toMatchObject({ status: 1 });
  expect(await engenho("copy", store, other, "--replace")).toMatchObject({ status: 0 });
  await using opened = await openStore(other);
  expect(opened.resourceCount()).toBe(2);
});

test.each([
  [["get"], 2, "no store given"],
  [["get", "pods", "-s", "memory:", "--what"], 2, "--what"],
  [["get", "nothing", "-s", "memory:"], 2, "there is no kind nothing"],
  [["get", "pods", "-o", "xml"], 2, "--output must be one of wide"],
  [["delete", "pods", "", "-s", "memory:"], 2, "a name is empty"],
  [["get", "jobs", "-s", "nomad:"], 1, "with NOMAD_ADDR set"],
  [["watch", "pods", "-s", "memory:"], 1, "serve it"],
  [["serve", "cluster.yaml", "--port", "0"], 2, "cannot be used with a cluster file"],
  [["serve", "clutser.yaml"], 1, "clutser.yaml does not exist"],
  [["completion", "csh"], 2, "bash, zsh or fish"],
  [["get", "job.nomad/a/b", "-s", "memory:"], 1, '"a/b" not found'],
  [["nothing"], 2, "unknown command nothing"],
  [["get", "pods", "-s", "ftp:x"], 1, "unknown scheme ftp:"],
  [["get", "pods", "-s", "etcd://host:2379"], 1, "etcd://host:2379/prefix"],
  [["apply", "-f", "no\u001b[31m.yaml", "-s", "memory:"], 1, String.raw`no\u001b[31m.yaml`],
])("%j exits with %i", async (args, status, message) => {
  const result = await engenho(...args);
  expect(result.status).toBe(status);
  expect(result.stderr).toContain(message);
});
