/** An idle cluster. */

import { createBackend } from "@engenho/sdk";
import { etcd, ManualClock, serverForTests } from "@engenho/testbed";
import { expect, onTestFinished, test } from "vitest";
import { EtcdClient } from "../src/etcd/etcd-client.ts";
import type { WatchResponse } from "../src/etcd/messages.ts";
import { layoutOf } from "../src/layout.ts";
import { RaftDriver } from "../src/raft-driver.ts";
import { silentMs } from "./by-clock.ts";
import { configMap, contentOf, startCluster } from "./support.ts";

const server = await serverForTests(etcd);

/** A client that records each watch's start revision, progress requests and responses. */
class NotingClient extends EtcdClient {
  readonly begins: (bigint | undefined)[] = [];
  asked = 0;
  answered = 0;
  #stream: Awaited<ReturnType<EtcdClient["watch"]>> | undefined;

  /** Requests progress on the latest watch. */
  askWatch(): void {
    this.#stream?.write({ progress: {} });
  }

  override async watch(): ReturnType<EtcdClient["watch"]> {
    const stream = await super.watch();
    const write = stream.write.bind(stream);
    const read = stream[Symbol.asyncIterator].bind(stream) as () => AsyncIterator<WatchResponse>;
    const heard = this.#heard({ [Symbol.asyncIterator]: read });
    this.#stream = Object.assign(stream, {
      write: (request: Parameters<typeof write>[0]) => {
        if (request.create === undefined) this.asked++;
        else this.begins.push(request.create.startRevision);
        return write(request);
      },
      [Symbol.asyncIterator]: () => heard,
    });
    return this.#stream;
  }

  async *#heard(responses: AsyncIterable<WatchResponse>): AsyncGenerator<WatchResponse> {
    for await (const response of responses) {
      if (!response.created) this.answered++;
      yield response;
    }
  }
}

test.skipIf(server === undefined)(
  "keeps its watches, starts each stream at most twice, and gets no duplicate events",
  async () => {
    const cluster = await startCluster(server);
    const clock = new ManualClock();
    const client = new NotingClient({ endpoints: cluster.endpoints, timeoutMs: 5_000, clock });
    const driver = new RaftDriver(client, layoutOf("test"));
    // Linearizable reads would request progress too.
    const capabilities = { reads: "read-your-writes" } as const;
    const store = await createBackend(driver, { name: "quiet", clock, capabilities });
    onTestFinished(() => store.close());
    /** Waits longer than the stall timeout, while the watch answers every progress request. */
    const quiet = async (): Promise<void> => {
      for (let i = 0; i < 12; i++) {
        const { asked, answered } = client;
        await clock.move(silentMs);
        const least = client.asked > asked ? answered + 1 : answered;
        await expect.poll(() => client.answered).toBeGreaterThanOrEqual(least);
      }
    };
    // The latest revision is first the pointer's, then a resource's.
    await store.restore(new Uint8Array([0x80]));
    const received: string[] = [];
    const watch = await store.watch("ConfigMap", undefined, "json");
    const following = (async () => {
      for await (const event of watch) received.push(event.type);
    })();
    await expect.poll(() => client.begins).toHaveLength(2);
    await expect.poll(() => driver.diagnostics()["watchedEndpoint"]).not.toBeNull();
    // That watch starts at a future revision and gets no progress. The next one does, once it has
    // started.
    await clock.move(4 * silentMs);
    await expect.poll(() => client.begins).toHaveLength(3);
    const begins = [...client.begins];
    const [, toCome = 0n, last = 0n] = begins;
    expect(toCome).toBe(last + 1n);
    const { answered } = client;
    const answer = (): number => {
      client.askWatch();
      return client.answered;
    };
    await expect.poll(answer).toBeGreaterThan(answered);
    await quiet();
    await store.apply("json", configMap("one", "1"));
    await quiet();
    expect(client.begins).toEqual(begins);
    await store.apply("json", configMap("one", "2"));
    expect(await contentOf(store)).toEqual({ one: "2" });
    await expect.poll(() => received).toEqual(["bookmark", "added", "modified"]);
    expect(store.diagnostics()["feed"]).toMatchObject({ following: true });
    await watch.close();
    await following;
  },
);
