/** The files and `-f` values that kubectl accepts, and the messages for those that it rejects. */

import { existsSync } from "node:fs";
import { readdir, symlink } from "node:fs/promises";
import { join } from "node:path";
import { readYaml, writeJson } from "@engenho/sdk";
import { expect, test } from "vitest";
import { parseFile } from "../src/files/read-files.ts";
import { configMap, directoryWith, engenho, fileWith, filled, storeWith } from "./support.ts";

const json = (name: string): string =>
  JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name } }, null, "\t");
const apply = (...args: readonly string[]) => engenho("apply", "-s", "memory:", ...args);
const created = (...names: readonly string[]): string =>
  names.map((name) => `configmap/${name} created`).join("\n");

test.each([
  ["JSON documents with a separator", "x.yaml", `${json("a")}\n---\n${json("b")}\n`],
  ["JSON followed by YAML", "x.yaml", `${json("a")}\n---\n${configMap("b")}`],
  ["YAML followed by JSON", "x.yaml", `${configMap("a")}${json("b")}`],
  ["a stream of JSON objects", "x.json", `${json("a")}\n${json("b")}`],
  ["YAML in a .json file", "x.json", configMap("a") + configMap("b")],
  ["JSON with comments", "x.json", `${json("a")} # first\n---\n# second\n${json("b")}`],
  [
    "flow YAML that starts like JSON",
    "x.yaml",
    `{"apiVersion": "v1", kind: ConfigMap, metadata: {name: a}}\n---\n${configMap("b")}`,
  ],
])("apply reads %s", async (_, name, text) => {
  const result = await apply("-f", await fileWith(name, text));
  expect(result).toMatchObject({ status: 0, stdout: created("a", "b") });
});

test("a truncated JSON file applies nothing", async () => {
  const file = await fileWith("x.json", `${json("a")}\n${json("b").slice(0, -8)}`);
  const result = await apply("-f", file);
  expect(result).toMatchObject({ status: 1, stdout: "" });
  expect(result.stderr).toContain("x.json: document 2");
});

test.each([
  ["```yaml\n" + configMap("a") + "```\n", "x.yaml:1: this is a Markdown code fence"],
  [
    configMap("a").replace("kind: ", "kind:\u00a0"),
    "x.yaml:2: the colon is followed by a no-break",
  ],
  [`// settings\n${json("a")}`, "x.yaml:1: comments cannot start with //"],
])("pasted text is rejected with its cause: %j", async (text, message) => {
  expect((await apply("-f", await fileWith("x.yaml", text))).stderr).toContain(message);
});

test("-f accepts directories, -R, comma-separated lists and patterns", async () => {
  const root = await directoryWith({
    "a.yaml": configMap("a"),
    "b,c.yml": configMap("b"),
    "notes.txt": "not a manifest",
    "x.yaml/d.json": json("d"),
    "x.yaml/deep/e.yaml": configMap("e"),
    "data/_meta.json": "{}",
    ".github/ci.yaml": "on: push",
  });
  await symlink(root, join(root, "loop.yaml"));
  const flat = await apply("-f", root);
  expect(flat).toMatchObject({ status: 0, stdout: created("a", "b") });
  expect(flat.stderr).toContain("add -R");
  expect(await apply("-R", "-f", root)).toMatchObject({
    stdout: created("a", "b", "d", "e"),
    stderr: "",
  });
  const list = `${join(root, "x.yaml/d.json")},${join(root, "a.yaml")}`;
  expect((await apply("-f", list)).stdout).toBe(created("d", "a"));
  expect((await apply("-f", join(root, "b,c.yml"))).stdout).toBe(created("b"));
  expect((await apply("-f", join(root, "[ab]*.y*ml"))).stdout).toBe(created("a", "b"));
  expect((await apply("-f", join(root, "*.none"))).stderr).toContain("no file matches");
});

test("a pattern follows links to directories as a shell does", async () => {
  const root = await directoryWith({ "app/a/a.yaml": configMap("a"), "b/b.yaml": configMap("b") });
  await symlink(join(root, "b"), join(root, "app/b"));
  expect((await apply("-f", join(root, "app/*/*.yaml"))).stdout).toBe(created("a", "b"));
  expect((await apply("-f", join(root, "app/**/*.yaml"))).stdout).toBe(created("a"));
});

