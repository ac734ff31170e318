/** Servers that answer otherwise than assumed, and races that need exact timing. */

import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import { type AddressInfo, connect, type Server } from "node:net";
import { pipeline } from "node:stream";
import { createServer as createTlsServer } from "node:tls";
import { type Nomad, startNomad } from "@engenho/testbed";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { changeOf, type Job } from "../src/jobs/job.ts";
import { KnownJobs } from "../src/jobs/known-jobs.ts";
import { failureOf, jobFile, open, refOf } from "./support.ts";

let nomad: Nomad;
beforeEach(async () => void (nomad = await startNomad()));
afterEach(() => nomad.close());

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test.each([200, 404])("a web page with status %i is not taken for Nomad", async (status) => {
  const host = await listen(createServer((_, answer) => answer.writeHead(status).end("<html>")));
  expect(await failureOf(open({ address: `http://${host}` }))).toMatchObject({
    code: "unavailable",
    reason: expect.stringContaining("check the address"),
  });
});

test("requests and the event stream go over mutual TLS", async () => {
  const request = `req -x509 -newkey ed25519 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1 -keyout -`;
  const pem = execFileSync("openssl", request.split(" "), { stdio: "pipe" });
  const tls = { ca: pem, cert: pem, key: pem };
  const proxy = createTlsServer({ ...tls, requestCert: true }, (socket) => {
    pipeline(socket, connect(Number(new URL(nomad.address).port), "127.0.0.1"), socket, () => {});
  });
  const address = `https://${await listen(proxy)}`;
  const untrusting = open({ address, tls: { ...tls, ca: undefined as never } });
  await expect(untrusting).rejects.toThrow("self-signed certificate");
  const store = await open({ address, tls });
  expect(await store.apply("hcl", jobFile("web"))).toMatchObject({ operation: "created" });
});

test("a write that the server ignores is an error", async () => {
  const store = await open({ address: nomad.address });
  await store.apply("hcl", jobFile("web"));
  const { JobModifyIndex } = nomad.cluster().job("default", "web");
  vi.spyOn(nomad.cluster(), "register").mockReturnValue({ JobModifyIndex });
  const refusal = { code: "unsupported", outcome: "none" };
  expect(await failureOf(store.delete(refOf("web")))).toMatchObject(refusal);
  expect(await failureOf(store.apply("hcl", jobFile("web", " # new")))).toMatchObject(refusal);
});

test("a registration without an event is found by a reload", async () => {
  vi.spyOn(nomad.cluster().news, "emit").mockReturnValue(false);
  vi.spyOn(nomad.cluster(), "backlog").mockReturnValue([]);
  const store = await open({ address: nomad.address });
  const { ref, revision } = await store.apply("hcl", jobFile("web"));
  expect(await store.get(ref, "hcl")).toMatchObject({ revision });
});

test("a job that changes while the store is loaded is not left out", async () => {
  const cluster = nomad.cluster();
  const TaskGroups = [{ Name: "all", Count: 1, Tasks: [] }];
  const job = { ID: "web", TaskGroups, Meta: { engenho_store: "engenho" } };
  cluster.register({ Job: job }, "default");
  const source = cluster.source.bind(cluster);
  vi.spyOn(cluster, "source").mockImplementationOnce((...asked) => {
    cluster.register({ Job: { ...job, Priority: 70 } }, "default");
    return source(...asked);
  });
  expect((await open({ address: nomad.address })).resourceCount()).toBe(1);
});

test("a write is not waited for once a later list lacks its job", () => {
  const known = new KnownJobs();
  known.reset(20);
  expect([19, 21].map((index) => known.hasPassed({ ID: "web" }, index))).toEqual([true, false]);
});

test.each(["URL", "Url"])("the link of a registration is read from %s", (name) => {
  const job = { UI: { Links: [{ Label: "engenho", [name]: "#1" }] } };
  expect(changeOf(job as unknown as Job)).toBe("1");
});
