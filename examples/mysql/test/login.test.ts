/** TLS, Unix sockets and first opens, through each client library. */

import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePorts } from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type Database, names, open, patiently, put, systems } from "./support.ts";

const directory = mkdtempSync(join(tmpdir(), "mysql-example-"));
afterAll(() => rmSync(directory, { recursive: true }));
const cert = join(directory, "server.crt");
const key = join(directory, "server.key");

for (const { name, plugin, server, start, createHolder } of systems) {
  describe.skipIf(server === undefined)(`on ${name}`, () => {
    let database: Database;
    beforeAll(async () => {
      const request = `req -x509 -newkey rsa:2048 -nodes -keyout server.key -out server.crt -subj /CN=db -addext subjectAltName=IP:127.0.0.1`;
      execFileSync("openssl", request.split(" "), { cwd: directory, stdio: "pipe" });
      if (server !== undefined) database = await start(server, { cert, key });
    });
    afterAll(() => database.close());

    test("handles that create the tables at the same time all get one store", async () => {
      const ids = ["a", "b", "c", "d", "e", "f"];
      await Promise.all(ids.map(async (id) => await put(await open(plugin, database.address), id)));
      expect(await names(await open(plugin, database.address))).toEqual(ids);
    });

    test("TLS and a Unix socket lead to the same store", async () => {
      const [unusedPort] = await freePorts(1);
      const local = `${database.address.replace(/:\d+/, `:${unusedPort}`)}?socket=${database.socketPath}`;
      await put(await open(plugin, `${database.address}?store=both&tls=true&ca=${cert}`), "a");
      expect(await names(await open(plugin, `${local}&store=both`))).toEqual(["a"]);
    });

    test("a certificate from an unknown authority is refused", async () => {
      await expect(open(plugin, `${database.address}?tls=true`)).rejects.toThrow(/self-signed/);
    });

    test("a certificate for another name is refused", async () => {
      const address = `${database.address.replace("127.0.0.1", "localhost")}?tls=true&ca=${cert}`;
      await expect(open(plugin, address)).rejects.toThrow(/does not match/);
    });

    test("a client certificate reaches the server, also while its key's file is missing", async () => {
      await database.sql(createHolder);
      const address = `${database.address.replace(/\w+@/, "holder@")}?store=held&tls&ca=${cert}`;
      await expect(open(plugin, address)).rejects.toMatchObject({ code: "permission_denied" });
      copyFileSync(key, `${key}.copy`);
      const store = await open(plugin, `${address}&cert=${cert}&key=${key}.copy`);
      await put(store, "a");
      rmSync(`${key}.copy`);
      await database.restart();
      await expect.poll(() => put(store, "b"), patiently).toBeDefined();
    });

    // An uncaught exception fails the run.
    test("a login that ends within the TLS handshake does not crash the process", async () => {
      const handshakeStart = Buffer.of(0x16, 0x03, 0x01);
      let isInHandshake = false;
      await using relay = createServer((client) => {
        const upstream = connect(database.port, "127.0.0.1").on("error", () => {});
        client.on("error", () => {}).on("close", () => upstream.destroy());
        upstream.pipe(client);
        client.on("data", (chunk: Buffer) => {
          if (chunk.includes(handshakeStart)) isInHandshake = true;
          else upstream.write(chunk);
        });
      });
      await once(relay.listen(0, "127.0.0.1"), "listening");
      const address = database.address.replace(/:\d+/, `:${(relay.address() as AddressInfo).port}`);
      const opening = open(plugin, `${address}?tls&ca=${cert}`);
      await expect(opening).rejects.toMatchObject({ code: "unavailable" });
      expect(isInHandshake).toBe(true);
    });

    test("a missing database is not_found", async () => {
      const opening = open(plugin, `${database.address}_missing`);
      await expect(opening).rejects.toMatchObject({ code: "not_found" });
    });
  });
}
