/** The calls that kube-apiserver sends to the etcd face. The figures are the server's CPU time. */

import { compactMethod, rangeMethod } from "../../../packages/etcd-face/src/protocol/messages.ts";
import { Client } from "../../../packages/etcd-face/test/client.ts";
import type { BenchCase } from "../../src/bench-case.ts";
import { command } from "../face/built-command.ts";
import { type Fixture, growthCase, type Operation, type Subject } from "./growth-case.ts";
import { bytesOf, configMap, nameOf, someNamespace } from "./objects.ts";
import { serveFilled } from "./served.ts";

interface Held extends Fixture {
  readonly client: Client;
}

const subject: Subject<Held> = {
  name: "etcd face",
  async open(shape, count) {
    const server = await serveFilled(command, "etcd-face", shape, count);
    const client = new Client(server.url);
    if ((await client.get(keyOf(nameOf(0)))) === undefined) throw new Error("the face is empty");
    return {
      client,
      cpuSeconds: () => server.cpuSeconds(),
      async [Symbol.asyncDispose]() {
        client[Symbol.dispose]();
        await server[Symbol.asyncDispose]();
      },
    };
  },
};

const rangeOf = (folder: string) => ({ key: `${folder}/`, rangeEnd: `${folder}0` });
const allMaps = rangeOf("/registry/configmaps");
const someMaps = rangeOf(`/registry/configmaps/${someNamespace}`);
const keyOf = (name: string): string => someMaps.key + name;

let writes = 0;

function put({ client }: Held, name: string): Promise<number> {
  const object = { ...configMap(name, someNamespace), data: { text: `${writes++}` } };
  return client.put(keyOf(name), bytesOf(object));
}

const update = (held: Held): Promise<number> => put(held, nameOf(0));
const create = (held: Held, call: number): Promise<number> => put(held, nameOf(`new-${call}`));
const remove = ({ client }: Held, call: number): Promise<number> =>
  client.delete(keyOf(nameOf(`new-${call}`)));

async function listPages(held: Held, afterPage?: typeof update): Promise<void> {
  const revision = await held.client.revision();
  for (let { key } = allMaps; ;) {
    const page = await held.client.call(rangeMethod, { ...allMaps, key, revision, limit: 500 });
    if (!page.more) return;
    key = `${page.kvs.at(-1)?.key}\0`;
    await afterPage?.(held);
  }
}

const operations: readonly Operation<Held>[] = [
  { name: "create", job: "constant", shape: "one kind", run: create },
  { name: "update", job: "constant", run: update },
  { name: "delete", job: "constant", before: create, run: remove },
  { name: "get", job: "constant", calls: 500, run: ({ client }) => client.get(keyOf(nameOf(0))) },
  {
    name: "a write and a namespace's list",
    job: "constant",
    async run(held) {
      await update(held);
      await held.client.call(rangeMethod, someMaps);
    },
  },
  {
    name: "first page, with the count",
    job: "constant",
    shape: "one kind",
    run: ({ client }) => client.call(rangeMethod, { ...allMaps, limit: 1 }),
  },
  { name: "list", job: "linear", run: ({ client }) => client.call(rangeMethod, allMaps) },
  { name: "all pages", job: "linear", shape: "one kind", run: (held) => listPages(held) },
  {
    name: "all pages, among writes",
    job: "linear",
    shape: "one kind",
    run: (held) => listPages(held, update),
  },
  {
    name: "a write and a resumed watch",
    job: "constant",
    async run(held) {
      const startRevision = await update(held);
      const watch = held.client.watch();
      watch.send({ create: { ...allMaps, startRevision } });
      while ((await watch.next()).events.length === 0);
      watch.stream.close();
    },
  },
  {
    name: "compaction after ten deletes",
    job: "constant",
    calls: 20,
    async run(held, call) {
      for (let number = call * 10; number < (call + 1) * 10; number++) {
        await create(held, number);
        await remove(held, number);
      }
      await held.client.call(compactMethod, { revision: await held.client.revision() });
    },
  },
];

export const etcdFaceCases: readonly BenchCase[] = operations.map((operation) =>
  growthCase(subject, operation),
);
