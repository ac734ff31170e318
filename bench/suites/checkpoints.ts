/** The two costs that the interval of an object store's checkpoints trades: uploads and opens. */

import { setImmediate } from "node:timers/promises";
import { encodeSnapshot } from "@engenho/sdk";
import { createObjectStoreBackend, type ObjectStore } from "@engenho/sdk/object-store";
import { findServer, minio, startMinio } from "@engenho/testbed";
import { callAll } from "@engenho/sdk/internal";
import { openBucket } from "../../examples/s3/src/bucket.ts";
import type { BenchCase, Contestant } from "../src/bench-case.ts";
import { envelopeOf, freshManifests } from "../src/fixtures.ts";

type Objects = readonly (readonly [key: string, bytes: Uint8Array])[];

/** What lone writes create, from one checkpoint up to the next. */
interface Cycle {
  readonly format: Objects;
  /** The first checkpoint, with its parts. */
  readonly checkpoint: Objects;
  readonly commits: Objects;
}

/** Rewrites one manifest of a store in memory, since uploads do not depend on the server. */
async function recordCycle(count: number): Promise<Cycle> {
  const created = new Map<string, Uint8Array>();
  const checkpoints: number[] = [];
  const objects: ObjectStore = {
    list: async () => ({ keys: [...created.keys()] }),
    get: async (key) => created.get(key),
    async create(key, bytes) {
      if (created.has(key)) return false;
      if (key.includes("checkpoint")) checkpoints.push(Number.parseInt(key));
      created.set(key, bytes);
      return true;
    },
    remove: async () => {},
  };
  await using store = await createObjectStoreBackend(objects, { name: "bench" });
  const manifests = freshManifests(count);
  await store.restore(
    encodeSnapshot(manifests.map((one) => ({ ref: one.ref, envelope: envelopeOf(one) }))),
  );
  for (let index = 0; checkpoints.length < 2; index++) {
    await store.apply("yaml", Buffer.from(`${manifests[0]?.text}\n# ${index}\n`));
    await setImmediate();
  }
  const [first = 0, second = 0] = checkpoints;
  const select = (pattern: RegExp, from: number, to: number): Objects =>
    [...created].filter(([key]) => {
      const position = Number.parseInt(key) || 0;
      return pattern.test(key) && position >= from && position <= to;
    });
  return {
    format: select(/format/, 0, 0),
    checkpoint: select(/checkpoint|part/, first, first),
    commits: select(/commit/, first + 1, second),
  };
}

function uploading(name: string, cycleOf: (count: number) => Promise<Cycle>): Contestant {
  return {
    name,
    async open(count) {
      const { checkpoint, commits } = await cycleOf(count);
      const uploads = [...checkpoint, ...commits];
      const bytes = uploads.reduce((sum, [, { length }]) => sum + length, 0);
      return { run() {}, figure: () => bytes / commits.length / 1_000 };
    },
  };
}

/** @param share How many of the cycle's commits follow the checkpoint, from 0 to 1. */
function opening(
  name: string,
  cycleOf: (count: number) => Promise<Cycle>,
  share: number,
): Contestant {
  return {
    name,
    async open(count) {
      const { format, checkpoint, commits } = await cycleOf(count);
      const server = await startMinio(await findServer(minio));
      Object.assign(process.env, server.environment);
      const connect = (): ObjectStore =>
        openBucket({ endpoint: server.url, forcePathStyle: true }, server.bucket, "store/");
      const bucket = connect();
      const stored = [...format, ...checkpoint, ...commits.slice(0, share * commits.length)];
      await callAll(stored, 8, ([key, bytes]) =>
        bucket.create(key, bytes, new AbortController().signal),
      );
      await bucket.close?.();
      return {
        async run() {
          await (await createObjectStoreBackend(connect(), { name: "bench" })).close();
        },
        close: () => server.close(),
      };
    },
  };
}

function casesAt(megabytes: number): readonly BenchCase[] {
  const operations = { full: 1_000 * megabytes, small: 1_000 * megabytes, tiny: megabytes };
  let cycle: Promise<Cycle> | undefined;
  const cycleOf = (count: number): Promise<Cycle> => (cycle ??= recordCycle(count));
  return [
    {
      name: `uploads of a lone write, at ${megabytes} MB`,
      measures: "rate",
      unit: "kB/write",
      operations,
      rounds: { full: 1, small: 1, tiny: 1 },
      isWarm: true,
      subject: uploading("commit and checkpoints", cycleOf),
      floor: { name: "the manifest", open: () => ({ run() {}, figure: () => 1 }) },
      ...(megabytes === 1 && { bar: { atMost: 8 } }),
    },
    {
      name: `an open, at ${megabytes} MB`,
      measures: "seconds",
      operations,
      rounds: { full: 5, small: 3, tiny: 1 },
      subject: opening("halfway to the next checkpoint", cycleOf, 0.5),
      floor: opening("right after a checkpoint", cycleOf, 0),
    },
  ];
}

export const cases: readonly BenchCase[] = [1, 10, 100].flatMap(casesAt);
