/** The latency from an apply to its event, compared with a plain watch of the same writes. */

import { createRaftBackend } from "@engenho/backend-raft";
import type { BenchCase } from "../../src/bench-case.ts";
import { freshBodies } from "../../src/bodies.ts";
import { byRound } from "../../src/fixtures.ts";
import { latencyCases, type Watched } from "../../src/latency-cases.ts";
import { endpoints, freshPrefix } from "./cluster.ts";
import { openPlainWatch } from "./plain-watch.ts";

async function openWatched(operations: number): Promise<Watched> {
  const members = await endpoints();
  const [endpoint = ""] = members;
  const prefix = freshPrefix();
  const store = await createRaftBackend({ endpoints: members, prefix });
  const plain = await openPlainWatch({ endpoint, key: `${prefix}/`, end: `${prefix}0` });
  let heard = (): void => {};
  const watch = await store.watch("Pod", undefined, "native");
  const follow = async (): Promise<void> => {
    for await (const { type } of watch) if (type === "added") heard();
  };
  const following = follow();
  const measure = byRound(async () => {
    const began: bigint[] = [];
    const ended: bigint[] = [];
    for (const { bytes } of freshBodies(operations)) {
      const hearing = new Promise<void>((resolve) => {
        heard = () => {
          ended.push(process.hrtime.bigint());
          resolve();
        };
      });
      began.push(process.hrtime.bigint());
      await Promise.all([store.apply("native", bytes), hearing]);
    }
    const secondsUntil = (times: readonly bigint[]): readonly number[] =>
      times.map((time, i) => Number(time - (began[i] ?? time)) / 1e9);
    return {
      backend: secondsUntil(ended),
      plain: secondsUntil(await plain.heard(operations)),
    };
  });
  return {
    measure,
    close: async () => {
      await plain.close();
      await store.close();
      await following;
    },
  };
}

export const watchCases: readonly BenchCase[] = latencyCases(
  {
    names: {
      subject: "etcd-raft backend, for await (const event of watch)",
      floor: "grpc-js: a watch of the same keys, on a thread of its own",
    },
    open: openWatched,
  },
  [
    [0.5, 1.2],
    [0.99, 1.5],
  ],
);
