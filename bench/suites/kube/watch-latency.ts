/** The latency from an apply to its event, compared with a plain watch of the same writes. */

import type { BenchCase } from "../../src/bench-case.ts";
import { byRound } from "../../src/fixtures.ts";
import { latencyCases, type Watched } from "../../src/latency-cases.ts";
import { openRawClient } from "./raw-client.ts";
import { freshManifests, openStore } from "./server.ts";

async function openWatched(operations: number): Promise<Watched> {
  const name = crypto.randomUUID();
  const store = await openStore({ store: name });
  const client = await openRawClient();
  const watch = await store.watch("ConfigMap", undefined, "json");
  const plain = await client.watch(name);
  const heard = { backend: (): void => {}, plain: (): void => {} };
  const following = (async () => {
    for await (const { type } of watch) if (type === "added") heard.backend();
  })();
  plain.setEncoding("utf8").on("data", (text: string) => {
    if (text.includes('"type":"ADDED"')) heard.plain();
  });
  const measure = byRound(async () => {
    const latencies = { backend: [] as number[], plain: [] as number[] };
    for (const { body } of freshManifests(operations)) {
      const began = performance.now();
      const hear = (of: keyof typeof latencies): Promise<void> =>
        new Promise((resolve) => {
          heard[of] = () => {
            latencies[of].push((performance.now() - began) / 1_000);
            resolve();
          };
        });
      await Promise.all([hear("backend"), hear("plain"), store.apply("json", body)]);
    }
    return latencies;
  });
  return {
    measure,
    close: async () => {
      client.close();
      await store.close();
      await following;
    },
  };
}

export const watchCases: readonly BenchCase[] = latencyCases(
  {
    names: {
      subject: "Kubernetes backend, for await (const event of watch)",
      floor: "node:http2: a watch of the same objects",
    },
    open: openWatched,
  },
  [[0.5, 1.2]],
);