const clusterScoped = `
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: reader, namespace: shop }
---
apiVersion: example.com/v1
kind: Zone
metadata: { name: north, namespace: shop }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: zones.example.com, namespace: shop }
spec:
  group: example.com
  scope: Cluster
  names: { kind: Zone, plural: zones }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
`;

test("the namespace of a cluster-scoped object is ignored, even if -n names another", async () => {
  const store = join(await directoryWith({}), "data");
  const file = await fileWith("chart.yaml", clusterScoped);
  const args = ["-f", file, "-n", "other", "-s", store];
  expect(await engenho("apply", ...args)).toMatchObject({ status: 0, stderr: "" });
  const { stdout } = await engenho("get", "zones", "-o", "yaml", "-s", store);
  expect(stdout).toContain("name: north");
  expect(stdout).not.toContain("namespace:");
  expect(await engenho("delete", ...args)).toMatchObject({ status: 0, stderr: "" });
});

test("a namespaced object of another namespace than -n applies nothing", async () => {
  const store = join(await directoryWith({}), "data");
  const builtIn = await fileWith("a.yaml", configMap("one, namespace: shop"));
  expect((await engenho("apply", "-f", builtIn, "-n", "other", "-s", store)).status).toBe(1);
  expect(existsSync(store)).toBe(false);
  const custom = await fileWith(
    "b.yaml",
    clusterScoped.replace("scope: Cluster", "scope: Namespaced"),
  );
  expect(await apply("-f", custom, "-n", "other")).toMatchObject({ status: 1, stdout: "" });
});

test.each([
  ["extensions/v1beta1", "Ingress", "use apiVersion networking.k8s.io/v1"],
  ["v1", "Deployment", "use apiVersion apps/v1"],
  ["autoscaling/v2beta2", "HorizontalPodAutoscaler", "autoscaling/v2 or autoscaling/v1"],
  ["v1", "Configmap", "use kind ConfigMap"],
  ["policy/v1beta1", "PodSecurityPolicy", "Kubernetes has removed"],
  ["scheduling.k8s.io/v1", "Novelty", "from a newer Kubernetes"],
  ["serving.knative.dev/v1", "Service", "apply its CustomResourceDefinition first"],
])("%s %s is rejected with the fix", async (apiVersion, kind, fix) => {
  const text = JSON.stringify({ apiVersion, kind, metadata: { name: "one" } });
  expect((await apply("-f", await fileWith("x.json", text))).stderr).toContain(fix);
});

test("a job in Nomad's JSON is recognised", () => {
  expect(parseFile("job.json", '{"Job": {"ID": "report", "Namespace": null}}')).toMatchObject([
    { ref: { kind: "Job", name: "report" }, format: "json", apiVersion: "nomad/v1" },
  ]);
});

test.each(["json", "yaml"])("get -o %s escapes terminal controls losslessly", async (format) => {
  const data = {
    line: "a\u009bb\u202ec",
    block: "first\n\u202esecond\t\u2066\n",
    "z-last": "ends with blank lines \n\n",
  };
  const manifest = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "odd" }, data };
  const store = await storeWith(JSON.stringify(manifest));
  const { stdout } = await engenho("get", "cm/odd", "-o", format, "-s", store);
  expect(stdout).not.toMatch(/[\u009b\u202e\u2066]/);
  const parsed = writeJson(readYaml(Buffer.from(`${stdout}\n`)));
  expect(JSON.parse(Buffer.from(parsed).toString()).data).toEqual(data);
});

test.each([
  ["a.yaml", /-f \S+$/],
  ["base/web/a.yaml", /-f \S+ -R$/],
])("serve rejects a directory with the plain manifest %s", async (path, command) => {
  const root = await directoryWith({ [path]: configMap("a") });
  const before = await readdir(root);
  const result = await engenho("serve", root, "--port", "0");
  expect(result).toMatchObject({ status: 1, stderr: expect.stringMatching(command) });
  expect(await readdir(root)).toEqual(before);
});

test("serve accepts other files in the directory, and warns of manifests in an existing store", async () => {
  const other = await directoryWith({ "package.json": '{"name":"x"}' });
  expect((await engenho("serve", other, "--port", "0")).status).toBe(0);
  const store = await filled(await directoryWith({ "a.yaml": configMap("a") }), configMap("b"));
  expect(await engenho("serve", store, "--port", "0")).toMatchObject({
    status: 0,
    stderr: expect.stringContaining("a.yaml is not part of the store"),
  });
});
