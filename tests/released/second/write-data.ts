/**
 * Records what the second release stores, in `data`. Run it as root at this path in a clone of commit fea0000, with the address of an
 * empty Nomad 1.6.3 in NOMAD_ADDR:
 *
 *     node --conditions=@engenho/source tests/released/second/write-data.ts served cluster systemd kube nomad
 */

import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { createNomadBackend } from "../../../packages/backend-nomad/src/index.ts";
import {
  createSupervisedBackend,
  createSystemdBackend,
} from "../../../packages/backend-systemd/src/index.ts";
import * as testbed from "../../../packages/testbed/src/index.ts";

const data = join(import.meta.dirname, "data");
const scratch = fs.mkdtempSync(join(tmpdir(), "engenho-second-"));
const bin = [...process.execArgv, join(import.meta.dirname, "../../../packages/cli/src/bin.ts")];

const manifests = `
{ apiVersion: v1, kind: Namespace, metadata: { name: shop } }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: widgets.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Widget, plural: widgets }
  versions:
    - name: v1
      served: true
      storage: true
      schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
---
{ apiVersion: example.com/v1, kind: Widget, metadata: { name: blue, namespace: shop }, spec: { sizes: [1, 2] } }
---
{ apiVersion: v1, kind: ConfigMap, metadata: { name: settings, namespace: shop }, data: { a: "1", b: "2" } }
---
{ apiVersion: v1, kind: ConfigMap, metadata: { name: held, namespace: shop, finalizers: [example.com/hold] } }
---
{ apiVersion: v1, kind: Secret, metadata: { name: login, namespace: shop }, stringData: { password: example } }
---
{ apiVersion: v1, kind: Service, metadata: { name: web, namespace: shop }, spec: { type: NodePort, ports: [{ port: 80 }] } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: shop }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: web, env: [{ name: DEBUG, value: "on" }] }] }
`;

const paths = [
  "/api/v1/namespaces/shop",
  "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.example.com",
  "/apis/example.com/v1/namespaces/shop/widgets/blue",
  "/api/v1/namespaces/shop/configmaps/settings",
  "/api/v1/namespaces/shop/configmaps/held",
  "/api/v1/namespaces/shop/secrets/login",
  "/api/v1/namespaces/shop/services/web",
  "/apis/apps/v1/namespaces/shop/deployments/web",
];

/** The route for Widget lacks the API group, so the release put Widgets into ./rest. */
const clusterFile = `faces:
  - name: shop
    protocol: kubernetes
    port: 0
    store:
      routes:
        - { kinds: [Event], store: "memory:" }
        - { kinds: [Secret, Widget], store: ./secrets }
      otherwise: ./rest
`;

const writers = { served, cluster, systemd, kube, nomad };
fs.mkdirSync(data, { recursive: true });
fs.writeFileSync(join(scratch, "shop.yaml"), manifests);
for (const name of process.argv.slice(2)) {
  const record = await writers[name as keyof typeof writers]();
  fs.writeFileSync(join(data, `${name}.json`), `${JSON.stringify(record, null, 1)}\n`);
}
fs.rmSync(scratch, { recursive: true });

async function served() {
  const root = join(scratch, "served");
  const shown = await fillThroughServe(root, "--port", "0");
  fs.rmSync(join(data, "served.snapshot"), { force: true });
  engenho(["snapshot", root, join(data, "served.snapshot")]);
  return { files: filesOf(root), shown };
}

async function cluster() {
  const root = join(scratch, "cluster");
  fs.mkdirSync(root);
  fs.writeFileSync(join(root, "cluster.yaml"), clusterFile);
  const shown = await fillThroughServe(join(root, "cluster.yaml"));
  return { files: filesOf(root), shown };
}

/** Returns the objects as the server showed them, by path. */
async function fillThroughServe(...args: readonly string[]) {
  const server = spawn(process.execPath, [...bin, "serve", ...args], {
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
  engenho(["apply", "-f", join(scratch, "shop.yaml"), "--store", url]);
  await fetch(`${url}/api/v1/namespaces/shop/configmaps/held`, { method: "DELETE" });
  const shown: Record<string, unknown> = {};
  for (const path of paths) shown[path] = await (await fetch(url + path)).json();
  server.kill();
  await once(server, "exit");
  return shown;
}

async function kube() {
  const server = await testbed.findServer(testbed.kubeApiserver);
  await using plane = await testbed.startControlPlane({
    server,
    etcd: await testbed.findServer(testbed.etcd),
  });
  const env = { ...process.env, KUBECONFIG: plane.kubeconfig };
  engenho(["apply", "-f", join(scratch, "shop.yaml"), "--store", "kube:"], env);
  engenho(["snapshot", "kube:", join(scratch, "kube.snapshot")], env);
  const kubectl = (await testbed.findServer(testbed.kubectl)).path;
  const objects = paths.map((path) =>
    JSON.parse(execFileSync(kubectl, ["get", "--raw", path], { env, encoding: "utf8" })),
  );
  return { objects, snapshot: fs.readFileSync(join(scratch, "kube.snapshot"), "base64") };
}

async function nomad() {
  const address = process.env["NOMAD_ADDR"] ?? "";
  await using store = await createNomadBackend({ address, timeoutMs: 60_000 });
  const hcl = `# A comment\njob "report" {\n  group "g" {\n    task "t" {\n      driver = "raw_exec"\n      config { command = "/bin/true" }\n    }\n  }\n}\n`;
  await store.apply("hcl", Buffer.from(hcl));
  const get = async (path: string) => (await fetch(`${address}/v1/job/report${path}`)).json();
  const snapshot = Buffer.from(await store.snapshot()).toString("base64");
  return { job: await get(""), submission: await get("/submission?version=0"), snapshot };
}

async function systemd() {
  await using machine = await testbed.startSystemd({ podman: true });
  const { root } = machine;
  const before = filesOf(root, "etc/systemd/system");
  await using units = await createSystemdBackend({ root });
  await using pods = await createSupervisedBackend({ root });
  const unit = `{ apiVersion: systemd.engenho.dev/v1, kind: Service, metadata: { name: sleeper },
    spec: { Service: { ExecStart: /bin/sleep 1000 }, Install: { WantedBy: multi-user.target } } }`;
  await units.apply("yaml", Buffer.from(unit));
  const configMap = `{ apiVersion: v1, kind: ConfigMap, metadata: { name: pages }, data: { index: welcome } }`;
  const pod = `{ apiVersion: v1, kind: Pod, metadata: { name: web }, spec: { terminationGracePeriodSeconds: 1,
    containers: [{ name: main, image: "localhost/busybox:1", command: [sleep, "1000"], volumeMounts: [{ name: pages, mountPath: /pages }] }],
    volumes: [{ name: pages, configMap: { name: pages } }] } }`;
  await pods.apply("yaml", Buffer.from(configMap));
  await pods.apply("yaml", Buffer.from(pod));
  const after = { ...filesOf(root, "etc/systemd/system"), ...filesOf(root, "var/lib/engenho") };
  return {
    files: Object.fromEntries(Object.entries(after).filter(([path]) => !(path in before))),
    units: Buffer.from(await units.snapshot()).toString("base64"),
    pods: Buffer.from(await pods.snapshot()).toString("base64"),
  };
}

function engenho(args: readonly string[], env = process.env): void {
  execFileSync(process.execPath, [...bin, ...args], { env, stdio: "inherit" });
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
