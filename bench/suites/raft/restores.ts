/** Restores, compared with writing the same values in plain transactions. */

import { createRaftBackend } from "@engenho/backend-raft";
import { encodeSnapshot, type LoadedEntry } from "@engenho/sdk";
import { callAll } from "@engenho/sdk/internal";
import type { BenchCase, Contestant } from "../../src/bench-case.ts";
import { byRound, envelopeOf, freshManifests } from "../../src/fixtures.ts";
import { endpoints, freshPrefix } from "./cluster.ts";
import { openRawStore } from "./raw-store.ts";

/** The backend's batch size and concurrency. */
const keysAtOnce = 128;
const transactionsAtOnce = 4;

/** The entries of a round, shared by both contestants. */
let count = 0;
const entriesInRound = byRound(() => freshEntries(count));

function freshEntries(number: number): readonly LoadedEntry[] {
  return freshManifests(number).map((each) => ({ ref: each.ref, envelope: envelopeOf(each) }));
}

const restoring: Contestant = {
  name: "etcd-raft backend, replacing a full store",
  open: async (operations) => {
    count = operations;
    const store = await createRaftBackend({
      endpoints: await endpoints(),
      prefix: freshPrefix(),
    });
    await store.restore(encodeSnapshot(freshEntries(operations)));
    let snapshot: Uint8Array = new Uint8Array();
    return {
      before: (round) => void (snapshot = encodeSnapshot(entriesInRound(round))),
      run: () => store.restore(snapshot),
      close: () => store.close(),
    };
  },
};

const transacting: Contestant = {
  name: `grpc-js: guarded transactions of ${keysAtOnce} puts, ${transactionsAtOnce} at once`,
  open: async () => {
    const store = await openRawStore();
    let requests: readonly Uint8Array[] = [];
    return {
      before: async (round) => {
        await store.clear();
        const entries = entriesInRound(round);
        const starts = Array.from(
          { length: Math.ceil(entries.length / keysAtOnce) },
          (_, i) => i * keysAtOnce,
        );
        requests = starts.map((start) => store.puts(entries.slice(start, start + keysAtOnce)));
      },
      run: () => callAll(requests, transactionsAtOnce, (request) => store.etcd.transact(request)),
      close: () => store.etcd.close(),
    };
  },
};

export const restoreCases: readonly BenchCase[] = [
  {
    name: "restore, 1 KB each",
    measures: "seconds",
    operations: { full: 20_000, small: 2_000, tiny: 200 },
    rounds: { full: 5, small: 3, tiny: 1 },
    subject: restoring,
    floor: transacting,
    bar: { atMost: 1.3 },
  },
];
