/**
 * Applies by one client and by many, compared with plain server-side applies over one connection.
 */

import { encodeEnvelope } from "@engenho/sdk";
import { callAll } from "@engenho/sdk/internal";
import type { BenchCase, Contestant } from "../../src/bench-case.ts";
import { openRawClient } from "./raw-client.ts";
import { freshManifests, type Manifest, openStore } from "./server.ts";

function applying(clients: number): Contestant {
  return {
    name: "Kubernetes backend",
    open: async (operations) => {
      const store = await openStore();
      let manifests: readonly Manifest[] = [];
      return {
        before: () => void (manifests = freshManifests(operations)),
        run: () => callAll(manifests, clients, ({ body }) => store.apply("json", body)),
        close: () => store.close(),
      };
    },
  };
}

function patching(clients: number): Contestant {
  return {
    name: "node:http2: server-side applies",
    open: async (operations) => {
      const client = await openRawClient();
      let manifests: readonly Manifest[] = [];
      return {
        before: () => void (manifests = freshManifests(operations)),
        run: () => callAll(manifests, clients, ({ ref, body }) => client.apply(ref.name, body)),
        close: () => client.close(),
      };
    },
  };
}

/** Measures the server's share of a store's overhead. */
function patchingMarked(clients: number): Contestant {
  return {
    name: "node:http2: with marks and a watch",
    note: "sends a label and annotations as large as the store's, and receives each event without parsing it",
    open: async (operations) => {
      const client = await openRawClient();
      const store = crypto.randomUUID();
      (await client.watch(store)).resume();
      let manifests: readonly Manifest[] = [];
      return {
        before: () =>
          void (manifests = freshManifests(operations).map((one) => marked(one, store))),
        run: () => callAll(manifests, clients, ({ ref, body }) => client.apply(ref.name, body)),
        close: () => client.close(),
      };
    },
  };
}

function marked({ ref, body }: Manifest, store: string): Manifest {
  const object = JSON.parse(Buffer.from(body).toString()) as { readonly metadata: object };
  const envelope = Buffer.from(encodeEnvelope({ ref, format: "json", payload: body }));
  Object.assign(object.metadata, {
    labels: { "engenho.dev/store": store },
    annotations: {
      "engenho.dev/applied": envelope.toString("base64"),
      "engenho.dev/revision": ref.name,
    },
  });
  return { ref, body: Buffer.from(JSON.stringify(object)) };
}

function writing(clients: number, operations: BenchCase["operations"]): BenchCase {
  return {
    name: `applies of 256 bytes, ${clients} ${clients === 1 ? "client" : "clients"}`,
    measures: "rate",
    unit: "applies/s",
    operations,
    rounds: { full: 5, small: 3, tiny: 1 },
    subject: applying(clients),
    floor: patching(clients),
    peers: [patchingMarked(clients)],
  };
}

export const writeCases: readonly BenchCase[] = [
  writing(1, { full: 500, small: 100, tiny: 5 }),
  writing(64, { full: 1_280, small: 256, tiny: 64 }),
];
