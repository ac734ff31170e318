/**
 * The TLS set-ups that kubectl, etcdctl and nomad accept, on every supported runtime. The servers
 * are real, behind listeners that end TLS with the certificate of each set-up. MySQL starts TLS
 * inside its own protocol, so it has the certificate itself.
 */

import { once } from "node:events";
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";
import * as tls from "node:tls";
import * as testbed from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, inject, onTestFinished, test } from "vitest";
import { runCommand } from "../run-command.ts";
import { type Certificate, issue, joined } from "./certificates.ts";
import { fetchNode } from "./fetch-node.ts";
import { linkPackages } from "./link-packages.ts";

/** What the server presents, and what the client is given. */
interface SetUp {
  readonly server: Certificate;
  readonly host?: string;
  readonly ca?: string;
  readonly client?: Certificate;
  readonly serverName?: string;
  readonly skipVerify?: true;
  /** The error to expect. Default: the store opens. */
  readonly error?: RegExp;
}

interface Store {
  readonly address: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
}

const directory = mkdtempSync(join(tmpdir(), "engenho-tls-"));
afterAll(() => rmSync(directory, { recursive: true }));

function fileWith(name: string, text: string): string {
  writeFileSync(join(directory, name), text);
  return join(directory, name);
}

const root = issue(directory, { name: "root" });
const intermediate = issue(directory, { name: "intermediate", issuer: root });
const sibling = issue(directory, { name: "sibling", issuer: root });
const ofSystem = issue(directory, { name: "system" });

/** A certificate of the intermediate authority, followed by that authority's. */
function chainFor(name: string, hosts: string): Certificate {
  const { cert, key } = issue(directory, { name, issuer: intermediate, hosts });
  return { cert: fileWith(`${name}-chain.pem`, joined(cert, intermediate.cert)), key };
}

const server = chainFor("loopback", "IP:127.0.0.1,DNS:localhost");
const elsewhere = chainFor("elsewhere", "DNS:server.global.nomad,IP:192.0.2.1,IP:2001:db8::1");
const bundle = `# Ours\n${joined(ofSystem.cert, sibling.key)}Issuing:\n${joined(intermediate.cert)}`;
const untrusted = /not trusted|issuer certificate/;
const otherHost = /not valid for this host|altnames/;

const setUps: Readonly<Record<string, SetUp>> = {
  "a root at an IP address": { server, ca: root.cert },
  "a root at a host name": { server, ca: root.cert, host: "localhost" },
  "an intermediate authority": { server, ca: intermediate.cert },
  "the server's own certificate": { server, ca: join(directory, "loopback.pem") },
  "a bundle with comments, a key and CRLF": {
    server,
    ca: fileWith("bundle", bundle.replaceAll("\n", "\r\n")),
  },
  "an authority of the system": {
    server: issue(directory, { name: "public", issuer: ofSystem, hosts: "IP:127.0.0.1" }),
  },
  "a client certificate with its chain": {
    server,
    ca: intermediate.cert,
    client: chainFor("client", "DNS:client"),
  },
  "an RSA key of 1,024 bits": {
    server: issue(directory, { name: "old", issuer: root, hosts: "IP:127.0.0.1", rsaBits: 1_024 }),
    ca: root.cert,
  },
  "no verification": { server: elsewhere, skipVerify: true },
  "another server name": { server: elsewhere, ca: root.cert, serverName: "server.global.nomad" },
  "an IPv4 address as server name": { server: elsewhere, ca: root.cert, serverName: "192.0.2.1" },
  "an IPv6 address as server name": { server: elsewhere, ca: root.cert, serverName: "2001:db8::1" },
  "an unknown authority": { server, error: untrusted },
  "another authority of the same root": { server, ca: sibling.cert, error: untrusted },
  "a certificate for other addresses": { server: elsewhere, ca: root.cert, error: otherHost },
  "a certificate for other names": {
    server: elsewhere,
    ca: root.cert,
    host: "localhost",
    error: otherHost,
  },
  "a wrong address as server name": {
    server,
    ca: root.cert,
    serverName: "192.0.2.1",
    error: otherHost,
  },
};

/** Opens each store through its plugin, and prints `opened` or the error. */
const program = `import { readFileSync } from "node:fs";
const { plugin } = await import(process.argv[2]);
const results = Object.entries(JSON.parse(readFileSync(process.argv[3]))).map(async ([name, store]) => {
  const location = plugin.parse(store.address, { base: ".", environment: store.environment });
  const opening = location.open({ create: true, defaultNamespace: "default" });
  return [name, await opening.then((opened) => opened.close().then(() => "opened"), String)];
});
console.log(JSON.stringify(Object.fromEntries(await Promise.all(results))));
`;

