/** Routes in a cluster file whose kind can never match. */

import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { definition, engenho, fileWith, names } from "./support.ts";

const widgets = `${definition("Widget")}{ apiVersion: example.com/v1, kind: Widget, metadata: { name: w } }`;

/** Both parts are in memory, unless the test needs the store to persist. */
function clusterFile(route: string, { manifests = "", persist = false } = {}): Promise<string> {
  const text = `faces:
  - name: shop
    protocol: kubernetes
    port: 0
    store:
      otherwise: "${persist ? "./b" : "memory:"}"
      routes:
        - { ${route}, store: "${persist ? "./a" : "memory:"}" }
    ${manifests && `manifests: ${manifests}`}`;
  return fileWith("cluster.yaml", text);
}

test.each([
  ["kinds: [Secrets]", "write Secret"],
  ["kinds: [Configmap]", "write ConfigMap"],
  ["kinds: [PVC]", "write PersistentVolumeClaim"],
  ["kinds: [Deployment.apps]", "write Deployment"],
  ["kinds: [Ingress.v1.networking.k8s.io]", "write Ingress"],
  ["kinds: [Gateway.gateway.networking.k8s.io]", "write Gateway"],
  ["kinds: [Service.systemd]", "write Service.systemd.engenho.dev"],
  ["kinds: [Widget]", "write Widget.example.com"],
  ["kinds: [Widgets.example.com]", "write Widget.example.com"],
  ["kinds: [Widget.v1.example.com]", "write Widget.example.com"],
  ["kinds: [Gadget.Example.com]", "write Gadget.example.com"],
  ["kinds: [Gadget]", "as in Gadget.example.com"],
  ["kinds: [Node], namespaces: [shop]", "give it a route without namespaces"],
])("serve and doctor report the route %s", async (route, fix) => {
  const file = await clusterFile(route, { manifests: await fileWith("w.yaml", widgets) });
  const line = new RegExp(`cluster.yaml:8: the route for .*${fix}$`, "m");
  expect(await engenho("serve", file)).toMatchObject({
    status: 0,
    stderr: expect.stringMatching(line),
  });
  expect(await engenho("doctor", file)).toMatchObject({
    status: 3,
    stdout: expect.stringMatching(line),
  });
});

test("correct kinds are not reported, even before their definitions exist", async () => {
  const kinds = "Secret, Job, HTTPRoute, Widget.example.com, Service.serving.knative.dev";
  const file = await clusterFile(`kinds: [${kinds}]`);
  expect((await engenho("serve", file)).stderr).not.toContain("warning");
  expect((await engenho("doctor", file)).status).toBe(0);
});

test("a store with such a route still opens, and its objects stay where they are", async () => {
  const file = await clusterFile("kinds: [Widget]", { persist: true });
  const applied = await engenho("apply", "-f", await fileWith("w.yaml", widgets), "-s", file);
  expect(applied.status).toBe(0);
  expect(applied.stderr).toContain("write Widget.example.com");
  expect(await engenho("get", "widgets", "-o", "name", "-s", file)).toMatchObject({
    stdout: "widget.example.com/w",
    stderr: expect.stringContaining("write Widget.example.com"),
  });
  expect(await names("widgets", join(dirname(file), "b"))).toBe("widget.example.com/w");
});

test("doctor checks the routes before any store exists", async () => {
  const { stdout } = await engenho(
    "doctor",
    await clusterFile("kinds: [Secrets]", { persist: true }),
  );
  expect(stdout).toContain("write Secret");
});
