/** Which users of the machine the faces admit, with real uids and real clients. */

import { execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:net";
import { createEtcdFace } from "@engenho/etcd-face";
import { createKubeFace } from "@engenho/kube-face";
import { createInMemoryBackend } from "@engenho/sdk";
import { etcd, etcdctl, kubectl, serverForTests, startEtcd } from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import {
  asUser,
  type Command,
  engenho,
  isRoot,
  run,
  startServer,
  statusFor,
} from "./other-users.ts";
import { engenho as inProcess, fileWith } from "./support.ts";
import { tlsFlags } from "./tls-flags.ts";

const realKubectl = await serverForTests(kubectl);
const realEtcdctl = await serverForTests(etcdctl);
const realEtcd = await serverForTests(etcd);

const owner = asUser(1_234);
const stranger = asUser(65_534);
const root: Command = [];

const secrets = "/api/v1/namespaces/default/secrets";
const snapshot = "/engenho/v1/snapshot";
const serve = [...engenho, "serve", "memory:", "--port", "0"];
const asEtcd = ["--protocol", "etcd"];

function kubectlAs(user: Command, flags: Command, line: string) {
  return run([...user, realKubectl?.path ?? "", "--cache-dir=", ...flags, ...line.split(" ")]);
}

function etcdctlAs(user: Command, url: string, line: string) {
  return run([...user, realEtcdctl?.path ?? "", `--endpoints=${url}`, ...line.split(" ")]);
}

describe.runIf(isRoot && realKubectl)("the simulated API", () => {
  test.for(["127.0.0.1", "::1"])("on %s admits its own user and root", async (host) => {
    const { url, kubeconfig } = await startServer([...owner, ...serve, "--host", host]);
    const as = (user: Command, line: string) => kubectlAs(user, ["--kubeconfig", kubeconfig], line);
    expect(await as(owner, "create secret generic db --from-literal=a=b")).toMatchObject({
      status: 0,
    });
    for (const line of ["get secret db -o yaml", "delete secret db"]) {
      const refused = await as(stranger, line);
      expect(refused.status).toBe(1);
      expect(refused.output).toMatch(/only its own user \(uid 1234\) and root: .*--secure/);
    }
    expect(await as(root, "get secrets -o name")).toEqual({ status: 0, output: "secret/db\n" });
    expect(await statusFor(stranger, url + snapshot)).toBe(403);
    for (const path of ["/livez", "/readyz", "/healthz", "/metrics"])
      expect(await statusFor(stranger, url + path), path).toBe(200);
  });

  test("refuses another user's command and WebSocket", async () => {
    const { url } = await startServer(serve);
    expect(await run([...stranger, ...engenho, "get", "secrets", "-s", url])).toEqual({
      status: 1,
      output: expect.stringMatching(/^engenho get: this server admits only root[^\n]*--secure/),
    });
    const watch = `const socket = new WebSocket("${url}${secrets}?watch=true");
      socket.onopen = () => process.exit(0);
      socket.onerror = () => process.exit(7);`;
    expect((await run([...stranger, process.execPath, "--eval", watch])).status).toBe(7);
    expect((await run([process.execPath, "--eval", watch])).status).toBe(0);
  });

  test("takes no write from a user who has closed the connection before the check", async () => {
    await using store = await createInMemoryBackend();
    const lines: string[] = [];
    const log = (line: string): void => void lines.push(line);
    await using face = await createKubeFace(store, { log, logRequests: true });
    const body = JSON.stringify({ apiVersion: "v1", kind: "Secret", metadata: { name: "a" } });
    const head = `Host: localhost\r\nContent-Type: application/json\r\nContent-Length: ${body.length}`;
    const request = JSON.stringify(`POST ${secrets} HTTP/1.1\r\n${head}\r\n\r\n${body}`);
    const send = `require("net").connect(${new URL(face.url).port}, "127.0.0.1").write(${request}, process.exit)`;
    // This blocks the server until the client has exited.
    execFileSync(process.execPath, ["--eval", send], { uid: 65_534, cwd: "/" });
    await expect.poll(() => lines).toEqual([expect.stringContaining(`POST ${secrets} 403`)]);
  });

  test("admits the owner of the token, and not everyone who speaks TLS", async () => {
    const secure = await startServer([...serve, "--secure"]);
    const flags = ["--kubeconfig", secure.kubeconfig];
    expect(await kubectlAs(stranger, flags, "get secrets")).toMatchObject({ status: 0 });
    expect(await statusFor(root, secure.url + secrets)).toBe(401);

    const { url } = await startServer([...serve, ...(await tlsFlags()).server]);
    expect(await statusFor(stranger, url + secrets)).toBe(403);
    expect(await statusFor(root, url + secrets)).toBe(200);
  });

  test("in a user namespace admits the user who created it", async () => {
    const { url } = await startServer(["unshare", "--map-user=1000", ...serve]);
    expect(await statusFor(root, url + secrets)).toBe(200);
    expect(await statusFor(stranger, url + secrets)).toBe(403);
  });
});

describe.runIf(isRoot && realEtcdctl)("the etcd face", () => {
  const statusPaths = ["/health", "/livez", "/readyz", "/metrics", "/version"];

  async function expectClosedToStrangers(url: string): Promise<void> {
    expect(await etcdctlAs(owner, url, "put a 1")).toMatchObject({ status: 0 });
    for (const line of ["get a", "del a"]) {
      const refused = await etcdctlAs(stranger, url, line);
      expect(refused.status).toBe(1);
      expect(refused.output).toMatch(/PermissionDenied.*uid 1234.*--client-ca.*allow-local-users/);
    }
    expect(await etcdctlAs(root, url, "get a")).toEqual({ status: 0, output: "a\n1\n" });
    expect(await statusFor(stranger, url + snapshot)).toBe(403);
    expect(await statusFor(owner, url + snapshot)).toBe(200);
    for (const path of statusPaths) expect(await statusFor(stranger, url + path), path).toBe(200);
  }

  test.for(["127.0.0.1", "::1"])("on %s admits its own user and root", async (host) => {
    const server = await startServer([...owner, ...serve, ...asEtcd, "--host", host]);
    await expectClosedToStrangers(server.url);
    expect(server.output().match(/warning: refused a client/g)).toHaveLength(1);
  });

  test.runIf(realEtcd)("as a standby, forwards only their connections", async () => {
    if (!realEtcd) return;
    await using cluster = await startEtcd({ server: realEtcd, size: 1 });
    const address = `${cluster.endpoints[0]?.replace("http:", "etcd:")}/${randomUUID()}`;
    const command = [...owner, ...engenho, "serve", address, ...asEtcd, "--port", "0"];
    const active = await startServer(command);
    const standby = await startServer([...command, "--standby"]);
    await expect.poll(() => standby.output()).toContain("forwarding connections");
    await expectClosedToStrangers(standby.url);
    await standby.stop();
    await active.stop();
  });

  test("admits any user with a client certificate", async () => {
    const { server, cert, key } = await tlsFlags();
    const { url } = await startServer([...serve, ...asEtcd, ...server, "--client-ca", cert]);
    const line = `--cacert ${cert} --cert ${cert} --key ${key} put a 1`;
    expect(await etcdctlAs(stranger, url, line)).toMatchObject({ status: 0 });
  });
});

describe.runIf(isRoot)("both faces", () => {
  test.for([createKubeFace, createEtcdFace])("are closed in a program too: %o", async (create) => {
    await using store = await createInMemoryBackend();
    for (const [options, status] of [
      [{}, 403],
      [{ allowLocalUsers: true }, 200],
    ] as const) {
      await using face = await create(store, options);
      expect(await statusFor(stranger, face.url + snapshot)).toBe(status);
      expect((await fetch(face.url + snapshot)).status).toBe(200);
    }
  });

  test.for(["kubernetes", "etcd"])("admit every user on request: %s", async (protocol) => {
    const face = `{ name: a, protocol: ${protocol}, port: 0, store: "memory:", allow-local-users: true }`;
    const file = await fileWith("cluster.yaml", `faces: [${face}]`);
    for (const command of [
      [...serve, "--protocol", protocol, "--allow-local-users"],
      [...engenho, "serve", file],
    ]) {
      const { url } = await startServer(command);
      expect(await statusFor(stranger, url + snapshot)).toBe(200);
    }
  });
});

describe("a client that has finished sending", () => {
  /** Resolves once the server has closed the connection. */
  async function responseTo(url: string, path: string): Promise<string> {
    const socket = connect(Number(new URL(url).port), "127.0.0.1");
    socket.end(`GET ${path} HTTP/1.1\r\nHost: localhost\r\n\r\n`);
    return Buffer.concat(await socket.toArray()).toString();
  }

  test.for([createKubeFace, createEtcdFace])("gets its response from %o", async (create) => {
    await using store = await createInMemoryBackend();
    await using face = await create(store);
    for (const path of [snapshot, "/readyz"])
      expect(await responseTo(face.url, path), path).toMatch(/^HTTP\/1.1 200/);
  });

  test("has its watch ended, at its start or later", async () => {
    await using store = await createInMemoryBackend();
    await using face = await createKubeFace(store);
    expect(await responseTo(face.url, `${secrets}?watch=true`)).toMatch(/^HTTP\/1.1 200/);
    const socket = connect(Number(new URL(face.url).port), "127.0.0.1");
    socket.write(`GET ${secrets}?watch=true HTTP/1.1\r\nHost: localhost\r\n\r\n`);
    await once(socket, "data");
    await once(socket.end(), "end");
  });
});

test("admitting every user contradicts a token and client certificates", async () => {
  const { server, cert } = await tlsFlags();
  for (const flags of [["--secure"], [...asEtcd, ...server, "--client-ca", cert]]) {
    const result = await inProcess("serve", "memory:", "-p", "0", "--allow-local-users", ...flags);
    expect(result).toMatchObject({ status: 2, stderr: expect.stringContaining("remove it or") });
  }
  await using store = await createInMemoryBackend();
  const options = { allowLocalUsers: true, tls: { cert: "a", key: "b", clientCa: "c" } };
  await expect(createEtcdFace(store, options)).rejects.toThrow("allowLocalUsers");
  await expect(createKubeFace(store, { ...options, token: "d" })).rejects.toThrow(
    "allowLocalUsers",
  );
});
