/** The peak memory under bursts. A case fails if a call does, or if a watch ends. */

import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { type ClientHttp2Stream, connect } from "node:http2";
import { createInterface } from "node:readline";
import { finished } from "node:stream/promises";
import { kubeApiserver, serverForTests, startControlPlaneOn } from "@engenho/testbed";
import type { BenchCase, Contestant } from "../../src/bench-case.ts";
import { Load } from "./load.ts";
import {
  faceOnPostgres,
  inParallel,
  postgresServer,
  reference,
  type Server,
  type ServerKind,
} from "./servers.ts";

const apiServer = await serverForTests(kubeApiserver);

type Burst = (server: Server, operations: number) => Promise<void>;
type Request = (method: string, path: string, body?: object) => Promise<ClientHttp2Stream>;

function throughApiServer(burst: (request: Request, operations: number) => Promise<void>): Burst {
  return async ({ url }, operations) => {
    if (apiServer === undefined) throw new Error("kube-apiserver is missing");
    const flags = [`--etcd-servers=${url}`, "--storage-media-type=application/json"];
    await using plane = await startControlPlaneOn(flags, { server: apiServer });
    const session = connect(plane.endpoint, { ca: plane.ca, maxSessionMemory: 1_024 });
    const request: Request = async (method, path, body) => {
      const stream = session.request({
        ":method": method,
        ":path": `/api/v1/namespaces/default/${path}`,
        authorization: `Bearer ${plane.token}`,
        "content-type": "application/json",
      });
      if (body !== undefined) stream.end(JSON.stringify(body));
      const [response] = (await once(stream, "response")) as [{ ":status": number }];
      if (response[":status"] > 201) throw new Error(`${method} ${path}: ${response[":status"]}`);
      return stream;
    };
    await burst(request, operations).finally(() => session.destroy());
  };
}

function drain(stream: ClientHttp2Stream): Promise<void> {
  return finished(stream.resume());
}

/** kube-apiserver has no cache for Events, so each list reaches the server. */
async function listEvents(request: Request, count: number): Promise<void> {
  const event = { involvedObject: { namespace: "default" }, message: "x".repeat(30_000) };
  await inParallel(16, count, (client, index) =>
    request("POST", "events", { ...event, metadata: { name: `e-${client}-${index}` } }).then(drain),
  );
  await inParallel(12, 12, () => request("GET", "events").then(drain));
}

async function updateSecrets(request: Request, count: number): Promise<void> {
  const write = (name: string, isNew: boolean): Promise<void> => {
    const secret = { metadata: { name }, data: { a: randomBytes(300_000).toString("base64") } };
    return request(isNew ? "POST" : "PUT", isNew ? "secrets" : `secrets/${name}`, secret).then(
      drain,
    );
  };
  const watch = await request("GET", "secrets?watch=true&fieldSelector=metadata.name=last");
  await inParallel(32, Math.min(32, count), (client) => write(`s-${client}`, true));
  await inParallel(32, count, (client) => write(`s-${client}`, false));
  await write("last", true);
  for await (const line of createInterface(watch)) if (line.startsWith('{"type":"ADDED"')) return;
  throw new Error("the watch of Secrets has ended");
}

async function listKeys(server: Server, count: number): Promise<void> {
  using load = new Load(server);
  await load.update(128, count, Infinity);
  await inParallel(8, 8, async () => {
    if ((await load.list(0)) !== count) throw new Error("a list is incomplete");
  });
  await load.update(1, 1);
}

function peakCase(name: string, count: number, burst: Burst): BenchCase {
  const peakOf = (kind: ServerKind): Contestant => ({
    name: kind.name,
    async open(operations) {
      await using server = await kind.start();
      await burst(server, operations);
      return { run: () => {}, bytes: server.peakResidentBytes() };
    },
  });
  return {
    name: `peak memory: ${name}`,
    measures: "memory",
    operations: { full: count, small: count, tiny: 4 },
    rounds: { full: 1, small: 1, tiny: 1 },
    subject: peakOf(faceOnPostgres),
    floor: peakOf(reference),
  };
}

export const peakCases: readonly BenchCase[] =
  apiServer === undefined || postgresServer === undefined
    ? []
    : [
        peakCase(
          "twelve lists of 30 MB through kube-apiserver",
          1_000,
          throughApiServer(listEvents),
        ),
        peakCase(
          "updates of 300 kB Secrets through kube-apiserver",
          300,
          throughApiServer(updateSecrets),
        ),
        peakCase("eight lists of all keys", 100_000, listKeys),
      ];
