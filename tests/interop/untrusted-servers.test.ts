/** A store sends nothing, and so no token, to a server whose certificate it cannot verify. */

import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer } from "node:tls";
import { openStore } from "@engenho/cli";
import { afterAll, describe, expect, test } from "vitest";
import { issue, joined } from "../packaging/certificates.ts";

const directory = mkdtempSync(join(tmpdir(), "engenho-untrusted-"));
afterAll(() => rmSync(directory, { recursive: true }));

const root = issue(directory, { name: "root" });
const stranger = issue(directory, { name: "stranger" });
const own = issue(directory, { name: "server", issuer: root, hosts: "IP:127.0.0.1" });

function openNomad(server: string, ca: string, serverName: string): Promise<unknown> {
  const environment = {
    NOMAD_ADDR: server,
    NOMAD_CACERT: ca,
    NOMAD_TLS_SERVER_NAME: serverName,
    NOMAD_SKIP_VERIFY: "false",
  };
  return openStore("nomad:?timeout=60s", { environment });
}

function openKubernetes(server: string, ca: string, serverName: string): Promise<unknown> {
  const cluster = { server, "certificate-authority": ca, "tls-server-name": serverName };
  const config = {
    "current-context": "a",
    clusters: [{ name: "a", cluster }],
    users: [{ name: "a", user: { token: "secret" } }],
    contexts: [{ name: "a", context: { cluster: "a", user: "a" } }],
  };
  const KUBECONFIG = join(directory, "kubeconfig");
  writeFileSync(KUBECONFIG, JSON.stringify(config));
  return openStore("kube:?timeout=60s", { environment: { KUBECONFIG } });
}

describe.for([
  ["Nomad", openNomad],
  ["Kubernetes", openKubernetes],
] as const)("on %s", ([, open]) => {
  test.for([
    ["another authority", stranger.cert, "", /unable to verify|issuer certificate/],
    ["another name", root.cert, "elsewhere.example", /altnames/],
    ["another address", root.cert, "127.0.0.2", /altnames/],
  ] as const)("a client that expects %s sends no request", async ([, ca, serverName, problem]) => {
    let requests = 0;
    const options = { cert: joined(own.cert), key: joined(own.key), ALPNProtocols: ["h2"] };
    await using listener = createServer(options, (socket) => {
      socket.on("error", () => {});
      socket.once("data", () => {
        requests++;
        socket.destroy();
      });
    });
    await once(listener.listen(0, "127.0.0.1"), "listening");
    const { port } = listener.address() as AddressInfo;
    await expect(open(`https://127.0.0.1:${port}`, ca, serverName)).rejects.toThrow(problem);
    // This waits until every connection has been read to its end.
    await once(listener.close(), "close");
    expect(requests).toBe(0);
  });
});