const etcd = await testbed.serverForTests(testbed.etcd);
const apiserver = await testbed.serverForTests(testbed.kubeApiserver);
const nomad = await testbed.serverForTests(testbed.nomad);
const mysql = await testbed.serverForTests(testbed.mysql);

const bun = await testbed.serverForTests(testbed.bun);
const deno = await testbed.serverForTests(testbed.deno);

const runtimes = [
  ["Node", process.execPath],
  // Its own check of a certificate refuses every IPv6 address.
  ["Node 26.4", fetchNode(`node-linux-${process.arch}@26.4.0`)],
  ...(bun ? [["Bun", bun.path] as const] : []),
  ...(deno ? [["Deno", deno.path] as const] : []),
] as const;

/** Deno's TLS library trusts only authorities, and no weak key. */
const refusedByDeno = new Set(["the server's own certificate", "an RSA key of 1,024 bits"]);

function openWith(runtime: string, args: readonly string[], variables: NodeJS.ProcessEnv = {}) {
  const options = runtime === deno?.path ? ["run", "-A"] : [];
  const environment = { ...testbed.runtimeVariables(directory), ...variables };
  return runCommand(runtime, [...options, "open.mjs", ...args], directory, environment);
}

beforeAll(async () => {
  await linkPackages(directory, inject("packedPackages"));
  fileWith("open.mjs", program);
  // Deno imports only what the project declares.
  const names = ["mysql2", ...inject("packedPackages").map(({ name }) => name)];
  const dependencies = Object.fromEntries(names.map((name) => [name, "*"]));
  fileWith("package.json", JSON.stringify({ dependencies }));
});

/** Listens until the test ends, and returns the host and port. */
async function listen(setUp: SetUp, upstream: URL, serverNames: Set<string>): Promise<string> {
  const options: tls.TlsOptions = {
    cert: joined(setUp.server.cert),
    key: joined(setUp.server.key),
    ALPNProtocols: ["h2"],
    ciphers: "DEFAULT:@SECLEVEL=1",
    ...(setUp.client && { ca: joined(root.cert), requestCert: true }),
  };
  const target = { host: upstream.hostname, port: Number(upstream.port) };
  const listener = tls.createServer(options, (socket) => {
    if (socket.servername) serverNames.add(socket.servername);
    const next =
      upstream.protocol === "https:"
        ? tls.connect({ ...target, ALPNProtocols: ["h2"], rejectUnauthorized: false })
        : connect(target);
    pipeline(socket, next, socket, () => {});
  });
  await once(listener.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void listener.close());
  return `${setUp.host ?? "127.0.0.1"}:${(listener.address() as AddressInfo).port}`;
}

