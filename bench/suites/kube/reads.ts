/** Linearizable and cached reads, compared with plain GET requests for the same objects. */

import type { KubeBackendOptions } from "@engenho/backend-kube";
import { callAll } from "@engenho/sdk/internal";
import type { BenchCase, Contestant } from "../../src/bench-case.ts";
import { openRawClient } from "./raw-client.ts";
import { freshManifests, type Manifest, openStore } from "./server.ts";

const held = 200;

function* inTurn(items: readonly Manifest[], count: number): Generator<Manifest, void> {
  for (let i = 0; i < count; i++) yield items[i % items.length] as Manifest;
}

function getting(reads: NonNullable<KubeBackendOptions["reads"]>): Contestant {
  return {
    name: `Kubernetes backend, reads: "${reads}"`,
    open: async (operations) => {
      const store = await openStore({ reads });
      const manifests = freshManifests(held);
      await callAll(manifests, 32, ({ body }) => store.apply("json", body));
      return {
        run: () => callAll(inTurn(manifests, operations), 1, ({ ref }) => store.get(ref, "json")),
        close: () => store.close(),
      };
    },
  };
}

const plain: Contestant = {
  name: "node:http2: GET",
  open: async (operations) => {
    const client = await openRawClient();
    const manifests = freshManifests(held);
    await callAll(manifests, 32, ({ ref, body }) => client.apply(ref.name, body));
    return {
      run: () => callAll(inTurn(manifests, operations), 1, ({ ref }) => client.get(ref.name)),
      close: () => client.close(),
    };
  },
};

const shared = {
  measures: "rate",
  unit: "gets/s",
  operations: { full: 2_000, small: 200, tiny: 5 },
  rounds: { full: 5, small: 3, tiny: 1 },
  floor: plain,
} as const;

export const readCases: readonly BenchCase[] = [
  {
    ...shared,
    name: "linearizable gets, 1 client",
    subject: getting("linearizable"),
    bar: { atLeast: 0.9 },
  },
  {
    ...shared,
    name: "gets from memory, 1 client",
    subject: getting("read-your-writes"),
    bar: { atLeast: 50 },
  },
];
