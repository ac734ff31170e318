/**
 * Two `engenho serve --standby` processes, 5 ms from their store, lose the active one under load.
 */

import { setTimeout as sleep } from "node:timers/promises";
import {
  engenhoBin,
  etcd,
  freePorts,
  openWorkspace,
  postgres,
  serverForTests,
  type ServerProcess,
  startEtcd,
  startPostgres,
  type Workspace,
} from "@engenho/testbed";
import { checkLinearizability, Random, type Relay } from "@engenho/testbed/faults";
import { expect, onTestFinished, test, vi } from "vitest";
import { Load } from "./failover-load.ts";
import { relayTo } from "./shared-stores.ts";

const etcdServer = await serverForTests(etcd);
const postgresServer = await serverForTests(postgres);

const seed = Number(process.env["SEED"] ?? 1);
const rounds = process.env["SOAK"] === "true" ? 5 : 1;
const timeout = rounds * 400_000;
const patiently = { timeout: 120_000, interval: 100 };

interface Face {
  readonly url: string;
  readonly relay: Relay;
  signal(signal: NodeJS.Signals): void;
  /** Starts the process if it is not running, as a service manager would. */
  keepRunning(): Promise<void>;
}

const faults: readonly ((face: Face) => void)[] = [
  (face) => face.signal("SIGKILL"),
  (face) => face.signal("SIGSTOP"),
  (face) => face.signal("SIGTERM"),
  (face) => face.relay.block(),
];

async function newFace(workspace: Workspace, store: string): Promise<Face> {
  const [port = 0] = await freePorts(1);
  const relay = await relayTo(store, 5);
  const address = store.replace(`:${new URL(store).port}`, `:${relay.port}`);
  const args = [
    engenhoBin,
    "serve",
    address,
    "--protocol",
    "etcd",
    "--standby",
    "--port",
    `${port}`,
  ];
  let child: ServerProcess | undefined;
  return {
    url: `http://127.0.0.1:${port}`,
    relay,
    signal: (signal) => child?.signal(signal),
    async keepRunning() {
      if (child?.running !== true) child = await workspace.start(`${port}`, process.execPath, args);
    },
  };
}

/** Waits until new writes have reached the watcher of each face, and one of them is active. */
function activeOf(faces: readonly Face[], load: Load): Promise<Face> {
  const wanted = load.written.length + 30;
  return vi.waitFor(async () => {
    for (const face of faces) await face.keepRunning();
    for (const { url } of faces)
      expect(load.watched(url)).toBeGreaterThan(load.written[wanted] ?? Infinity);
    const metrics = await (await fetch(`${faces[0]?.url}/metrics`)).text();
    const active = faces.find(({ url }) => metrics.includes(`{url="${url}"} 1`));
    if (active === undefined) throw new Error("none of these faces is active");
    return active;
  }, patiently);
}

/** Resolves to the violations. */
async function runFaults(store: string): Promise<readonly string[]> {
  await using workspace = await openWorkspace();
  const faces = [await newFace(workspace, store), await newFace(workspace, store)];
  const urls = faces.map(({ url }) => url);
  const load = new Load(urls, seed);
  onTestFinished(async () => void (await load.stop()));
  const random = new Random(seed);
  const plan = Array.from({ length: rounds }, () => faults).flat();
  while (plan.length > 0) {
    const [inject] = plan.splice(random.below(plan.length), 1);
    const active = await activeOf(faces, load);
    const others = faces.filter((face) => face !== active);
    await sleep(random.below(500));
    inject?.(active);
    await activeOf(others, load);
    load.readEverywhere();
    await sleep(50);
    active.signal("SIGCONT");
    active.relay.restore();
  }
  await activeOf(faces, load);
  const violations = await load.stop();
  const result = checkLinearizability(load.history);
  if (result.verdict === "ok") return violations;
  return [...violations, ...(result.verdict === "illegal" ? result.lines : ["not decided"])];
}

test.skipIf(etcdServer === undefined)("failovers on etcd lose nothing", { timeout }, async () => {
  if (etcdServer === undefined) return;
  await using cluster = await startEtcd({ server: etcdServer });
  expect(await runFaults(`${cluster.endpoints[0]?.replace("http", "etcd")}/plane`)).toEqual([]);
});

test.skipIf(postgresServer === undefined)(
  "failovers on PostgreSQL lose nothing",
  { timeout },
  async () => {
    if (postgresServer === undefined) return;
    await using database = await startPostgres(postgresServer);
    expect(await runFaults(`${database.address}?store=plane`)).toEqual([]);
  },
);
