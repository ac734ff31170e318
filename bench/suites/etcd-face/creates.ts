/** ConfigMap creates through a real kube-apiserver, which stores JSON on both servers. */

import { once } from "node:events";
import { connect } from "node:http2";
import { kubeApiserver, serverForTests, startControlPlaneOn } from "@engenho/testbed";
import type { BenchCase, Contestant } from "../../src/bench-case.ts";
import {
  configMap,
  face,
  faceOnPostgres,
  inParallel,
  postgresServer,
  reference,
  type ServerKind,
} from "./servers.ts";

const server = await serverForTests(kubeApiserver);

function creating(kind: ServerKind, clients: number): Contestant {
  return {
    name: kind.name,
    async open(operations) {
      if (server === undefined) throw new Error("kube-apiserver is missing");
      const storage = await kind.start();
      const flags = [`--etcd-servers=${storage.url}`, "--storage-media-type=application/json"];
      const plane = await startControlPlaneOn(flags, { server });
      const session = connect(plane.endpoint, { ca: plane.ca });
      const headers = {
        ":method": "POST",
        ":path": "/api/v1/namespaces/default/configmaps",
        authorization: `Bearer ${plane.token}`,
        "content-type": "application/json",
      };
      let created = 0;
      const create = async (): Promise<void> => {
        const stream = session.request(headers).end(configMap(`map-${created++}`));
        const [response] = (await once(stream, "response")) as [{ ":status": number }];
        stream.resume();
        if (response[":status"] !== 201) throw new Error(`HTTP ${response[":status"]}`);
      };
      return {
        run: () => inParallel(clients, operations, create),
        after: () => storage.idle(),
        async close() {
          session.destroy();
          await plane.close();
          await storage[Symbol.asyncDispose]();
        },
      };
    },
  };
}

function createCase(kind: ServerKind, clients: number, atLeast: number): BenchCase {
  const where = kind === faceOnPostgres ? " on PostgreSQL" : "";
  return {
    name: `ConfigMap creates through kube-apiserver${where}, ${clients} at once`,
    measures: "rate",
    unit: "creates/s",
    operations: { full: clients === 1 ? 500 : 1_500, small: 500, tiny: 4 },
    rounds: { full: 5, small: 3, tiny: 1 },
    subject: creating(kind, clients),
    floor: creating(reference, clients),
    bar: { atLeast },
  };
}

const postgresCases =
  postgresServer === undefined
    ? []
    : [createCase(faceOnPostgres, 1, 0.7), createCase(faceOnPostgres, 32, 0.9)];

export const createCases: readonly BenchCase[] =
  server === undefined
    ? []
    : [createCase(face, 1, 0.9), createCase(face, 32, 0.9), ...postgresCases];
