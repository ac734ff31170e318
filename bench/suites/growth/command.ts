/** Whole runs of `engenho` on a directory. Each loads the store, so each job is linear. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createFsBackend } from "@engenho/backend-fs";
import { freePorts } from "@engenho/testbed";
import type { BenchCase } from "../../src/bench-case.ts";
import { startServer } from "../etcd-face/servers.ts";
import { command, cpuSecondsOf } from "../face/built-command.ts";
import { makeDirectory } from "../fs/directories.ts";
import { type Fixture, growthCase, type Operation, type Subject } from "./growth-case.ts";
import {
  configMap,
  manifestFileOf,
  nameOf,
  objectsOf,
  type Shape,
  snapshotFileOf,
  someNamespace,
} from "./objects.ts";

interface Held extends Fixture {
  readonly count: number;
  readonly store: string;
  readonly snapshot: string;
  /** The CPU time of the processes that have ended. */
  seconds: number;
}

/** Filling a directory takes longer than most commands, so the cases share one of each size. */
const directories = new Map<string, Promise<string>>();

async function fill(shape: Shape, count: number): Promise<string> {
  const root = join(makeDirectory(), "store");
  await using store = await createFsBackend({ root });
  await store.restore(readFileSync(snapshotFileOf(shape, count)));
  return root;
}

const subject: Subject<Held> = {
  name: "command",
  async open(shape, count) {
    const held: Held = {
      count,
      store: await directories.getOrInsertComputed(`${shape} ${count}`, () => fill(shape, count)),
      snapshot: snapshotFileOf(shape, count),
      seconds: 0,
      cpuSeconds: () => held.seconds,
      [Symbol.asyncDispose]: async () => {},
    };
    return held;
  },
};

async function engenho(held: Held, ...args: readonly string[]): Promise<void> {
  held.seconds += await cpuSecondsOf([command, ...args]);
}

function commandOf(name: string, argumentsFor: (held: Held) => readonly string[]): Operation<Held> {
  return { name, job: "linear", run: (held) => engenho(held, ...argumentsFor(held)) };
}

function serveOf(protocol: string, healthPath: string): Operation<Held> {
  return {
    name: `start of serve --protocol ${protocol}`,
    job: "linear",
    async run(held) {
      const [port] = await freePorts(1);
      const args = [command, "serve", held.store, "--protocol", protocol, "--port", `${port}`];
      const url = `http://127.0.0.1:${port}`;
      await using server = await startServer(process.execPath, args, url, healthPath);
      held.seconds += server.cpuSeconds();
    },
  };
}

const inStore = ({ store }: Held): readonly string[] => ["--store", store];
const oneNew = (): string => manifestFileOf([configMap("new", someNamespace)]);
const allOf = ({ count }: Held): string => manifestFileOf(objectsOf("mixed", count));

function everyEleventhOf({ count }: Held): string {
  const inNamespaces = objectsOf("mixed", count).filter(({ metadata }) => "namespace" in metadata);
  // Eleven shares no factor with the cycle of the kinds.
  return manifestFileOf(inNamespaces.filter((_, index) => index % 11 === 10));
}

const operations: readonly Operation<Held>[] = [
  commandOf("get of one", (held) => [
    "get",
    "cm",
    nameOf(0),
    "-n",
    someNamespace,
    ...inStore(held),
  ]),
  commandOf("get of a kind", (held) => ["get", "pods", "-A", ...inStore(held)]),
  commandOf("get as YAML", (held) => ["get", "pods", "-A", "-o", "yaml", ...inStore(held)]),
  commandOf("snapshot", ({ store }) => ["snapshot", store, join(makeDirectory(), "snapshot")]),
  commandOf("restore", ({ snapshot }) => ["restore", "memory:", snapshot]),
  commandOf("restore --dry-run", ({ store, snapshot }) => [
    "restore",
    store,
    snapshot,
    "--replace",
    "--dry-run",
  ]),
  commandOf("copy", ({ store }) => ["copy", store, "memory:"]),
  commandOf("diff", ({ store, snapshot }) => ["diff", store, snapshot]),
  commandOf("doctor", ({ store }) => ["doctor", store]),
  commandOf("apply of all", (held) => ["apply", "-f", allOf(held), "--store", "memory:"]),
  // The rest changes the shared directories.
  commandOf("apply of one", (held) => ["apply", "-f", oneNew(), ...inStore(held)]),
  commandOf("delete of every eleventh", (held) => [
    "delete",
    "-f",
    everyEleventhOf(held),
    ...inStore(held),
  ]),
  serveOf("kubernetes", "/readyz"),
  serveOf("etcd", "/health"),
];

export const commandCases: readonly BenchCase[] = operations.map((operation) =>
  growthCase(subject, { ...operation, isSlow: true }),
);
