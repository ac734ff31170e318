/** How long writes pause when the active server stops, and how long a restart takes. */

import { setTimeout as sleep } from "node:timers/promises";
import { createPostgresBackend } from "@engenho/backend-postgres";
import { encodeSnapshot } from "@engenho/sdk";
import { etcd, findServer, postgres, startEtcd, startPostgres } from "@engenho/testbed";
import { encodeKey } from "../../../packages/etcd-face/src/storage/stored-key.ts";
import { Client } from "../../../packages/etcd-face/test/client.ts";
import type { BenchCase, Contestant } from "../../src/bench-case.ts";
import { command } from "../face/built-command.ts";
import { longestPause } from "./longest-pause.ts";
import {
  baselineCommand,
  configMap,
  inParallel,
  postgresServer,
  startFaceOf,
  type StopSignal,
} from "./servers.ts";

const keyOf = (name: string): string => `/registry/configmaps/default/${name}`;

/** The keys have revisions, as if a face had written them. */
async function fill(address: string, count: number): Promise<void> {
  const entries = Array.from({ length: count }, (_, index) => {
    const ref = { kind: "ConfigMap", name: `map-${index}`, namespace: "default" };
    const revisions = { createRevision: index + 1, modRevision: index + 1, version: 1 };
    const value = Buffer.from(configMap(ref.name));
    const version = { key: keyOf(ref.name), ...revisions, value, lease: 0 };
    return { ref, envelope: encodeKey(ref, version, undefined).envelope };
  });
  await using store = await createPostgresBackend({ address: `${address}?timeout=300s` });
  await store.restore(encodeSnapshot(entries));
}

function twoFaces(name: string, bin: string, signal: StopSignal): Contestant {
  return {
    name,
    note: "runs two faces on PostgreSQL, and the client knows only the standby",
    async open(keys) {
      const database = await startPostgres(await findServer(postgres));
      await fill(database.address, keys);
      let active = await startFaceOf(bin, database.address, ["--standby"]);
      let standby = active;
      let seconds = 0;
      return {
        async before(round) {
          standby = await startFaceOf(bin, database.address, ["--standby"]);
          // The standby is ready just after a heartbeat, but a stop can come at any time.
          await sleep((round * 380) % 1_000);
        },
        async run() {
          seconds = await longestPause(standby.url, () => active.kill(signal));
        },
        async after() {
          await active[Symbol.asyncDispose]();
          active = standby;
        },
        figure: () => seconds,
        async close() {
          await active[Symbol.asyncDispose]();
          await database.close();
        },
      };
    },
  };
}

function threeMembers(signal: StopSignal): Contestant {
  return {
    name: "three etcd members",
    note: "lose their leader, and the client knows only a follower",
    async open(keys) {
      const cluster = await startEtcd({ server: await findServer(etcd), size: 3 });
      using writer = new Client((await cluster.leader()).endpoint);
      await inParallel(32, keys, async (client, index) => {
        const name = `map-${client}-${index}`;
        await writer.put(keyOf(name), configMap(name));
      });
      let seconds = 0;
      return {
        async run() {
          const leader = await cluster.leader();
          const follower = cluster.endpoints.find((url) => url !== leader.endpoint) ?? "";
          seconds = await longestPause(follower, () => leader.kill(signal));
          await leader.start();
        },
        after: () => cluster.healthy(),
        figure: () => seconds,
        close: () => cluster.close(),
      };
    },
  };
}

function restarting(name: string, bin: string): Contestant {
  return {
    name,
    async open(keys) {
      const database = await startPostgres(await findServer(postgres));
      await fill(database.address, keys);
      let face = await startFaceOf(bin, database.address);
      return {
        async run() {
          await face.kill("SIGTERM");
          await face[Symbol.asyncDispose]();
          face = await startFaceOf(bin, database.address);
        },
        async close() {
          await face[Symbol.asyncDispose]();
          await database.close();
        },
      };
    },
  };
}

function besideBaseline(
  contestant: (name: string, bin: string) => Contestant,
): Pick<BenchCase, "subject" | "floor"> {
  const subject = contestant("this checkout", command);
  if (baselineCommand === undefined) return { subject };
  return { subject, floor: contestant("the baseline", baselineCommand) };
}

function pauseCase(signal: StopSignal): BenchCase {
  return {
    name: `pause of writes after ${signal}`,
    measures: "seconds",
    operations: { full: 3_000, small: 3_000, tiny: 4 },
    rounds: { full: 5, small: 3, tiny: 1 },
    ...besideBaseline((name, bin) => twoFaces(name, bin, signal)),
    peers: [threeMembers(signal)],
  };
}

const restartCase: BenchCase = {
  name: "stop and start of a face on PostgreSQL",
  measures: "seconds",
  operations: { full: 100_000, small: 20_000, tiny: 4 },
  rounds: { full: 3, small: 3, tiny: 1 },
  ...besideBaseline(restarting),
};

export const pauseCases: readonly BenchCase[] =
  postgresServer === undefined ? [] : [pauseCase("SIGTERM"), pauseCase("SIGKILL"), restartCase];
