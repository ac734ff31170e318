/** The current code opens what the second release stored, in every system, and finds it unchanged. */

import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { createKubeBackend } from "@engenho/backend-kube";
import { createNomadBackend } from "@engenho/backend-nomad";
import { createSupervisedBackend, createSystemdBackend } from "@engenho/backend-systemd";
import { openStore } from "@engenho/cli";
import { createKubeApi } from "@engenho/kube-face";
import {
  createInMemoryBackend,
  decodeEnvelope,
  decodeSnapshot,
  type StoreBackend,
} from "@engenho/sdk";
import * as testbed from "@engenho/testbed";
import { describe, expect, onTestFinished, test } from "vitest";
import { runCommand } from "../run-command.ts";

type Files = Record<string, { link: string } | { mode: number; modified: number; bytes: string }>;

const data = join(import.meta.dirname, "002-fea0000e/data");
const readRecord = (name: string) =>
  JSON.parse(fs.readFileSync(join(data, `${name}.json`), "utf8"));

const etcd = await testbed.serverForTests(testbed.etcd);
const apiserver = await testbed.serverForTests(testbed.kubeApiserver);
const kubectl = await testbed.serverForTests(testbed.kubectl);
const nomad = await testbed.serverForTests(testbed.nomad);
const noSystemd = await testbed.systemdProblem({ podman: true });
if (noSystemd !== undefined && process.env["CI"] === "true") throw new Error(noSystemd);
if (noSystemd !== undefined) console.warn(`testbed: SKIPPED systemd: ${noSystemd}`);

function writeFiles(files: Files, root: string): void {
  for (const [name, file] of Object.entries(files)) {
    const path = join(root, name);
    fs.mkdirSync(dirname(path), { recursive: true });
    if ("link" in file) {
      fs.symlinkSync(file.link, path);
    } else {
      fs.writeFileSync(path, Buffer.from(file.bytes, "base64"), { mode: file.mode });
      // Half a microsecond keeps the conversion to seconds from rounding down.
      const seconds = (file.modified + 0.5) / 1e6;
      fs.utimesSync(path, seconds, seconds);
    }
  }
}

function directoryWith(files: Files): string {
  const root = fs.mkdtempSync(join(tmpdir(), "engenho-released-"));
  onTestFinished(() => fs.rmSync(root, { recursive: true }));
  writeFiles(files, root);
  return root;
}

/** Compares decoded entries, for a readable diff. */
async function expectSnapshot(store: StoreBackend, expected: Uint8Array): Promise<void> {
  const read = (snapshot: Uint8Array) =>
    decodeSnapshot(snapshot).map(({ ref, envelope }) => [
      ref,
      Buffer.from(decodeEnvelope(envelope).payload).toString(),
    ]);
  expect(read(await store.snapshot())).toEqual(read(expected));
}

/** The API shows the recorded objects, with the same uids, addresses and owners of fields. */
async function expectShown(store: StoreBackend, shown: Record<string, { metadata: object }>) {
  const api = await createKubeApi(store);
  try {
    for (const [path, object] of Object.entries(shown)) {
      // It is counted from the start of the server.
      const metadata = { ...object.metadata, resourceVersion: expect.any(String) };
      expect(await (await api.fetch(path)).json(), path).toEqual({ ...object, metadata });
    }
  } finally {
    await api.close();
  }
}

describe("directories", () => {
  test("one that was filled through serve shows the same objects", async () => {
    const { files, shown } = readRecord("served");
    await using store = await openStore(directoryWith(files), { create: false });
    await expectSnapshot(store, fs.readFileSync(join(data, "served.snapshot")));
    await expectShown(store, shown);
  });

  test("its snapshot file restores them", async () => {
    await using store = await createInMemoryBackend();
    await store.restore(fs.readFileSync(join(data, "served.snapshot")));
    await expectShown(store, readRecord("served").shown);
  });

  test("a cluster file finds every object where it was put", async () => {
    const { files, shown } = readRecord("cluster");
    const root = directoryWith(files);
    await using store = await openStore(join(root, "cluster.yaml"), { create: false });
    await expectShown(store, shown);
    for (const path of Object.keys(files)) expect(fs.existsSync(join(root, path)), path).toBe(true);
  });
});

