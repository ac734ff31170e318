/**
 * Records what the third release stores through `engenho serve`, in `data`. The stores in `programs` are that release's tutorial and
 * its Python template, unchanged. Run it at this path in a clone of commit 1e87bca0:
 *
 *     node --conditions=@engenho/source tests/released/third/write-data.ts
 */

import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";

const data = join(import.meta.dirname, "data");
const programs = join(import.meta.dirname, "programs");
const scratch = fs.mkdtempSync(join(tmpdir(), "engenho-third-"));
const bin = [...process.execArgv, join(import.meta.dirname, "../../../packages/cli/src/bin.ts")];
const env = {
  ...process.env,
  ENGENHO_BACKENDS: `sqlite=${programs}/plugin.ts,py=${programs}/driver.py`,
};

const schema = (properties: object) => ({
  openAPIV3Schema: {
    type: "object",
    properties: {
      spec: { type: "object", properties },
      status: { type: "object", "x-kubernetes-preserve-unknown-fields": true },
    },
  },
});
const properties = { size: { type: "integer", default: 3 }, colour: { type: "string" } };
const definition = {
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: "widgets.example.com" },
  spec: {
    group: "example.com",
    scope: "Namespaced",
    names: { kind: "Widget", plural: "widgets", shortNames: ["wd"] },
    versions: [
      {
        name: "v1",
        served: true,
        storage: true,
        subresources: { status: {} },
        schema: schema(properties),
      },
      {
        name: "v1beta1",
        served: true,
        storage: false,
        subresources: { status: {} },
        schema: schema(properties),
      },
    ],
  },
};

const core = "/api/v1/namespaces/shop";
const widgets = (version: string) => `/apis/example.com/${version}/namespaces/shop/widgets`;
const service = (spec: object) => ({
  apiVersion: "v1",
  kind: "Service",
  spec: { ports: [{ port: 80 }], ...spec },
});

/** Server-side applies, in order: the path, the field manager and the object without its metadata. */
const applies: readonly (readonly [string, string, object])[] = [
  [core, "setup", { apiVersion: "v1", kind: "Namespace" }],
  [
    "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.example.com",
    "setup",
    definition,
  ],
  [
    `${widgets("v1")}/blue`,
    "setup",
    { apiVersion: "example.com/v1", kind: "Widget", spec: { colour: "blue" } },
  ],
  [
    `${widgets("v1")}/blue/status`,
    "operator",
    { apiVersion: "example.com/v1", kind: "Widget", status: { ready: true } },
  ],
  [
    `${widgets("v1beta1")}/old`,
    "setup",
    { apiVersion: "example.com/v1beta1", kind: "Widget", spec: { size: 9 } },
  ],
  [
    `${core}/configmaps/settings`,
    "alpha",
    { apiVersion: "v1", kind: "ConfigMap", data: { a: "1" } },
  ],
  [
    `${core}/configmaps/settings`,
    "beta",
    { apiVersion: "v1", kind: "ConfigMap", data: { b: "2" } },
  ],
  [
    `${core}/configmaps/settings.v2`,
    "alpha",
    { apiVersion: "v1", kind: "ConfigMap", binaryData: { a: "AP8=" } },
  ],
  [
    "/apis/rbac.authorization.k8s.io/v1/clusterroles/system:Reader",
    "setup",
    { apiVersion: "rbac.authorization.k8s.io/v1", kind: "ClusterRole" },
  ],
  [`${core}/services/plain`, "setup", service({})],
  [`${core}/services/headless`, "setup", service({ clusterIP: "None" })],
  [
    `${core}/services/node-ports`,
    "setup",
    service({
      type: "NodePort",
      ports: [
        { name: "a", port: 80 },
        { name: "b", port: 443 },
      ],
    }),
  ],
  [
    `${core}/services/chosen`,
    "setup",
    service({ type: "NodePort", clusterIP: "10.96.0.77", ports: [{ port: 80, nodePort: 30077 }] }),
  ],
  [`${core}/services/balanced`, "setup", service({ type: "LoadBalancer" })],
  [
    `${core}/events/old`,
    "setup",
    {
      apiVersion: "v1",
      kind: "Event",
      involvedObject: { kind: "Service", name: "plain", namespace: "shop" },
      lastTimestamp: "2020-01-01T00:00:00Z",
    },
  ],
];

const addresses = { served: "./store", plugin: "sqlite:./store.db", program: "py:./store" };
fs.mkdirSync(data, { recursive: true });
for (const [name, address] of Object.entries(addresses)) {
  const root = join(scratch, name);
  fs.mkdirSync(root);
  const shown = await fillThroughServe(address, root);
  const snapshot = execFileSync(process.execPath, [...bin, "snapshot", address, "-"], {
    cwd: root,
    env,
  }).toString("base64");
  const record = { address, files: filesOf(root), shown, snapshot };
  fs.writeFileSync(join(data, `${name}.json`), `${JSON.stringify(record, null, 1)}\n`);
}
fs.rmSync(scratch, { recursive: true });

/** Returns the objects as the server showed them, by path. */
async function fillThroughServe(address: string, cwd: string) {
  const server = spawn(process.execPath, [...bin, "serve", address, "--port", "0"], {
    cwd,
    env,
    stdio: ["ignore", "pipe", "inherit"],
  });
  let url = "";
  for await (const line of createInterface(server.stdout)) {
    const kubeconfig = /^export KUBECONFIG=(.*)$/.exec(line)?.[1];
    if (kubeconfig === undefined) continue;
    url = JSON.parse(fs.readFileSync(kubeconfig, "utf8")).clusters[0].cluster.server;
    break;
  }
  server.stdout.resume();
  const shown: Record<string, unknown> = {};
  for (const [path, manager, object] of applies) {
    const objectPath = path.replace(/\/status$/, "");
    const response = await fetch(`${url}${path}?fieldManager=${manager}`, {
      method: "PATCH",
      headers: { "content-type": "application/apply-patch+yaml" },
      body: JSON.stringify({ metadata: { name: objectPath.split("/").at(-1) }, ...object }),
    });
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    shown[objectPath] = await (await fetch(url + objectPath)).json();
  }
  server.kill();
  await once(server, "exit");
  return shown;
}

/** Files and symbolic links by their paths below the root. Times are in microseconds, because revisions are made of them. */
function filesOf(root: string, directory = "."): Record<string, unknown> {
  const files: Record<string, unknown> = {};
  for (const name of fs.readdirSync(join(root, directory)).toSorted()) {
    const path = join(directory, name);
    const stats = fs.lstatSync(join(root, path), { bigint: true });
    if (stats.isDirectory()) Object.assign(files, filesOf(root, path));
    else if (stats.isSymbolicLink()) files[path] = { link: fs.readlinkSync(join(root, path)) };
    else {
      const bytes = fs.readFileSync(join(root, path), "base64");
      files[path] = {
        mode: Number(stats.mode & 0o777n),
        modified: Number(stats.mtimeNs / 1_000n),
        bytes,
      };
    }
  }
  return files;
}
