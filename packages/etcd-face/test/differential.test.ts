/**
 * Sends the same random calls to the face and to real etcd. The answers must agree, apart from the
 * numbers of revisions.
 */

import { createFsBackend } from "@engenho/backend-fs";
import type { Draft } from "@engenho/sdk/internal";
import { etcd, serverForTests, startEtcd } from "@engenho/testbed";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  compactMethod,
  type Compare,
  deleteMethod,
  grantMethod,
  type Operation,
  putMethod,
  rangeMethod,
  txnMethod,
  type WatchResponse,
} from "../src/protocol/messages.ts";
import { CallError, type Client, type WatchStream } from "./client.ts";
import { closedAfterTest, connectTo, memory, serve, temporaryDirectory } from "./support.ts";

const server = await serverForTests(etcd);
const stepCount = process.env["SOAK"] === "true" ? 30_000 : 1_500;

const key = fc.constantFrom(
  ...["a", "b", "a/b", "é"].map((name) => `/registry/pods/shop/${name}`),
  "/registry/pods/team/a",
  "/registry/minions/a",
  "/registry/pods/",
  "plain",
  "\xff\xff",
);
const keyOrNone = fc.oneof(
  { weight: 30, arbitrary: key },
  { weight: 1, arbitrary: fc.constant("") },
);
const rangeEnd = fc.oneof(
  fc.constantFrom("", "\0", "/registry/pods0", "/registry/pods/shop0"),
  key,
);
const value = fc
  .constantFrom("", "1", "2", '{"kind":"Pod"}', "\0\xff")
  .map((text) => Buffer.from(text));
/** How many revisions before the current one. A negative age is in the future. */
const age = fc.integer({ min: -2, max: 25 });
const optionalAge = fc.option(age, { nil: undefined, freq: 2 });
/** An index into the leases so far. Without one at that index, an unknown lease is used. */
const lease = fc.oneof(fc.constant(undefined), fc.nat(3));

const put = fc.record({ type: fc.constant("put"), value, lease, prevKv: fc.boolean() });
const deletion = fc.record({ type: fc.constant("delete"), prevKv: fc.boolean() });
const get = fc.record({ type: fc.constant("get"), age: optionalAge, keysOnly: fc.boolean() });
const operations = fc.array(fc.oneof(put, deletion, get), { maxLength: 1 });
const comparison = fc.record({
  target: fc.nat(4),
  result: fc.nat(3),
  version: fc.nat(3),
  age: optionalAge,
  value,
});

const step = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      call: fc.constant("single"),
      key: keyOrNone,
      operation: fc.oneof(put, put, deletion),
    }),
  },
  {
    weight: 8,
    arbitrary: fc.record({
      call: fc.constant("txn"),
      key,
      compare: fc.array(comparison, { maxLength: 2 }),
      success: operations,
      failure: operations,
    }),
  },
  {
    weight: 6,
    arbitrary: fc.record({
      call: fc.constant("range"),
      key: keyOrNone,
      rangeEnd,
      limit: fc.integer({ min: -1, max: 4 }),
      age: optionalAge,
      keysOnly: fc.boolean(),
      countOnly: fc.boolean(),
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      call: fc.constant("watch"),
      key: keyOrNone,
      rangeEnd,
      age: optionalAge,
      prevKv: fc.boolean(),
      filters: fc.subarray([0, 1]).map((list) => Uint8Array.from(list)),
    }),
  },
  { weight: 1, arbitrary: fc.record({ call: fc.constantFrom("compact", "grant"), age }) },
);

type Generated<T> = T extends fc.Arbitrary<infer Value> ? Value : never;
type Step = Generated<typeof step>;

/** One server. Each write adds one to both servers' revisions, so they differ by a constant. */
class Side {
  readonly #client: Client;
  /** This server's revision minus etcd's. */
  readonly #offset: number;
  readonly #leases: number[] = [];
  #revision: number;
  #compacted = 0;
  /** Watches stay open across later steps, so that they see changes as they happen. */
  #watch: WatchStream | undefined;

  constructor(client: Client, revision: number) {
    this.#client = client;
    this.#offset = revision - 1;
    this.#revision = revision;
  }

  async run(next: Step): Promise<unknown> {
    try {
      const answer = await this.#call(next);
      this.#revision = await this.#client.revision();
      return this.#normalized(answer);
    } catch (error) {
      if (!(error instanceof CallError)) throw error;
      return { status: error.status, message: error.message };
    }
  }

