/** The S3 example on MinIO, compared with conditional PUTs through the same client. */

import { randomUUID } from "node:crypto";
import { findServer, type Minio, minio, startMinio } from "@engenho/testbed";
import { callAll } from "@engenho/sdk/internal";
import { openBucket } from "../../examples/s3/src/bucket.ts";
import { plugin } from "../../examples/s3/src/plugin.ts";
import type { BenchCase, Contestant } from "../src/bench-case.ts";
import { freshManifests } from "../src/fixtures.ts";

async function start(): Promise<Minio> {
  const server = await startMinio(await findServer(minio));
  Object.assign(process.env, server.environment);
  return server;
}

function applying(writers: number): Contestant {
  return {
    name: "S3 example",
    async open(operations) {
      const server = await start();
      const address = `s3://${server.bucket}/store?endpoint=${server.url}`;
      const location = plugin.parse(address, { base: ".", environment: process.env });
      const store = await location.open({ create: true, defaultNamespace: "default" });
      let manifests = freshManifests(0);
      return {
        before: () => void (manifests = freshManifests(operations)),
        run: () => callAll(manifests, writers, ({ bytes }) => store.apply("yaml", bytes)),
        async close() {
          await store.close();
          await server.close();
        },
      };
    },
  };
}

function putting(writers: number): Contestant {
  return {
    name: "PUT with If-None-Match",
    async open(operations) {
      const server = await start();
      const config = {
        endpoint: server.url,
        forcePathStyle: true,
        requestHandler: { httpAgent: { maxSockets: writers } },
      };
      const bucket = openBucket(config, server.bucket, "raw/");
      let manifests = freshManifests(0);
      return {
        before: () => void (manifests = freshManifests(operations)),
        run: () =>
          callAll(manifests, writers, ({ bytes }) =>
            bucket.create(randomUUID(), bytes, new AbortController().signal),
          ),
        async close() {
          await bucket.close?.();
          await server.close();
        },
      };
    },
  };
}

function applies(writers: number, atLeast: number, operations: BenchCase["operations"]): BenchCase {
  return {
    name: `applies of 1 KiB, ${writers} ${writers === 1 ? "writer" : "writers"}`,
    measures: "rate",
    unit: "applies/s",
    operations,
    rounds: { full: 5, small: 3, tiny: 1 },
    subject: applying(writers),
    floor: putting(writers),
    bar: { atLeast },
  };
}

export const cases: readonly BenchCase[] = [
  // A full round is long enough to include a checkpoint and its clean-up.
  applies(1, 0.4, { full: 512, small: 128, tiny: 3 }),
  applies(64, 3, { full: 2_560, small: 640, tiny: 64 }),
];
