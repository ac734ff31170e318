/** With TLS settings, no token goes in plain text to a server that has TLS. */

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { createServer as createTlsServer } from "node:tls";
import type { StoreBackend } from "@engenho/sdk";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { createNomadBackend, plugin } from "../src/index.ts";
import { listen } from "./proxy.ts";
import { failureOf, jobFile, type Sandbox, sandboxes, server } from "./support.ts";

const sandbox = sandboxes({ acl: true });

const tlsHandshake = 0x16;

/** Puts TLS in front of the cluster. It records plain text, and answers it as Nomad does. */
async function startTlsPort({ cluster }: Sandbox) {
  const directory = mkdtempSync(join(tmpdir(), "engenho-nomad-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const command =
    "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout key -out cert -subj /CN=nomad -addext subjectAltName=IP:127.0.0.1";
  execFileSync("openssl", command.split(" "), { cwd: directory, stdio: "pipe" });
  const [cert, key] = ["cert", "key"].map((name) => readFileSync(join(directory, name)));
  const port = Number(new URL(cluster.address).port);
  const secure = createTlsServer({ cert, key }, (client) =>
    pipeline(client, connect(port, "127.0.0.1"), client, () => {}),
  );
  const plain: string[] = [];
  const listener = createServer((socket) => {
    socket.on("error", () => {});
    socket.once("readable", () => {
      const first: Buffer = socket.read() ?? Buffer.alloc(0);
      if (first[0] === tlsHandshake) {
        socket.unshift(first);
        secure.emit("connection", socket);
        return;
      }
      plain.push(first.toString());
      socket.end(
        "HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n",
      );
    });
  });
  return { host: await listen(listener), NOMAD_CACERT: join(directory, "cert"), plain };
}

async function open(box: Sandbox, address: string, variables: object): Promise<StoreBackend> {
  const environment = {
    NOMAD_TOKEN: box.cluster.managementToken,
    NOMAD_NAMESPACE: box.namespace,
    ...variables,
  };
  const location = plugin.parse(`${address}?timeout=1m`, { base: ".", environment });
  const store = await location.open({ create: true, defaultNamespace: "default" });
  onTestFinished(() => store.close());
  return store;
}

test("the option tls is refused with an http address", async () => {
  const opened = createNomadBackend({ address: "http://127.0.0.1:1", tls: { serverName: "a" } });
  await expect(opened).rejects.toThrow(TypeError);
});

test("the option tls does not prevent a Unix socket", async () => {
  const opened = createNomadBackend({ address: "unix:///dev/null/api.sock", tls: {} });
  await expect(opened).rejects.toMatchObject({ code: "unavailable" });
});

describe.skipIf(server === undefined)("with TLS variables", () => {
  test("nomad://host uses TLS if NOMAD_ADDR names that server with https", async () => {
    const box = await sandbox();
    const { host, NOMAD_CACERT, plain } = await startTlsPort(box);
    const variables = { NOMAD_ADDR: `https://${host}/`, NOMAD_CACERT };
    const store = await open(box, `nomad://${host}`, variables);
    expect(await store.apply("hcl", jobFile("web"))).toMatchObject({ operation: "created" });
    expect(plain).toEqual([]);
  });

  test("a server with TLS that NOMAD_ADDR does not name so gets no credential", async () => {
    const box = await sandbox();
    const { host, NOMAD_CACERT, plain } = await startTlsPort(box);
    for (const [address, variables] of [
      [`nomad://${host}`, { NOMAD_CACERT, NOMAD_HTTP_AUTH: "ada:word" }],
      [`nomad://${host}`, { NOMAD_ADDR: "https://127.0.0.2:1" }],
      ["nomad:", { NOMAD_CACERT, NOMAD_ADDR: `http://${host}` }],
    ] as const) {
      expect(await failureOf(open(box, address, variables))).toMatchObject({
        code: "invalid_reference",
        reason: expect.stringContaining(`NOMAD_ADDR=https://${host}`),
      });
    }
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv("NOMAD_TOKEN", box.cluster.managementToken);
    vi.stubEnv("NOMAD_CACERT", NOMAD_CACERT);
    await expect(plugin.testing?.destroy(`nomad://${host}?scratch=a`)).rejects.toMatchObject({
      code: "invalid_reference",
    });
    expect(plain).toEqual(Array(4).fill(expect.not.stringMatching(/token|authorization/i)));
  });

  test.for([{}, { NOMAD_ADDR: "https://127.0.0.1:1" }])(
    "a server without TLS still works if they are for another: %j",
    async (variables) => {
      const box = await sandbox();
      const address = box.cluster.address.replace("http", "nomad");
      const store = await open(box, address, { ...variables, NOMAD_CACERT: "missing" });
      expect(await store.apply("hcl", jobFile("web"))).toMatchObject({ operation: "created" });
    },
  );
});