  async #call(next: Step): Promise<unknown> {
    const client = this.#client;
    switch (next.call) {
      case "single": {
        const request = this.#operation(next.key, next.operation);
        return request.put
          ? client.call(putMethod, request.put)
          : client.call(deleteMethod, request.delete ?? {});
      }
      case "txn":
        return client.call(txnMethod, {
          compare: next.compare.map((one) => this.#compare(next.key, one)),
          success: next.success.map((one) => this.#operation(next.key, one)),
          failure: next.failure.map((one) => this.#operation(next.key, one)),
        });
      case "range":
        return client.call(rangeMethod, { ...next, revision: this.#at(next.age) });
      case "compact": {
        const revision = this.#at(next.age);
        const drained = await this.#endWatch();
        const answer = await client.call(compactMethod, { revision });
        this.#compacted = revision;
        return [drained, answer];
      }
      case "grant": {
        // The ids that etcd chooses are too large for a number.
        const chosen = this.#offset === 0 ? this.#leases.length + 1 : 0;
        const { id, ttl } = await client.call(grantMethod, { id: chosen, ttl: 3_600 + next.age });
        this.#leases.push(id);
        return { ttl };
      }
      case "watch":
        break;
    }
    return [await this.#endWatch(), await this.#startWatch(next)];
  }

  async #startWatch(request: Step & { call: "watch" }): Promise<unknown> {
    // etcd sends no progress for a watch in the future. At the compacted revision the face differs
    // on purpose.
    const wanted = Math.min(this.#at(request.age), this.#revision);
    const isAtCompaction = wanted !== 0 && wanted === this.#compacted;
    const startRevision = isAtCompaction ? 0 : wanted;
    const watch = this.#client.watch();
    watch.send({ create: { ...request, startRevision } });
    const { created, canceled, cancelReason } = await watch.next();
    if (canceled) watch.stream.close();
    else this.#watch = watch;
    return { created, canceled, cancelReason };
  }

  /** Returns all events so far. How a server divides them among responses is its own choice. */
  async #endWatch(): Promise<unknown> {
    const watch = this.#watch;
    this.#watch = undefined;
    if (watch === undefined) return undefined;
    // etcd ignores a progress request while the watcher is catching up.
    const asking = setInterval(() => watch.send({ progress: {} }), 10);
    const responses: WatchResponse[] = [];
    try {
      for (;;) {
        const response = await watch.next();
        responses.push(response);
        if (response.canceled || response.watchId === -1) break;
      }
    } finally {
      clearInterval(asking);
      watch.stream.close();
    }
    const { canceled, compactRevision } = responses.at(-1) ?? {};
    return { events: responses.flatMap(({ events }) => events), canceled, compactRevision };
  }

  /** Never before the first revision, where the face has no history. */
  #at(before: number | undefined): number {
    return before === undefined ? 0 : Math.max(this.#revision - before, this.#offset + 1);
  }

  #compare(name: string, one: Generated<typeof comparison>): Draft<Compare> {
    const revision = this.#at(one.age);
    const operands = [
      { version: one.version },
      { createRevision: revision },
      { modRevision: revision },
      { value: one.value },
      { lease: 0 },
    ];
    return { key: name, target: one.target, result: one.result, ...operands[one.target] };
  }

  #operation(name: string, one: Generated<typeof operations>[number]): Draft<Operation> {
    if (one.type === "delete") return { delete: { key: name, prevKv: one.prevKv } };
    if (one.type === "get")
      return { range: { key: name, keysOnly: one.keysOnly, revision: this.#at(one.age) } };
    const id = one.lease === undefined ? 0 : (this.#leases[one.lease] ?? -7);
    return { put: { key: name, value: one.value, prevKv: one.prevKv, lease: id } };
  }

  #normalized(answer: unknown): unknown {
    const text = JSON.stringify(answer, (name, field: unknown) => {
      // An empty value may be absent or present on the wire.
      if (name === "value")
        return Buffer.from((field as { data?: number[] }).data ?? []).toString("hex");
      if (["clusterId", "memberId", "raftTerm"].includes(name)) return undefined;
      if (typeof field !== "number" || field === 0) return field;
      if (name === "lease") return `lease ${this.#leases.indexOf(field)}`;
      return /revision$/i.test(name) ? field - this.#offset : field;
    });
    return JSON.parse(text);
  }
}

test.skipIf(server === undefined).for([
  ["memory", memory],
  [
    "a journaled directory",
    async () =>
      closedAfterTest(await createFsBackend({ root: await temporaryDirectory(), journal: true })),
  ],
] as const)("the face on %s answers as etcd does", { timeout: 900_000 }, async ([name, open]) => {
  if (server === undefined) return;
  await using cluster = await startEtcd({ server });
  const real = connectTo(cluster.endpoints[0] ?? "");
  const { client } = await serve(await open());
  const reference = new Side(real, await real.revision());
  const subject = new Side(client, await client.revision());
  const seed = Number(process.env["SEED"]) + name.length;
  const outcomes = new Set<unknown>();
  for (const [index, next] of (await fc.sample(step, { seed, numRuns: stepCount })).entries()) {
    const [expected, actual] = await Promise.all([reference.run(next), subject.run(next)]);
    expect(actual, `seed ${seed}, step ${index}: ${fc.stringify(next)}`).toEqual(expected);
    outcomes.add((expected as { message?: string }).message);
  }
  // Success, and four errors: compacted, future revision, no key and no lease.
  expect(outcomes.size).toBe(5);
});
