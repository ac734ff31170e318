/** The etcd example's `watch`, compared with the same objects under the default polling. */

import { setTimeout as sleep } from "node:timers/promises";
import type { StoreBackend } from "@engenho/sdk";
import {
  createObjectStoreBackend,
  type ObjectStore,
  type ServerObjects,
} from "@engenho/sdk/object-store";
import { etcd, findServer, serverForTests, startEtcd } from "@engenho/testbed";
import { spreadOf } from "@engenho/sdk/internal";
import { plugin } from "../../examples/etcd-log/src/plugin.ts";
import type { BenchCase, Contestant, Trial } from "../src/bench-case.ts";
import { freshManifests } from "../src/fixtures.ts";

const server = await serverForTests(etcd);

/** The SDK's private hook to a store's objects. A plugin has no switch for its `watch`. */
const objectsKey = Symbol.for("engenho.backend.objectStore");

const pollMs = 1_000;

/** After a change, a handle polls faster for about this long. */
const quietMs = 2_000;

interface Handles {
  readonly writer: StoreBackend;
  /** Opens another handle, which reports each request but the watch. */
  openReader(onRequest?: () => void): Promise<StoreBackend>;
  close(): Promise<void>;
}

async function start(hasWatch: boolean): Promise<Handles> {
  const cluster = await startEtcd({ server: await findServer(etcd) });
  const address = `${cluster.endpoints[0]?.replace("http", "etcd-log")}/shop`;
  const location = plugin.parse(address, { base: ".", environment: {} });
  const writer = await location.open({ create: true, defaultNamespace: "default" });
  const objects = Reflect.get(writer, objectsKey) as ServerObjects;
  return {
    writer,
    openReader(onRequest) {
      function counted<T>(request: T): T {
        onRequest?.();
        return request;
      }
      const own: ObjectStore = {
        list: (after, signal) => counted(objects.list(after, signal)),
        get: (key, signal) => counted(objects.get(key, signal)),
        create: (key, bytes, signal) => counted(objects.create(key, bytes, signal)),
        remove: (keys, signal) => counted(objects.remove(keys, signal)),
      };
      const watch = hasWatch ? objects.watch?.bind(objects) : undefined;
      return createObjectStoreBackend(own, { name: "reader", watch });
    },
    async close() {
      await writer.close();
      await cluster.close();
    },
  };
}

async function delivering(handles: Handles, operations: number): Promise<Trial> {
  const reader = await handles.openReader();
  const kind = freshManifests(1)[0]?.ref.kind ?? "";
  const events = (await reader.watch(kind, undefined, "yaml"))[Symbol.asyncIterator]();
  async function added(): Promise<void> {
    while ((await events.next()).value.type !== "added");
  }
  let seconds: number[] = [];
  return {
    async run() {
      seconds = [];
      for (const [index, { bytes }] of freshManifests(operations).entries()) {
        // The writes are spread evenly over the time between two polls.
        await sleep(quietMs + (pollMs * (index + 0.5)) / operations);
        const began = performance.now();
        const arrival = added().then(() => (performance.now() - began) / 1_000);
        await handles.writer.apply("yaml", bytes);
        seconds.push(await arrival);
      }
    },
    figure: () => spreadOf(seconds).median,
    async close() {
      await reader.close();
      await handles.close();
    },
  };
}

function idling(handles: Handles, seconds: number): Trial {
  let requests = 0;
  return {
    async run() {
      await using _ = await handles.openReader(() => requests++);
      // The count starts and ends halfway between two polls.
      await sleep(pollMs / 2);
      requests = 0;
      await sleep(seconds * 1_000);
    },
    figure: () => (60 * requests) / seconds,
    close: () => handles.close(),
  };
}

function contestants(trialOf: (handles: Handles, operations: number) => Trial | Promise<Trial>): {
  readonly subject: Contestant;
  readonly floor: Contestant;
} {
  const contestant = (name: string, hasWatch: boolean): Contestant => ({
    name,
    open: async (operations) => await trialOf(await start(hasWatch), operations),
  });
  return { subject: contestant("with watch", true), floor: contestant("only polling", false) };
}

const all: readonly BenchCase[] = [
  {
    name: "from an apply to another handle's event",
    measures: "seconds",
    operations: { full: 5, small: 3, tiny: 1 },
    rounds: { full: 3, small: 1, tiny: 1 },
    ...contestants(delivering),
    bar: { atMost: 0.1 },
  },
  {
    name: "requests of an idle handle",
    measures: "rate",
    unit: "requests/min",
    operations: { full: 8, small: 4, tiny: 2 },
    rounds: { full: 3, small: 1, tiny: 1 },
    isWarm: true,
    ...contestants(idling),
    bar: { atMost: 1 },
  },
];

export const cases: readonly BenchCase[] = server === undefined ? [] : all;
