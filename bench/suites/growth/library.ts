/** The operations of a store, in this process. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createFsBackend } from "@engenho/backend-fs";
import { createPostgresBackend } from "@engenho/backend-postgres";
import { createRaftBackend } from "@engenho/backend-raft";
import {
  createInMemoryBackend,
  type Cursor,
  type ListOptions,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import { startPostgres } from "@engenho/testbed";
import type { BenchCase } from "../../src/bench-case.ts";
import { postgresServer, realEtcd, reference } from "../etcd-face/servers.ts";
import { makeDirectory } from "../fs/directories.ts";
import { type Fixture, growthCase, type Operation, type Subject } from "./growth-case.ts";
import {
  bytesOf,
  configMap,
  nameOf,
  type Shape,
  snapshotFileOf,
  someNamespace,
} from "./objects.ts";

interface Held extends Fixture {
  store: StoreBackend;
  readonly snapshot: Uint8Array;
  /** Opens the store's location again. */
  readonly connect: () => Promise<StoreBackend>;
  cursor?: Cursor;
}

/** Sets up a location, and returns how to open it. */
type Locate = (stack: AsyncDisposableStack) => Promise<Held["connect"]>;

function subjectOf(name: string, locate: Locate): Subject<Held> {
  return {
    name,
    async open(shape, count) {
      const stack = new AsyncDisposableStack();
      const connect = await locate(stack);
      const held: Held = {
        store: await connect(),
        snapshot: readFileSync(snapshotFileOf(shape, count)),
        connect,
        cpuSeconds() {
          // Other threads also collect the garbage of the other store.
          const { user, system } = process.threadCpuUsage();
          return (user + system) / 1e6;
        },
        [Symbol.asyncDispose]: () => stack.disposeAsync(),
      };
      stack.defer(() => held.store.close());
      await held.store.restore(held.snapshot);
      return held;
    },
  };
}

const existing: ResourceRef = { kind: "ConfigMap", name: nameOf(0), namespace: someNamespace };

let updates = 0;

function update({ store }: Held): Promise<unknown> {
  const changed = { ...configMap(existing.name, someNamespace), data: { text: `${updates++}` } };
  return store.apply("json", bytesOf(changed));
}

function create({ store }: Held, call: number): Promise<unknown> {
  return store.apply("json", bytesOf(configMap(nameOf(`new-${call}`), someNamespace)));
}

function remove({ store }: Held, call: number): Promise<unknown> {
  return store.delete({ ...existing, name: nameOf(`new-${call}`) });
}

async function listPages(held: Held, afterPage?: (held: Held) => Promise<unknown>): Promise<void> {
  for (let options: ListOptions = { limit: 500 }; ;) {
    const { items, more } = await held.store.list("ConfigMap", undefined, "json", options);
    const last = items.at(-1);
    if (more !== true || last === undefined) return;
    options = { ...options, after: last.ref };
    await afterPage?.(held);
  }
}

/** Reads a watch up to its first bookmark. */
async function replay(held: Held, namespace: string | undefined, since?: Cursor): Promise<void> {
  const options = since === undefined ? {} : { since };
  for await (const event of await held.store.watch("ConfigMap", namespace, "json", options)) {
    if (event.type !== "bookmark") continue;
    held.cursor = event.cursor;
    return;
  }
}

async function afterUpdate(held: Held, read: () => Promise<unknown>): Promise<void> {
  await update(held);
  await read();
}

const pagesAmongWrites = (shape: Shape): Operation<Held> => ({
  name: "all pages, among writes",
  job: "linear",
  shape,
  run: (held) => listPages(held, update),
});

/** A thread's CPU time can advance in steps of 4 ms, so quick operations need many calls. */
const inMemory: readonly Operation<Held>[] = [
  { name: "create", job: "constant", calls: 1_000, run: create },
  { name: "update", job: "constant", calls: 2_000, run: update },
  { name: "delete", job: "constant", calls: 2_000, before: create, run: remove },
  { name: "get", job: "constant", calls: 20_000, run: ({ store }) => store.get(existing, "json") },
  { name: "kinds", job: "constant", calls: 20_000, run: async ({ store }) => store.kinds?.() },
  {
    name: "diagnostics",
    job: "constant",
    calls: 20_000,
    run: async ({ store }) => store.diagnostics(),
  },
  {
    name: "a write and a namespace's list",
    job: "constant",
    calls: 2_000,
    run: (held) => afterUpdate(held, () => held.store.list("ConfigMap", someNamespace, "json")),
  },
  {
    name: "a write and a page",
    job: "constant",
    calls: 2_000,
    run: (held) =>
      afterUpdate(held, () => held.store.list("ConfigMap", undefined, "json", { limit: 50 })),
  },
  { name: "list", job: "linear", run: ({ store }) => store.list("ConfigMap", undefined, "json") },
  {
    name: "list by label",
    job: "linear",
    calls: 20,
    run: ({ store }) => store.list("ConfigMap", undefined, "json", { labelSelector: "app=web" }),
  },
  { name: "all pages", job: "linear", run: (held) => listPages(held) },
  pagesAmongWrites("one kind"),
  pagesAmongWrites("one namespace"),
  { name: "watch of a kind", job: "linear", run: (held) => replay(held, undefined) },
  {
    name: "watch of a namespace",
    job: "constant",
    calls: 2_000,
    run: (held) => replay(held, someNamespace),
  },
  {
    name: "a write and a resumed watch",
    job: "constant",
    calls: 2_000,
    run: (held) => afterUpdate(held, () => replay(held, undefined, held.cursor)),
  },
  { name: "snapshot", job: "linear", run: ({ store }) => store.snapshot() },
  {
    name: "restore into a new store",
    job: "linear",
    async run({ connect, snapshot }) {
      await using store = await connect();
      await store.restore(snapshot);
    },
  },
  {
    name: "restore of one change",
    job: "linear",
    run: (held) => afterUpdate(held, () => held.store.restore(held.snapshot)),
  },
];

/** Reads come from the same cache on every backend. */
const durable: readonly Operation<Held>[] = [
  { name: "create", job: "constant", calls: 100, run: create },
  {
    name: "close and open",
    job: "linear",
    isSlow: true,
    async run(held) {
      await held.store.close();
      held.store = await held.connect();
    },
  },
];

const memory = subjectOf("memory", async () => () => createInMemoryBackend());

const directory = subjectOf("directory", async () => {
  const root = join(makeDirectory(), "store");
  return () => createFsBackend({ root });
});

const postgres = subjectOf("PostgreSQL", async (stack) => {
  if (postgresServer === undefined) throw new Error("PostgreSQL is missing");
  const { address } = stack.use(await startPostgres(postgresServer));
  return () => createPostgresBackend({ address });
});

const etcd = subjectOf("etcd", async (stack) => {
  const { url } = stack.use(await reference.start());
  return () => createRaftBackend({ endpoints: [url], prefix: "growth", timeoutMs: 60_000 });
});

const backends = [directory, ...(postgresServer ? [postgres] : []), ...(realEtcd ? [etcd] : [])];

export const libraryCases: readonly BenchCase[] = [
  ...inMemory.map((operation) => growthCase(memory, operation)),
  ...backends.flatMap((backend) => durable.map((operation) => growthCase(backend, operation))),
];
