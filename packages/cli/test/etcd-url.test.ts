/** The commands that read a whole store, given the URL of an etcd face. */

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { get, type IncomingMessage } from "node:http";
import { join } from "node:path";
import { createEtcdFace } from "@engenho/etcd-face";
import { createKubeFace } from "@engenho/kube-face";
import { BackendError, createInMemoryBackend } from "@engenho/sdk";
import { expect, test, vi } from "vitest";
import { openStore } from "../src/open/open-store.ts";
import { configMap, engenho, names, storeWith, temporaryDirectory } from "./support.ts";

const failure = (text: string) => ({ status: 1, stderr: expect.stringContaining(text) });

test("snapshot, copy, diff and doctor read a served directory", async () => {
  await using store = await openStore(await storeWith(configMap("a")));
  await using face = await createEtcdFace(store);
  const saved = join(await temporaryDirectory(), "saved");
  const mirror = await temporaryDirectory();
  for (const args of [
    ["snapshot", face.url, saved],
    ["copy", face.url, mirror],
    ["diff", face.url, saved, "--exact"],
    ["doctor", face.url],
  ])
    expect(await engenho(...args), args[0]).toMatchObject({ status: 0 });
  expect(await names("cm", mirror)).toBe("configmap/a");
  expect(await engenho("get", "cm", "-s", face.url)).toMatchObject(failure("is an etcd face"));

  vi.spyOn(store, "snapshot").mockRejectedValue(new BackendError("corrupt", "a is damaged"));
  expect(await engenho("diff", face.url, saved)).toMatchObject(failure("a is damaged"));
});

test("under TLS, they need a certificate that the client CA has signed", async () => {
  const files = await temporaryDirectory();
  for (const prefix of ["", "other-"]) {
    const key = `-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout ${prefix}key`;
    const args = `req -x509 ${key} -out ${prefix}cert -subj /CN=${prefix}test -addext subjectAltName=IP:127.0.0.1`;
    execFileSync("openssl", args.split(" "), { cwd: files, stdio: "pipe" });
  }
  const read = (name: string): string => readFileSync(join(files, name), "utf8");
  await using store = await createInMemoryBackend();
  await using face = await createEtcdFace(store, {
    tls: { cert: read("cert"), key: read("key"), clientCa: read("cert") },
  });
  const snapshot = (query: string) =>
    engenho("snapshot", `${face.url}?${query.replaceAll("=", `=${files}/`)}`, join(files, "saved"));
  expect(await snapshot("ca=cert")).toMatchObject(failure("cert=FILE&key=FILE"));
  expect(await snapshot("ca=cert&cert=cert")).toMatchObject(failure("together"));
  expect(await snapshot("ca=cert&cert=cert&key=other-key")).toMatchObject(
    failure("is not the key"),
  );
  expect(await snapshot("ca=cert&cert=other-cert&key=other-key")).toMatchObject(
    failure("client CA"),
  );
  expect(await snapshot("ca=cert&cert=cert&key=key")).toMatchObject({ status: 0 });
});

test("without TLS, the snapshot is refused under another host name", async () => {
  await using store = await createInMemoryBackend();
  await using face = await createEtcdFace(store);
  const response = await new Promise<IncomingMessage>((resolve) => {
    get(`${face.url}/engenho/v1/snapshot`, { headers: { host: "pages.example" } }, resolve);
  });
  expect(response.resume().statusCode).toBe(403);
});

test.for([
  ["an etcd face", createEtcdFace],
  ["the simulated API", createKubeFace],
] as const)("doctor reports that %s is not ready", async ([, createFace]) => {
  await using store = await createInMemoryBackend();
  await using face = await createFace(store);
  for (const method of ["get", "list", "kinds"] as const)
    vi.spyOn(store, method).mockRejectedValue(new BackendError("unavailable", "no route"));
  expect(await engenho("doctor", face.url)).toMatchObject({
    status: 3,
    stdout: expect.stringMatching(/problem .* is not ready/),
  });
});
