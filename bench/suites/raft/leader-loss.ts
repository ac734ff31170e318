/**
 * Measures how long writes stall when the leader is killed, compared with plain clients in the same
 * rounds. Each round also checks that no acknowledged write was lost and that the history is
 * linearizable; a violation fails the run.
 */

import { createRaftBackend } from "@engenho/backend-raft";
import {
  checkLinearizability,
  checkWatches,
  HistoryRecorder,
  type ObservedEvent,
} from "@engenho/conformance";
import { etcd, type EtcdCluster, findServer, startEtcd } from "@engenho/testbed";
import type { BenchCase, Contestant, Trial } from "../../src/bench-case.ts";
import { byRound } from "../../src/fixtures.ts";
import { freshPrefix } from "./cluster.ts";
import { PlainClient } from "./plain-client.ts";

/** The writers in each party. There are several, so that one hung call does not stall the party. */
const CLIENTS = 8;
/** The number of writes that each party must complete before the kill, and again after it. */
const ENOUGH = 50;
const kind = "ConfigMap";
/** The deadlines of plain clients in milliseconds. The backend's default is 5 s. */
const plainDeadlines = { plain: 5_000, impatient: 1_000 };

/** Seconds without an acknowledged write. */
type Gaps = Readonly<Record<"backend" | keyof typeof plainDeadlines, number>>;

/** Counts acknowledged writes and tracks the longest gap between two of them. */
class Acknowledgements {
  count = 0;
  longest = 0;
  #last = performance.now();

