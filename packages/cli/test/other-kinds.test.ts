/** An address whose backend runs Pods, and names a directory for the other kinds. */

import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { openStore } from "../src/index.ts";
import { engenho, fileWith, type Result, start, temporaryDirectory } from "./support.ts";

const spec = "{ containers: [{ name: web, image: web }] }";
const pod = `{ apiVersion: v1, kind: Pod, metadata: { name: a }, spec: ${spec} }\n---\n`;
const job = `apiVersion: batch/v1
kind: Job
metadata: { name: once }
spec: { template: { spec: { restartPolicy: Never, containers: [{ name: web, image: web }] } } }
`;

/** `runner:DIRECTORY` keeps its records in one file, and notes there the options of each delete. */
const source = `
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { deserialize, serialize } from "node:v8";
import { createBackend } from ${JSON.stringify(new URL("../../sdk/src/index.ts", import.meta.url))};

const kinds = [{ kind: "Pod", managed: "status", uses: ["ConfigMap"] }, { kind: "ConfigMap" }];
let reads = 0;

function open(root) {
  const file = root + "/records";
  const entries = existsSync(file) ? deserialize(readFileSync(file)) : new Map();
  const driver = {
    load: async () => ({ entries: [...entries.values()] }),
    check({ ref }, _restored, warn) { if (ref.name === "a") for (const line of ['größe, "quoted"', "second"]) warn?.(line); },
    put: async ({ ref, revision, envelope }) => void entries.set(ref.name, { ref, revision, envelope }),
    async remove(ref, _expected, _signal, options) {
      entries.delete(ref.name);
      writeFileSync(root + "/removal", JSON.stringify(options));
    },
    live: async () => ({ ready: true, reason: null, object: { status: { message: String(++reads) } } }),
    close: async () => writeFileSync(file, serialize(entries)),
  };
  const capabilities = { kinds, sharing: "exclusive", durability: "process" };
  return createBackend(driver, { name: "runner", defaultNamespace: "default", capabilities });
}

export const plugin = {
  version: 1,
  parse(address) {
    const root = address.slice("runner:".length);
    return { key: root, otherKinds: root + "/others", open: () => open(root) };
  },
};`;

async function newRunner() {
  const root = await temporaryDirectory();
  const named = `runner=${await fileWith("plugin.mjs", source)}`;
  const flag = `--backend=${named}`;
  const address = `runner:${root}`;
  const run = (...args: readonly string[]): Promise<Result> => engenho(...args, flag);
  const apply = async (text: string, to = address): Promise<Result> =>
    run("apply", "-f", await fileWith("m.yaml", text), "-s", to);
  return { root, named, flag, address, run, apply };
}

test("a backup has both stores, and restores on a new host", async () => {
  const old = await newRunner();
  expect((await old.apply(pod + job)).status).toBe(0);
  expect(
    (await engenho("get", "pods,jobs", "-o", "name", "-s", join(old.root, "others"))).stdout,
  ).toBe("job.batch/once");
  const backup = join(old.root, "backup");
  await old.run("snapshot", old.address, backup);

  const { run, address, root } = await newRunner();
  expect((await run("restore", address, backup, "--dry-run")).status).toBe(0);
  expect((await run("get", "pods", "-s", address)).status).toBe(0);
  expect(existsSync(join(root, "others"))).toBe(false);
  expect((await run("restore", address, backup)).status).toBe(0);
  expect((await run("get", "pods,jobs", "-o", "name", "-s", address)).stdout).toBe(
    "pod/a\njob.batch/once",
  );
});

test("a program gets the second store only if it exists", async () => {
  const { address, named, apply } = await newRunner();
  const open = () => openStore(address, { backends: [named] });
  {
    await using alone = await open();
    expect(alone.capabilities.kinds).toHaveLength(2);
  }
  await apply(job);
  await using both = await open();
  expect([both.name, await both.kinds?.()]).toEqual(["runner", ["Job"]]);
});

test("apply prints warnings, and a new status is not a change", async () => {
  const { address, apply } = await newRunner();
  const warned = /^warning: \S+: größe, "quoted"\nwarning: \S+: second$/;
  expect(await apply(pod)).toMatchObject({
    stdout: "pod/a created",
    stderr: expect.stringMatching(warned),
  });
  expect((await apply(pod, address)).stdout).toBe("pod/a unchanged");
  const unit = "{ apiVersion: systemd.engenho.dev/v1, kind: Service, metadata: { name: web } }";
  expect((await apply(unit)).stderr).toMatch(/^warning: .*use the systemd: address/);
});

test("delete leaves a running Pod its grace period", async () => {
  const { root, address, run, apply } = await newRunner();
  await apply(pod);
  expect((await run("delete", "pod/a", "-s", address)).status).toBe(0);
  expect(JSON.parse(await readFile(join(root, "removal"), "utf8"))).toEqual({ wait: false });
});

test("serve prints the controller's command for a new workload, and for a stored one", async () => {
  const { address, flag, run, apply } = await newRunner();
  const server = start(["serve", address, "--port=0", flag]);
  const url = await server.shows(/is at (\S+),/);
  expect((await apply(job, url)).stderr).toMatch(/^warning: .*kube-controller-manager/);
  expect(await server.shows(/^kube-controller-manager --kubeconfig=(\S+) /m)).toBe(
    await server.shows(/KUBECONFIG=(\S+)/),
  );
  await server.stop();
  expect((await run("serve", address, "--port=0")).stderr).toMatch(/^kube-controller-manager /m);
  const empty = await newRunner();
  expect((await empty.run("serve", empty.address, "--port=0")).stderr).not.toContain("controller");
});

function clusterFile(store: string): Promise<string> {
  return fileWith(
    "cluster.yaml",
    `faces:\n  - name: host\n    protocol: kubernetes\n    port: 0\n    store: ${store}`,
  );
}

test("a face without routes has both stores", async () => {
  const { address, run, apply } = await newRunner();
  await apply(job);
  expect((await run("get", "jobs", "-o", "name", "-s", await clusterFile(address))).stdout).toBe(
    "job.batch/once",
  );
});

test("routes that separate Pods from their ConfigMaps are reported with the fix", async () => {
  const { address, run } = await newRunner();
  const routing = (kinds: string) =>
    clusterFile(`{ routes: [{ kinds: [${kinds}], store: "${address}" }], otherwise: ./data }`);
  const line = /cluster.yaml:5: a Pod .*kinds: \[Pod, ConfigMap\]$/m;
  const file = await routing("Pod");
  expect((await run("serve", file)).stderr).toMatch(line);
  expect(await run("doctor", file)).toMatchObject({
    status: 3,
    stdout: expect.stringMatching(line),
  });
  expect((await run("serve", await routing("Pod, ConfigMap"))).stderr).not.toContain("warning");
});
