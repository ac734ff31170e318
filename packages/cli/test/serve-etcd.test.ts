/** `engenho serve --protocol etcd`, and the other commands on a store that it has served. */

import { join } from "node:path";
import { encodeEnvelope } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { openStore } from "../src/open/open-store.ts";
import {
  configMap,
  engenho,
  fileWith,
  filled,
  start,
  storeWith,
  temporaryDirectory,
} from "./support.ts";

const asEtcd = ["--protocol", "etcd", "--port", "0"];

describe("serve --protocol etcd", () => {
  test("prints the flags for kube-apiserver, and answers health checks", async () => {
    const server = start(["serve", "memory:", ...asEtcd, "--etcd-prefix", "/mine"]);
    const url = await server.shows(/--etcd-servers=(\S+)/);
    expect((await fetch(`${url}/readyz`)).status).toBe(200);
    expect(await server.stop()).toMatchObject({
      status: 0,
      stdout: `--etcd-servers=${url} --etcd-prefix=/mine --storage-media-type=application/json --service-cluster-ip-range=10.96.0.0/12`,
    });
  });

  test("refuses a second face on a directory", async () => {
    const store = await temporaryDirectory();
    await start(["serve", store, ...asEtcd]).shows(/--etcd-servers/);
    const second = await engenho("serve", store, ...asEtcd);
    expect(second).toMatchObject({
      status: 1,
      stderr: expect.stringContaining("by another handle"),
    });
  });

  test.for([
    [[...asEtcd, "--host", "127.0.0.2"], "add --tls-cert, --tls-key and --client-ca"],
    [["--port", "0", "--host", "127.0.0.2"], "add --secure, or --tls-cert"],
    [[...asEtcd, "--tls-cert", "a", "--tls-key", "b"], "must be given together"],
    [[...asEtcd, "--secure"], "--secure cannot be used with --protocol etcd"],
    [[...asEtcd, "--event-ttl", "1h"], "--event-ttl cannot be used with --protocol etcd"],
    [[...asEtcd, "--standby", "-f", "a.yaml"], "would write behind the active face"],
    [[...asEtcd, "--advertise-url", "127.0.0.1:2379"], "must be http://HOST:PORT"],
    [[...asEtcd, "--max-bytes", "8G"], "as in 8Gi"],
    [["--port", "0", "--standby"], "--standby requires --protocol etcd"],
    [["--port", "0", "--client-ca", "a"], "--client-ca requires --protocol etcd"],
    [["--port", "0", "--protocol", "redis"], "kubernetes, etcd"],
  ] as const)("refuses %j", async ([flags, message]) => {
    const result = await engenho("serve", "memory:", ...flags);
    expect(result).toMatchObject({ status: 2, stderr: expect.stringContaining(message) });
  });
});

describe("a cluster file", () => {
  const face = (name: string, protocol: string, more = ""): string =>
    `  - { name: ${name}, protocol: ${protocol}, port: 0, store: "memory:"${more} }\n`;

  test("starts faces of both protocols", async () => {
    const faces = `faces:\n${face("real", "etcd")}${face("simulated", "kubernetes")}`;
    const { status, stdout, stderr } = await engenho(
      "serve",
      await fileWith("cluster.yaml", faces),
    );
    expect(status).toBe(0);
    expect(stdout).toMatch(/^--etcd-servers=.*\n.*KUBECONFIG/);
    expect(stderr).toContain("real (etcd) is at");
  });

  test.for([
    [
      face("a", "etcd", ", secure: true"),
      "cluster.yaml:2: secure applies only to kubernetes faces",
    ],
    [
      face("a", "kubernetes", ", client-ca: ca"),
      "cluster.yaml:2: client-ca applies only to etcd faces",
    ],
    [
      face("a", "etcd", ", standby: true, manifests: ./a"),
      "manifests cannot be given to a standby",
    ],
    [face("a", "etcd", ", standby: true, max-bytes: 4096"), "every part is shared"],
  ])("refuses a setting that does not apply", async ([line, message = ""]) => {
    const { stderr } = await engenho("serve", await fileWith("cluster.yaml", `faces:\n${line}`));
    expect(stderr).toContain(message);
  });
});

describe("on a store with values that only kube-apiserver can read", () => {
  async function storeWithProtobuf(): Promise<string> {
    const address = await storeWith(configMap("readable"));
    await using store = await openStore(address);
    const payload = Buffer.from("k8s\0\n\x0f", "latin1");
    for (const kind of ["ConfigMap", "Pod"]) {
      const ref = { kind, name: "opaque", namespace: "default" };
      await store.apply("native", encodeEnvelope({ ref, payload }));
    }
    return address;
  }

  test.for([
    [["pods"], "", "1 of the stored pods"],
    [["pods", "-A", "-o", "json"], '"items": []', "1 of the stored pods"],
    [["configmaps"], "readable", "1 of the stored configmaps"],
    [["pod", "opaque"], "", 'pods "opaque"'],
  ] as const)("get %j says what it cannot show", async ([args, shown, hidden]) => {
    const { status, stdout, stderr } = await engenho(
      "get",
      ...args,
      "-s",
      await storeWithProtobuf(),
    );
    expect(status).toBe(1);
    expect(stdout).toContain(shown);
    expect(stderr).toContain(`cannot show ${hidden}`);
    expect(stderr).not.toContain("No resources");
  });

  test("get says the same through a server, and nothing of other namespaces", async () => {
    const server = start(["serve", await storeWithProtobuf(), "--port", "0"]);
    const url = await server.shows(/ is at (\S+),/);
    expect((await engenho("get", "pods", "-s", url)).stderr).toContain("cannot show 1");
    expect(await engenho("get", "pods", "-n", "other", "-s", url)).toMatchObject({ status: 0 });
  });
});

describe("the face's own records", () => {
  test("are no difference between stores, unless the comparison is exact", async () => {
    const served = await storeWith(configMap("a"));
    const saved = join(await temporaryDirectory(), "saved");
    await engenho("snapshot", served, saved);
    await engenho("serve", served, ...asEtcd);
    expect(await engenho("diff", saved, served)).toMatchObject({ status: 0 });
    expect((await engenho("diff", saved, served, "--exact")).stdout).toContain("EtcdState");
  });

  test("are neither shown nor deleted through a definition of their kind", async () => {
    const address = await temporaryDirectory();
    await engenho("serve", address, ...asEtcd);
    await filled(
      address,
      `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: etcdstates.engenho.dev }
spec:
  group: engenho.dev
  scope: Cluster
  names: { kind: EtcdState, plural: etcdstates }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
`,
    );
    expect((await engenho("get", "etcdstates", "-s", address)).stderr).toContain(
      "there is no kind",
    );
    const deleted = await engenho("delete", "crd", "etcdstates.engenho.dev", "-s", address);
    expect(deleted).toMatchObject({ status: 0 });
    await using store = await openStore(address);
    expect(await store.kinds?.()).toEqual(["EtcdState.engenho.dev"]);
  });
});
