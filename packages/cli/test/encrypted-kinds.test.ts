/** The command never encrypts, so it writes nothing among objects that kube-apiserver encrypts. */

import { join } from "node:path";
import { encodeEnvelope } from "@engenho/sdk";
import {
  kubeApiserver,
  openWorkspace,
  serverForTests,
  startControlPlaneOn,
} from "@engenho/testbed";
import { assert, expect, test } from "vitest";
import { openStore } from "../src/open/open-store.ts";
import { Api, startFace } from "./real-plane.ts";
import {
  configMap,
  engenho,
  fileWith,
  filled,
  type Result,
  start,
  storeWith,
  temporaryDirectory,
} from "./support.ts";

const server = await serverForTests(kubeApiserver);

const ciphertext = "k8s:enc:kms:v2:\0";

function secret(name: string, value = "hunter2", metadata: object = {}): string {
  const fields = { metadata: { name, ...metadata }, stringData: { value } };
  return `${JSON.stringify({ apiVersion: "v1", kind: "Secret", ...fields })}\n---\n`;
}

/** Stores an object as the etcd face does. Its name sorts after the others. */
async function putRaw(address: string, kind: string, payload: string): Promise<string> {
  await using store = await openStore(address);
  const ref = { kind, name: "old", namespace: "shop" };
  await store.apply("native", encodeEnvelope({ ref, payload: Buffer.from(payload) }));
  return address;
}

async function contentOf(address: string): Promise<Uint8Array> {
  await using store = await openStore(address);
  return await store.snapshot();
}

async function apply(manifest: string, store: string): Promise<Result> {
  return engenho("apply", "-f", await fileWith("a.yaml", manifest), "-s", store);
}

const refusal = { status: 1, stderr: expect.stringMatching(/plain text.*kubectl apply/) };

test("a new or changed Secret is refused before the write", async () => {
  const address = await putRaw(await storeWith(secret("plain")), "Secret", ciphertext);
  const before = await contentOf(address);
  expect(await apply(secret("new"), address)).toMatchObject(refusal);
  expect(await apply(secret("plain", "changed"), address)).toMatchObject(refusal);
  expect(await apply(secret("plain"), address)).toMatchObject({ status: 0, stderr: "" });
  expect(await contentOf(address)).toEqual(before);
});

test("an encrypted Secret is noticed behind many plain ones", async () => {
  const address = await temporaryDirectory();
  {
    await using store = await openStore(address);
    const manifests = Array.from({ length: 120 }, (_, index) => secret(`a${index}`).split("\n")[0]);
    await Promise.all(manifests.map((text = "") => store.apply("json", Buffer.from(text))));
  }
  await putRaw(address, "Secret", ciphertext);
  expect(await apply(secret("new"), address)).toMatchObject(refusal);
});

test("a watch says that it leaves an encrypted Secret out", async () => {
  const address = await putRaw(await storeWith(secret("plain")), "Secret", ciphertext);
  const url = await start(["serve", address, "--port", "0"]).shows(/ is at (\S+),/);
  const watch = start(["watch", "secrets", "-A", "-o", "name", "-s", url]);
  await watch.shows(/ADDED secret\/plain/);
  expect((await watch.stop()).stderr).toContain("cannot show 1 of the stored secrets");
  expect(await engenho("watch", "secrets", "other", "-n", "shop", "-s", url)).toMatchObject({
    status: 0,
    stderr: "",
  });
  expect(await engenho("watch", "secrets", "old", "-n", "shop", "-s", url)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('cannot show secrets "old"'),
  });
});

test("only a kind that is itself encrypted is refused", async () => {
  const address = await putRaw(await temporaryDirectory(), "Secret", ciphertext);
  await putRaw(address, "ConfigMap", "k8s\0");
  await filled(address, configMap("a"));
  await putRaw(address, "ConfigMap", ciphertext);
  expect(await apply(configMap("b"), address)).toMatchObject(refusal);
});

test("delete removes plain text and ciphertext, and then apply works again", async () => {
  const address = await putRaw(await storeWith(secret("plain")), "Secret", ciphertext);
  expect(await engenho("delete", "secret", "plain", "-s", address)).toMatchObject({ status: 0 });
  const deleted = await engenho("delete", "secret", "old", "-n", "shop", "-s", address);
  expect(deleted).toMatchObject({ status: 0, stdout: "secret/old deleted" });
  expect(deleted.stderr).toContain("finalizers are ignored");
  await filled(address, secret("new"));
});

test("a server refuses a create, and lets a deletion with finalizers finish", async () => {
  const held = secret("held", "a", { finalizers: ["example.com/a", "example.com/b"] });
  const address = await putRaw(await storeWith(held), "Secret", ciphertext);
  const url = await start(["serve", address, "--port", "0"]).shows(/ is at (\S+),/);
  const send = async (method: string, path: string, metadata?: object): Promise<number> => {
    const type = method === "PATCH" ? "application/merge-patch+json" : "application/json";
    const response = await fetch(`${url}/api/v1/namespaces/default/secrets${path}`, {
      method,
      headers: { "content-type": type },
      ...(metadata && { body: JSON.stringify({ metadata }) }),
    });
    await response.arrayBuffer();
    return response.status;
  };
  expect(await send("POST", "", { name: "new" })).toBe(403);
  expect(await send("POST", "?dryRun=All", { name: "new" })).toBe(403);
  expect(await send("DELETE", "/held")).toBe(200);
  expect(await send("PATCH", "/held", { finalizers: ["example.com/b"] })).toBe(200);
  expect(await send("PATCH", "/held", { finalizers: [] })).toBe(200);
  expect(await send("GET", "/held")).toBe(404);
});

test("a restore brings back a plain Secret beside an encrypted one", async () => {
  const address = await putRaw(await storeWith(secret("plain")), "Secret", ciphertext);
  const before = await contentOf(address);
  const file = join(await temporaryDirectory(), "a.snapshot");
  expect(await engenho("snapshot", address, file)).toMatchObject({ status: 0 });
  await engenho("delete", "secret", "plain", "-s", address);
  expect(await engenho("restore", address, file, "--replace")).toMatchObject({ status: 0 });
  expect(await contentOf(address)).toEqual(before);
});

test.skipIf(server === undefined)(
  "a Secret that a real kube-apiserver has encrypted is noticed",
  { timeout: 400_000 },
  async () => {
    assert(server !== undefined);
    const keys = [{ name: "key", secret: Buffer.alloc(32).toString("base64") }];
    const encryption = JSON.stringify({
      apiVersion: "apiserver.config.k8s.io/v1",
      kind: "EncryptionConfiguration",
      resources: [{ resources: ["secrets"], providers: [{ aescbc: { keys } }] }],
    });
    const encrypting = `--encryption-provider-config=${await fileWith("keys.json", encryption)}`;
    await using workspace = await openWorkspace();
    const address = join(workspace.directory, "data");
    const face = await startFace(workspace, [address, "--protocol", "etcd", "--port", "0"]);
    {
      await using plane = await startControlPlaneOn([...face.flags, encrypting], { server });
      const secrets = "/api/v1/namespaces/kube-system/secrets";
      await new Api(plane, plane.token).create(secrets, { metadata: { name: "old" } });
    }
    face.process.signal("SIGTERM");
    await face.process.ended;

    const before = await contentOf(address);
    expect(await apply(secret("new"), address)).toMatchObject(refusal);
    expect(await contentOf(address)).toEqual(before);
    await filled(address, configMap("a"));
  },
);