  add(): void {
    const now = performance.now();
    this.longest = Math.max(this.longest, (now - this.#last) / 1000);
    this.#last = now;
    this.count++;
  }
}

/** A group of writers that runs until it is stopped, and then checks its results. */
interface Party {
  readonly acknowledged: Acknowledgements;
  write(isOver: () => boolean): Promise<void>;
  check(): Promise<void>;
  close(): Promise<void>;
}

async function openBackend(endpoints: readonly string[]): Promise<Party> {
  const store = await createRaftBackend({ endpoints, prefix: freshPrefix() });
  const recorder = new HistoryRecorder({ trouble: "told" });
  const acknowledged = new Acknowledgements();
  const events: ObservedEvent[] = [];
  const watch = await store.watch(kind, undefined, "yaml");
  const refOf = (id: number) => ({ kind, namespace: "default", name: `w${id}` });
  let final: string | undefined;
  let isComplete = (): void => {};
  const follow = async (): Promise<void> => {
    for await (const event of watch) {
      events.push(recorder.observe(store, event));
      if ("resource" in event && event.resource.ref.name === final) isComplete();
    }
  };
  const following = follow();
  return {
    acknowledged,
    write: async (isOver) => {
      const client = async (id: number): Promise<void> => {
        for (let i = 0; !isOver(); i++) {
          const { type } = await recorder.write(id, store, { ref: refOf(id), value: `${i}` });
          if (type === "created" || type === "replaced") acknowledged.add();
        }
      };
      await Promise.all(Array.from({ length: CLIENTS }, (_, id) => client(id)));
    },
    check: async () => {
      const complete = new Promise<void>((resolve) => void (isComplete = resolve));
      final = "last";
      const last = { kind, namespace: "default", name: final };
      await recorder.write(CLIENTS, store, { ref: last, value: "0" });
      for (let id = 0; id < CLIENTS; id++) await recorder.get(id, store, refOf(id));
      await complete;
      const linear = checkLinearizability(recorder.history);
      const watched = checkWatches(recorder.history, [{ name: "watch", events }]);
      if (linear.verdict === "illegal") throw new Error(linear.lines.join("\n"));
      if (watched.verdict === "illegal")
        throw new Error(watched.violations.flatMap(({ lines }) => lines).join("\n"));
    },
    close: async () => {
      await store.close();
      await following;
    },
  };
}

function openPlain(endpoints: readonly string[], deadlineMs: number): Party {
  const client = new PlainClient(endpoints, deadlineMs);
  const acknowledged = new Acknowledgements();
  const prefix = freshPrefix();
  const lasts = Array.from({ length: CLIENTS }, () => -1);
  return {
    acknowledged,
    write: async (isOver) => {
      const writer = async (id: number): Promise<void> => {
        for (let i = 0; !isOver(); i++) {
          if (!(await client.put(`${prefix}/${id}`, `${i}`))) continue;
          acknowledged.add();
          lasts[id] = i;
        }
      };
      await Promise.all(lasts.map((_, id) => writer(id)));
    },
    check: async () => {
      for (const [id, last] of lasts.entries()) {
        const found = Number(await client.get(`${prefix}/${id}`));
        if (!(found >= last)) throw new Error(`a plain client's write ${last} is lost: ${found}`);
      }
    },
    close: async () => client.close(),
  };
}

/** Kills the leader while all parties write, then restarts it. */
async function loseLeader(cluster: EtcdCluster, round: number): Promise<Gaps> {
  const { length } = cluster.endpoints;
  // Rotate the first endpoint, so that some rounds start at the leader and some at a follower.
  const first = (round + length) % length;
  const endpoints = [...cluster.endpoints.slice(first), ...cluster.endpoints.slice(0, first)];
  const backend = await openBackend(endpoints);
  const plain = openPlain(endpoints, plainDeadlines.plain);
  const impatient = openPlain(endpoints, plainDeadlines.impatient);
  const parties = [backend, plain, impatient];
  let isOver = false;
  /**
   * After the kill, each party stops at its goal. Otherwise fast parties would keep writing while
   * slow ones wait for their deadlines, and a member more than 5,000 writes behind takes minutes to
   * catch up ("too many requests").
   */
  let lastGoals: readonly number[] = [];
  const writing = parties.map((party, i) =>
    party.write(() => isOver || party.acknowledged.count >= (lastGoals[i] ?? Infinity)),
  );
  const goalsFromNow = (): readonly number[] =>
    parties.map(({ acknowledged }) => acknowledged.count + ENOUGH);
  const reached = async (goals: readonly number[]): Promise<void> => {
    while (parties.some(({ acknowledged }, i) => acknowledged.count < (goals[i] ?? 0)))
      await new Promise((resolve) => setTimeout(resolve, 10));
  };
  try {
    const leader = await cluster.leader();
    await reached(goalsFromNow());
    for (const { acknowledged } of parties) acknowledged.longest = 0;
    await leader.kill();
    lastGoals = goalsFromNow();
    await reached(lastGoals);
    isOver = true;
    await Promise.all(writing);
    await leader.start();
    await cluster.healthy();
    for (const party of parties) await party.check();
  } finally {
    isOver = true;
    for (const party of parties) await party.close();
  }
  return {
    backend: backend.acknowledged.longest,
    plain: plain.acknowledged.longest,
    impatient: impatient.acknowledged.longest,
  };
}

/** A separate cluster, because the other cases need theirs intact. */
const cluster = shared(async () => startEtcd({ server: await findServer(etcd), size: 3 }));
const roundOf = byRound((): { gaps?: Promise<Gaps> } => ({}));

function shared(start: () => Promise<EtcdCluster>) {
  let started: Promise<EtcdCluster> | undefined;
  let users = 0;
  return {
    open: (): Promise<EtcdCluster> => {
      users++;
      return (started ??= start());
    },
    close: async (): Promise<void> => {
      if (--users > 0) return;
      await (await started)?.close();
      started = undefined;
    },
  };
}

/** The first contestant to run in a round kills the leader for all of them. */
function contestant(of: keyof Gaps, name: string, note: string): Contestant {
  return {
    name,
    note,
    open: async (): Promise<Trial> => {
      const members = await cluster.open();
      let round = 0;
      let figure = Number.NaN;
      return {
        before: (present) => void (round = present),
        run: async () => {
          const present = roundOf(round);
          present.gaps ??= loseLeader(members, round);
          figure = (await present.gaps)[of];
        },
        figure: () => figure,
        close: cluster.close,
      };
    },
  };
}

export const leaderLoss: BenchCase = {
  name: "seconds without an acknowledged write after kill -9 of the leader",
  measures: "seconds",
  operations: { full: 1, small: 1, tiny: 1 },
  rounds: { full: 7, small: 3, tiny: 1 },
  subject: contestant(
    "backend",
    "etcd-raft backend, 8 writers",
    "is checked in each round for lost writes and for a linearizable history",
  ),
  floor: contestant(
    "plain",
    "grpc-js, 8 writers, deadlines of 5 s",
    "uses one channel to all members, lets grpc-js choose among them, and retries failed writes",
  ),
  peers: [
    contestant(
      "impatient",
      "grpc-js, 8 writers, deadlines of 1 s",
      "does the same, but abandons calls that the backend would wait for",
    ),
  ],
  bar: { atMost: 1.3 },
};