test.skipIf(!etcd || !apiserver || !kubectl)("objects in Kubernetes are the store's", async () => {
  if (!etcd || !apiserver || !kubectl) throw new Error("skipped without the servers");
  const { objects, snapshot } = readRecord("kube");
  await using plane = await testbed.startControlPlane({ server: apiserver, etcd });
  const directory = directoryWith({});
  const run = async (...args: string[]) => {
    const { code, output } = await runCommand(
      kubectl.path,
      ["--kubeconfig", plane.kubeconfig, "--cache-dir", directory, ...args],
      directory,
    );
    expect(code, output).toBe(0);
  };
  for (const object of objects) {
    const { uid: _uid, resourceVersion: _version, ...metadata } = object.metadata;
    fs.writeFileSync(join(directory, "object.json"), JSON.stringify({ ...object, metadata }));
    await run("create", "--validate=false", "-f", "object.json");
    if (object.kind === "CustomResourceDefinition")
      await run("wait", "--for=condition=Established", "-f", "object.json");
    // The create has recorded kubectl as a writer, which would look like an edit by another client.
    const owners = [
      { op: "replace", path: "/metadata/managedFields", value: metadata.managedFields },
    ];
    await run("patch", "-f", "object.json", "--type=json", "--patch", JSON.stringify(owners));
  }
  await using store = await createKubeBackend({ kubeconfig: plane.kubeconfig, timeoutMs: 60_000 });
  await expectSnapshot(store, Buffer.from(snapshot, "base64"));
  await store.delete({ kind: "Secret", namespace: "shop", name: "login" });
  expect(store.resourceCount()).toBe(objects.length - 1);
});

test.skipIf(nomad === undefined)(
  "a job in Nomad is the store's, and is not registered again",
  async () => {
    const { job, submission, snapshot } = readRecord("nomad");
    await using cluster = await testbed.startNomad({ server: nomad });
    await cluster.request("POST", "jobs", { Job: job, Submission: submission });
    await using store = await createNomadBackend({ address: cluster.address, timeoutMs: 60_000 });
    await expectSnapshot(store, Buffer.from(snapshot, "base64"));
    const { body } = await store.get({ kind: "Job", name: "report" }, "hcl");
    expect(await store.apply("hcl", body)).toMatchObject({ operation: "unchanged" });
    expect(await cluster.request("GET", "job/report")).toMatchObject({ Version: 0 });
  },
);

test.skipIf(noSystemd !== undefined)(
  "units and Pods on systemd open without a restart",
  async () => {
    const { files, units, pods } = readRecord("systemd");
    await using machine = await testbed.startSystemd({ podman: true });
    writeFiles(files, machine.root);
    const names = Object.keys(files).flatMap(
      (path) => /^etc\/systemd\/system\/([^/]+\.service)$/.exec(path)?.[1] ?? [],
    );
    await machine.run("systemctl", "daemon-reload");
    expect(await machine.run("systemctl", "start", ...names)).toMatchObject({ code: 0 });
    const invocations = async () =>
      (await machine.run("systemctl", "show", "-p", "Id,InvocationID", ...names)).output;
    const before = await invocations();
    expect(before.match(/InvocationID=\w+/g)).toHaveLength(names.length);

    await using unitStore = await createSystemdBackend({ root: machine.root });
    await using podStore = await createSupervisedBackend({ root: machine.root });
    await expectSnapshot(unitStore, Buffer.from(units, "base64"));
    await expectSnapshot(podStore, Buffer.from(pods, "base64"));
    expect(await invocations()).toBe(before);

    // The Pod keeps its units through a new label and new files, and gets today's units with a new spec.
    const web = { kind: "Pod", namespace: "default", name: "web" };
    const pod = JSON.parse(Buffer.from((await podStore.get(web, "json")).body).toString());
    const apply = (manifest: object) =>
      podStore.apply("json", Buffer.from(JSON.stringify(manifest)));
    const spec = { dnsPolicy: "ClusterFirst", ...pod.spec };
    await apply({ ...pod, metadata: { name: "web", labels: { a: "b" } }, spec });
    await apply({
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: "pages" },
      data: { index: "new" },
    });
    const page = () => machine.run("podman", "exec", "default_web_main", "cat", "/pages/index");
    expect(await page()).toMatchObject({ output: "new" });
    expect(await invocations()).toBe(before);
    const running = { ready: true, object: { status: { phase: "Running" } } };
    expect(await podStore.live?.(web)).toMatchObject(running);
    await apply({ ...pod, spec: { ...spec, hostname: "renamed" } });
    await expect.poll(() => podStore.live?.(web), { timeout: 60_000 }).toMatchObject(running);
    expect(await machine.run("podman", "exec", "default_web_main", "hostname")).toMatchObject({
      output: "renamed\n",
    });

    await unitStore.delete({ kind: "Service.systemd.engenho.dev", name: "sleeper" });
    expect(fs.existsSync(join(machine.root, "etc/systemd/system/sleeper.service"))).toBe(false);
  },
);
