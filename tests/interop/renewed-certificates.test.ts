/**
 * A new connection presents the current client certificate. The servers are real, behind a listener
 * that ends TLS and notes each client's name.
 */

import { execFile, execFileSync } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { createServer, type TLSSocket } from "node:tls";
import { openStore } from "@engenho/cli";
import * as testbed from "@engenho/testbed";
import { afterAll, expect, test, vi } from "vitest";
import { type Certificate, issue, joined } from "../packaging/certificates.ts";

const directory = mkdtempSync(join(tmpdir(), "engenho-renewal-"));
afterAll(() => rmSync(directory, { recursive: true }));

const root = issue(directory, { name: "root" });
const request = { issuer: root, hosts: "IP:127.0.0.1" };
const first = issue(directory, { ...request, name: "first" });
const second = issue(directory, { ...request, name: "second", rsaBits: 2_048 });

const systems = [
  {
    name: "etcd",
    server: await testbed.serverForTests(testbed.etcd),
    start: async (server: testbed.FoundServer, stack: AsyncDisposableStack) =>
      stack.use(await testbed.startEtcd({ server, size: 1 })).endpoints[0] ?? "",
    open: (host: string, ca: string, { cert, key }: Certificate) =>
      openStore(`etcds://${host}/shop?timeout=60s`, {
        environment: { ETCDCTL_CACERT: ca, ETCDCTL_CERT: cert, ETCDCTL_KEY: key },
      }),
  },
  {
    name: "Nomad",
    server: await testbed.serverForTests(testbed.nomad),
    start: async (server: testbed.FoundServer, stack: AsyncDisposableStack) =>
      stack.use(await testbed.startNomad({ server })).address,
    open: (host: string, ca: string, { cert, key }: Certificate) =>
      openStore("nomad:?timeout=60s", {
        environment: {
          NOMAD_ADDR: `https://${host}`,
          NOMAD_CACERT: ca,
          NOMAD_CLIENT_CERT: cert,
          NOMAD_CLIENT_KEY: key,
        },
      }),
  },
];

test.for(systems)("on $name", async ({ name, server, start, open }, { skip }) => {
  if (server === undefined) {
    skip();
    return;
  }
  await using stack = new AsyncDisposableStack();
  const { port } = new URL(await start(server, stack));
  const clients = new Map<TLSSocket, unknown>();
  const own = { cert: joined(first.cert), key: joined(first.key), ca: joined(root.cert) };
  const listener = createServer({ ...own, requestCert: true, ALPNProtocols: ["h2"] }, (socket) => {
    clients.set(socket, socket.getPeerCertificate().subject.CN);
    pipeline(socket, connect(Number(port), "127.0.0.1"), socket, () => {});
  });
  await once(listener.listen(0, "127.0.0.1"), "listening");
  stack.defer(() => void listener.close());

  const files = { cert: join(directory, `${name}.pem`), key: join(directory, `${name}.key`) };
  copyFileSync(first.cert, files.cert);
  copyFileSync(first.key, files.key);
  // A second read of this pipe would never end.
  const ca = join(directory, `${name}.pipe`);
  execFileSync("mkfifo", [ca]);
  execFile("cp", [root.cert, ca]);
  const host = `127.0.0.1:${(listener.address() as AddressInfo).port}`;
  const store = stack.use(await open(host, ca, files));

  let jobs = 0;
  async function namesAfterCut(): Promise<unknown[]> {
    for (const socket of clients.keys()) socket.destroy();
    clients.clear();
    const task = `task "t" {\n driver = "exec"\n config { command = "/bin/true" }\n}`;
    const job = Buffer.from(`job "j${jobs++}" {\n group "g" {\n${task}\n}\n}`);
    // The first write may still take a connection that was cut.
    await vi.waitFor(() => store.apply("hcl", job), 30_000);
    return [...new Set(clients.values())];
  }
  // A handshake can have begun before the change.
  const presented = () => expect.poll(namesAfterCut, { timeout: 60_000, interval: 500 });

  copyFileSync(second.cert, files.cert);
  await presented().toEqual(["first"]);
  copyFileSync(second.key, files.key);
  await presented().toEqual(["second"]);
  writeFileSync(files.cert, joined(first.cert, root.cert).slice(0, -100));
  copyFileSync(first.key, files.key);
  await presented().toEqual(["second"]);
  rmSync(files.cert);
  writeFileSync(files.key, "");
  await presented().toEqual(["second"]);
});
