/** On every shared backend, a handle and its watch outlive their connections. */

import { setTimeout as sleep } from "node:timers/promises";
import { type Relay, startRelay } from "@engenho/conformance";
import { BackendError, type StoreBackend } from "@engenho/sdk";
import { serverForTests } from "@engenho/testbed";
import { afterAll, test } from "vitest";
import { sharedSystems } from "./shared-systems.ts";

/** A fault resolves when the writes may begin, and lasts until the stack is disposed of. */
type Fault = (relay: Relay, stack: AsyncDisposableStack) => Promise<void>;

const faults: Readonly<Record<string, Fault>> = {
  "go silent": async (relay) => relay.silence(),
  async "are cut every few seconds"(relay, stack) {
    stack.use(setInterval(() => relay.cut(), 4_000));
    // Long enough for a back-off that never starts over to end the watch.
    await sleep(25_000);
  },
};

const servers = new AsyncDisposableStack();
afterAll(() => servers.disposeAsync());

// All servers are up before the first fault, so that the rows only wait side by side.
const systems = await Promise.all(
  sharedSystems.map(async (system) => {
    const server = await serverForTests(system.server);
    const running = server && (await system.start(server, servers));
    const other = running && servers.use(await running.open(running.port));
    return { ...system, running, other };
  }),
);

// A system's rows share its store, and so write resources of different names.
const rows = systems.flatMap((system) =>
  Object.entries(faults).map(([what, inject], id) => ({ ...system, what, inject, id })),
);

function manifest(kind: string, name: string): Uint8Array {
  const task = { Name: "only", Driver: "exec", Config: { command: "/bin/true" } };
  const value =
    kind === "Job"
      ? { Job: { ID: name, TaskGroups: [{ Name: "only", Tasks: [task] }] } }
      : { apiVersion: "v1", kind, metadata: { name, namespace: "default" } };
  return Buffer.from(JSON.stringify(value));
}

/** A write that meets the fault may fail, but must tell its caller to repeat it. */
async function applyUntilDone(store: StoreBackend, body: Uint8Array): Promise<void> {
  for (;;) {
    try {
      await store.apply("json", body);
      return;
    } catch (error) {
      if (!BackendError.is(error) || !error.retryable) throw error;
      await sleep(200);
    }
  }
}

test.concurrent.for(rows)(
  "on $name, a watch and writes go on if the connections $what",
  { timeout: 180_000 },
  async ({ running, other, kind, inject, id }, { expect, skip }) => {
    if (running === undefined || other === undefined) {
      skip();
      return;
    }
    await using stack = new AsyncDisposableStack();
    const relay = await startRelay({ host: "127.0.0.1", port: running.port, delayMs: 2 });
    stack.defer(() => relay.close());
    const store = stack.use(await running.open(relay.port));
    const [before, theirs, ours] = [`before-${id}`, `theirs-${id}`, `ours-${id}`] as const;
    const watch = await store.watch(kind, undefined, "json");
    await store.apply("json", manifest(kind, before));

    // A reset repeats the resources.
    const seen = new Set<string>();
    let acceptedBefore = Infinity;
    for await (const event of watch) {
      if (event.type !== "added") continue;
      const { name } = event.resource.ref;
      if (![before, theirs, ours].some((one) => one === name) || seen.has(name)) continue;
      seen.add(name);
      if (name === before) {
        acceptedBefore = relay.accepted;
        await inject(relay, stack);
        // Only the change stream can notice the fault, because the handle makes no call.
        await other.apply("json", manifest(kind, theirs));
      }
      if (name === theirs) await applyUntilDone(store, manifest(kind, ours));
      if (name === ours) break;
    }
    expect([...seen]).toEqual([before, theirs, ours]);
    expect(relay.accepted).toBeGreaterThan(acceptedBefore);
  },
);
