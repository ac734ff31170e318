/**
 * Records the units and Pods that the third release stores, in `data.json`. Run it as root at this
 * path in a clone of commit 1e87bca0:
 *
 *     node --conditions=@engenho/source tests/released/third/systemd/write-data.ts
 */

import * as fs from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import {
  createSupervisedBackend,
  createSystemdBackend,
} from "../../../../packages/backend-systemd/src/index.ts";
import { startSystemd } from "../../../../packages/testbed/src/index.ts";

const sleeps = { ExecStart: "/bin/sleep infinity" };
const Install = { WantedBy: "multi-user.target" };

const units: readonly (readonly [kind: string, name: string, spec: object])[] = [
  ["DropIn", "limited.service.nice", { Service: { Nice: 3 } }],
  // systemd 258 has removed these settings.
  [
    "Service",
    "limited",
    { Service: { ...sleeps, CPUAccounting: true, MemoryLimit: "64M" }, Install },
  ],
  [
    "Service",
    "plain",
    { text: "[Service]\nExecStart=/bin/sleep 1d\n[Install]\nWantedBy=multi-user.target\n" },
  ],
  ["Service", "worker@", { Service: { ...sleeps, Environment: "QUEUE=%i" } }],
  ["Service", "worker@mail", { Install }],
  ["Service", "report", { Service: { Type: "oneshot", ExecStart: "/bin/true" } }],
  ["Timer", "report", { Timer: { OnActiveSec: "1d" }, Install }],
  // systemd refuses to start this one, which leaves a mark.
  ["Service", "waiting", { Unit: { Requires: "later.service" }, Service: sleeps, Install }],
];

const image = "localhost/busybox:1";
const volumeMounts = ["pages", "scratch"].map((name) => ({ name, mountPath: `/${name}` }));
const web = {
  terminationGracePeriodSeconds: 1,
  initContainers: [{ name: "prepare", image, command: ["touch", "/scratch/ready"], volumeMounts }],
  containers: [
    {
      name: "main",
      image,
      command: ["httpd", "-f", "-h", "/pages"],
      env: [{ name: "TOKEN", valueFrom: { secretKeyRef: { name: "login", key: "token" } } }],
      resources: { limits: { memory: "64Mi" } },
      securityContext: { readOnlyRootFilesystem: true },
      readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 },
      volumeMounts,
    },
  ],
  volumes: [{ name: "pages", configMap: { name: "pages" } }, { name: "scratch" }],
};
const job = { restartPolicy: "Never", containers: [{ name: "main", image, command: ["true"] }] };

const objects: readonly (readonly [kind: string, name: string, fields: object])[] = [
  ["ConfigMap", "pages", { data: { "index.html": "welcome" } }],
  ["Secret", "login", { stringData: { token: "example" } }],
  ["Pod", "web", { spec: web }],
  ["Pod", "job", { spec: job }],
];

await using machine = await startSystemd({ podman: true });
const { root } = machine;
const before = filesOf("etc/systemd/system");
await using unitStore = await createSystemdBackend({ root });
await using podStore = await createSupervisedBackend({ root });
for (const [kind, name, spec] of units) {
  const manifest = { apiVersion: "systemd.engenho.dev/v1", kind, metadata: { name }, spec };
  await unitStore.apply("json", Buffer.from(JSON.stringify(manifest)));
}
for (const [kind, name, fields] of objects) {
  const manifest = { apiVersion: "v1", kind, metadata: { name }, ...fields };
  await podStore.apply("json", Buffer.from(JSON.stringify(manifest)));
}
while ((await readinessOf("web")) !== true || (await readinessOf("job")) !== null) await sleep(500);

const after = { ...filesOf("etc/systemd/system"), ...filesOf("var/lib/engenho") };
const record = {
  files: Object.fromEntries(Object.entries(after).filter(([path]) => !(path in before))),
  units: Buffer.from(await unitStore.snapshot()).toString("base64"),
  pods: Buffer.from(await podStore.snapshot()).toString("base64"),
};
fs.writeFileSync(join(import.meta.dirname, "data.json"), `${JSON.stringify(record, null, 1)}\n`);

async function readinessOf(name: string): Promise<boolean | null | undefined> {
  return (await podStore.live?.({ kind: "Pod", namespace: "default", name }))?.ready;
}

/** Files and symbolic links by their paths below the root. Times are in microseconds. */
function filesOf(directory: string): Record<string, unknown> {
  const files: Record<string, unknown> = {};
  for (const name of fs.readdirSync(join(root, directory)).toSorted()) {
    const path = join(directory, name);
    const stats = fs.lstatSync(join(root, path), { bigint: true });
    if (stats.isDirectory()) Object.assign(files, filesOf(path));
    else if (stats.isSymbolicLink()) files[path] = { link: fs.readlinkSync(join(root, path)) };
    else {
      const bytes = fs.readFileSync(join(root, path), "base64");
      const modified = Number(stats.mtimeNs / 1_000n);
      files[path] = { mode: Number(stats.mode & 0o777n), modified, bytes };
    }
  }
  return files;
}
