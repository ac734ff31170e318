/** Kubernetes' own storage tests, through the etcd face. Each gets a new store. */

import { execFile } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openStore } from "@engenho/cli";
import { systemClock } from "@engenho/sdk";
import {
  minio,
  mysql,
  postgres,
  serverForTests,
  startMinio,
  startMysql,
  startPostgres,
  startValkey,
  storageTestsForTests,
  valkey,
} from "@engenho/testbed";
import { afterAll, describe, expect, test, vi } from "vitest";
import { startFace } from "../../packages/etcd-face/src/create-etcd-face.ts";
import { defaultTuning } from "../../packages/etcd-face/src/storage/engine-options.ts";

// The faces share this process, and Kubernetes' tests wait only 30 seconds for an event.
vi.setConfig({ maxConcurrency: 5 });

const program = await storageTestsForTests();
const examples = join(import.meta.dirname, "../../examples");
const directory = await mkdtemp(join(tmpdir(), "engenho-storage-tests-"));
afterAll(() => rm(directory, { recursive: true, force: true }));

/** Each function returns the address of a new store. */
const stores: Record<string, (name: string) => string> = {
  memory: () => "memory:",
  "a directory": (name) => join(directory, name),
};
const backends: string[] = [];

const sqlServer = program === undefined ? undefined : await serverForTests(postgres);
if (sqlServer !== undefined) {
  const database = await startPostgres(sqlServer);
  afterAll(() => database.close());
  stores["PostgreSQL"] = (name) => `${database.address}?store=${name}`;
}

if (process.env["SOAK"] === "true") {
  stores["a journaled directory"] = (name) =>
    `dir:${join(directory, "journaled", name)}?journal=true`;
  const server = await serverForTests(valkey);
  if (server !== undefined) {
    const redis = await startValkey(server);
    afterAll(() => redis.close());
    backends.push(`redis=${join(examples, "redis/src/plugin.ts")}`);
    stores["Redis"] = (name) => `redis://127.0.0.1:${redis.port}/${name}`;
  }
  const mysqlServer = await serverForTests(mysql);
  if (mysqlServer !== undefined) {
    const database = await startMysql(mysqlServer);
    afterAll(() => database.close());
    backends.push(`mysql=${join(examples, "mysql/src/plugin.ts")}`);
    stores["MySQL"] = (name) => `${database.address}?store=${name}`;
  }
  const objectServer = await serverForTests(minio);
  if (objectServer !== undefined) {
    const s3 = await startMinio(objectServer);
    afterAll(() => s3.close());
    for (const [name, value] of Object.entries(s3.environment)) vi.stubEnv(name, value);
    afterAll(() => void vi.unstubAllEnvs());
    backends.push(`s3=${join(examples, "s3/src/plugin.ts")}`);
    stores["S3"] = (name) => `s3://${s3.bucket}/${name}?endpoint=${s3.url}`;
  }
}

function runProgram(pattern: string, endpoint = ""): Promise<string> {
  const env = { ...process.env, ETCD_ENDPOINT: endpoint };
  const args = ["-test.v", "-test.timeout=5m", `-test.run=${pattern}`];
  return new Promise((resolve) => {
    execFile(program ?? "", args, { env, maxBuffer: 2 ** 26 }, (_error, stdout, stderr) =>
      resolve(stdout + stderr),
    );
  });
}

/**
 * A face disconnects its clients when a shared store has not answered for four seconds, and these
 * clients never retry. Five faces in one process on a busy machine can take that long.
 */
const patient = { ...defaultTuning, clock: { ...systemClock, now: () => systemClock.now() / 20 } };

interface Case {
  readonly name: string;
  readonly store: string;
}

async function expectToPass({ name, store }: Case): Promise<void> {
  await using backend = await openStore(stores[store]?.(name) ?? "", { backends });
  const lines: string[] = [];
  const log = (line: string): void => void lines.push(line);
  await using face = await startFace(backend, { log }, patient);
  const output = await runProgram(`^TestStorage$/^${name}$`, face.url);
  expect(output, lines.join("\n")).toContain(`--- PASS: TestStorage/${name} `);
  expect(output).toMatch(/^PASS$/m);
}

const listing = program === undefined ? "" : await runProgram("^TestNames$");
const names = [...listing.matchAll(/^name: (\w+)$/gm)].map(([, name = ""]) => name);

describe.skipIf(program === undefined)("Kubernetes' storage tests", () => {
  test("are all there", () => {
    expect(names).toHaveLength(57);
  });

  // This one makes many writes in turn, to test pages that the face serves from its own memory.
  const isRepeat = ({ name, store }: Case): boolean =>
    name === "ListPaginationRareObject" && store !== "memory";
  const cases = Object.keys(stores)
    .flatMap((store) => names.map((name) => ({ name, store })))
    .filter((one) => !isRepeat(one));
  const limit = { timeout: 330_000 };

  // These two fail if they take more than a few seconds, so they do not share the cores with the
  // others.
  const isTimed = ({ name }: Case): boolean => ["Get", "WatcherTimeout"].includes(name);
  test.for(cases.filter(isTimed))("$name passes on $store", limit, expectToPass);

  // These mostly wait: for leases to expire, and for events that must not arrive.
  const others = cases.filter((one) => !isTimed(one));
  test.concurrent.for(others)("$name passes on $store", limit, expectToPass);
});