describe.skipIf(!etcd || !apiserver || !nomad || !bun || !deno)("every set-up", () => {
  if (!etcd || !apiserver || !nomad) return;
  let plane: testbed.ControlPlane;
  let cluster: testbed.Nomad;
  afterAll(() => Promise.all([plane?.close(), cluster?.close()]));
  beforeAll(async () => {
    plane = await testbed.startControlPlane({ server: apiserver, etcd });
    cluster = await testbed.startNomad({ server: nomad });
  });

  /** @param storeOf Undefined if the system's own client has no such setting. */
  async function expectResults(
    node: string,
    backend: string,
    upstream: string,
    storeOf: (setUp: SetUp, host: string) => Store | undefined,
  ): Promise<void> {
    const serverNames = new Set<string>();
    const stores: Record<string, Store> = {};
    const expected: Record<string, unknown> = {};
    for (const [name, usual] of Object.entries(setUps)) {
      const isRefused = node === deno?.path && refusedByDeno.has(name);
      const setUp = isRefused ? { ...usual, error: /not trusted|unable to verify/ } : usual;
      const store = storeOf(setUp, await listen(setUp, new URL(upstream), serverNames));
      if (store === undefined) continue;
      stores[name] = store;
      expected[name] = expect.stringMatching(setUp.error ?? /^opened$/);
    }
    const args = [backend, fileWith("stores.json", JSON.stringify(stores))];
    const { output } = await openWith(node, args, { SSL_CERT_FILE: ofSystem.cert });
    // A warning, such as Node's about an IP address as server name, would come after this line.
    expect(output.trimEnd().split("\n"), output).toHaveLength(1);
    expect(JSON.parse(output)).toEqual(expected);
    expect([...serverNames].filter((name) => !/^[a-z.]+$/.test(name))).toEqual([]);
  }

  describe.each(runtimes)("on %s", (_, node) => {
    test("works with etcdctl's variables", async () => {
      await expectResults(
        node,
        "@engenho/backend-raft",
        plane.etcd.endpoints[0] ?? "",
        (setUp, host) => {
          if (setUp.serverName !== undefined) return undefined;
          const environment = {
            ETCDCTL_CACERT: setUp.ca,
            ETCDCTL_CERT: setUp.client?.cert,
            ETCDCTL_KEY: setUp.client?.key,
            ETCDCTL_INSECURE_SKIP_TLS_VERIFY: setUp.skipVerify && "true",
          };
          // The client tries its members again until the time is up.
          return { address: `etcds://${host}/tls?timeout=${setUp.error ? 10 : 60}s`, environment };
        },
      );
    });

    test("works with nomad's variables", async () => {
      await expectResults(node, "@engenho/backend-nomad", cluster.address, (setUp, host) => {
        const path = mkdtempSync(join(directory, "authorities-"));
        mkdirSync(join(path, "below"));
        copyFileSync(sibling.cert, join(path, "first.pem"));
        copyFileSync(intermediate.cert, join(path, "below/second.crt"));
        const environment = {
          NOMAD_ADDR: `https://${host}`,
          ...(setUp.client ? { NOMAD_CAPATH: path } : { NOMAD_CACERT: setUp.ca }),
          NOMAD_CLIENT_CERT: setUp.client?.cert,
          NOMAD_CLIENT_KEY: setUp.client?.key,
          NOMAD_TLS_SERVER_NAME: setUp.serverName,
          NOMAD_SKIP_VERIFY: setUp.skipVerify ? "1" : "false",
        };
        return { address: "nomad:?timeout=60s", environment };
      });
    });

    test("works with a kubeconfig", async () => {
      await expectResults(node, "@engenho/backend-kube", plane.endpoint, (setUp, host) => {
        const settings = {
          // With a TLS setting, kubectl needs no scheme.
          server: setUp.skipVerify ? host : `https://${host}`,
          "certificate-authority": setUp.ca,
          "tls-server-name": setUp.serverName,
          "insecure-skip-tls-verify": setUp.skipVerify,
        };
        const { cert, key } = setUp.client ?? {};
        const config = {
          "current-context": "a",
          clusters: [{ name: "a", cluster: settings }],
          users: [
            {
              name: "a",
              user: { token: plane.token, "client-certificate": cert, "client-key": key },
            },
          ],
          contexts: [{ name: "a", context: { cluster: "a", user: "a" } }],
        };
        const KUBECONFIG = fileWith(`kubeconfig-${host.split(":")[1]}`, JSON.stringify(config));
        return { address: "kube:?kinds=ConfigMap&timeout=60s", environment: { KUBECONFIG } };
      });
    });
  });
});

// mysql2 gives Node no name for an IP address. Node then checks the certificate against the
// socket's private `_host`, which the SDK sets.
describe.skipIf(!mysql)("the login of a SQL plugin", () => {
  if (!mysql) return;
  let database: testbed.Mysql;
  afterAll(() => database?.close());
  beforeAll(async () => {
    const hosts = "DNS:localhost,IP:192.0.2.1";
    const { cert, key } = issue(directory, { name: "sql", issuer: root, hosts });
    const settings = [`--ssl-ca=${root.cert}`, `--ssl-cert=${cert}`, `--ssl-key=${key}`];
    database = await testbed.startMysql(mysql, settings);
    const template = "node_modules/@engenho/conformance/templates/sql/src/plugin.ts";
    copyFileSync(join(directory, template), join(directory, "sql-plugin.mts"));
  });

  test.for(runtimes)("checks the certificate's name on %s", async ([, node]) => {
    const storeAt = (host: string, parameters = ""): Store => ({
      address: `my-backend://root@${host}:${database.port}/shop?tls&ca=${root.cert}${parameters}`,
      environment: {},
    });
    const stores = {
      "its name": storeAt("localhost"),
      "its address as server name": storeAt("127.0.0.1", "&tlsServerName=192.0.2.1"),
      "another address": storeAt("127.0.0.1"),
      "another address as server name": storeAt("localhost", "&tlsServerName=192.0.2.2"),
    };
    const args = ["./sql-plugin.mts", fileWith("stores.json", JSON.stringify(stores))];
    const { code, output } = await openWith(node, args);
    expect(code, output).toBe(0);
    expect(JSON.parse(output)).toEqual({
      "its name": "opened",
      "its address as server name": "opened",
      "another address": expect.stringMatching(otherHost),
      "another address as server name": expect.stringMatching(otherHost),
    });
  });
});
