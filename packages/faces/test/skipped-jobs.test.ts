/** A mix whose Jobs are only stored, while another part runs their Pods, as in `systemd:pods`. */

import {
  createBackend,
  createInMemoryBackend,
  decodeSnapshot,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import { snapshotWithFacts } from "@engenho/sdk/internal";
import { expect, onTestFinished, test } from "vitest";
import { mix } from "../src/index.ts";

const complete = { conditions: [{ type: "Complete", status: "True" }] };
const refOf = (name: string) => ({ kind: "Job", name, namespace: "a" });

function job(name: string, fields: object = {}): Uint8Array {
  const metadata = { name, namespace: "a" };
  return Buffer.from(JSON.stringify({ apiVersion: "batch/v1", kind: "Job", metadata, ...fields }));
}

async function mixWith(
  pods: "run" | "stored" | "refused",
  data?: StoreBackend,
): Promise<StoreBackend> {
  const live = async () => ({ ready: null, reason: null, object: {} });
  const nothing = async () => {};
  const driver = { load: async () => ({ entries: [] }), put: nothing, remove: nothing };
  const backend = await createBackend(
    { ...driver, close: nothing, check: nothing, ...(pods !== "stored" && { live }) },
    { name: "pods", ...(pods === "refused" && { capabilities: { kinds: [{ kind: "Service" }] } }) },
  );
  const routes = [{ kinds: ["Job"], backend: data ?? (await createInMemoryBackend()) }];
  const store = await mix({ routes, otherwise: backend });
  onTestFinished(() => store.close());
  return store;
}

async function backup() {
  await using source = await createInMemoryBackend();
  for (const name of ["done", "replaced", "waiting"]) await source.apply("json", job(name));
  await source.apply("json", job("shown", { status: complete }));
  const facts = { finished: ["done", "replaced", "shown"].map(refOf) };
  return { bytes: await source.snapshot(), facts };
}

const namesIn = async (store: StoreBackend) =>
  decodeSnapshot(await store.snapshot()).map(({ ref }) => ref.name);

test("a restore skips the finished Jobs that its controller would start", async () => {
  const store = await mixWith("run");
  const own = job("replaced", { spec: { parallelism: 2 } });
  await store.apply("json", own);
  const { bytes, facts } = await backup();
  const skipped: string[] = [];
  const options = { facts, onSkipped: ({ name }: ResourceRef) => void skipped.push(name) };
  await store.validateRestore?.(bytes, options);
  await store.restore(bytes, options);
  expect(skipped).toEqual(["done", "replaced", "done", "replaced"]);
  expect(await namesIn(store)).toEqual(["replaced", "shown", "waiting"]);
  expect(Buffer.from((await store.get(refOf("replaced"), "json")).body)).toEqual(own);
  expect((await snapshotWithFacts(store)).facts).toEqual({ finished: [refOf("shown")] });
});

test("a finished Job that stays is still known to have finished", async () => {
  const { bytes, facts } = await backup();
  const data = await createInMemoryBackend();
  await data.restore(bytes, { facts });
  const store = await mixWith("run", data);
  await store.restore(bytes, { facts });
  expect((await snapshotWithFacts(store)).facts).toEqual(facts);
});

test.for([
  { pods: "refused", runFinished: false },
  { pods: "stored", runFinished: false },
  { pods: "run", runFinished: true },
] as const)("with %j, it takes every Job", async ({ pods, runFinished }) => {
  const store = await mixWith(pods);
  const { bytes, facts } = await backup();
  await store.restore(bytes, { facts, runFinished });
  expect(await namesIn(store)).toEqual(["done", "replaced", "shown", "waiting"]);
});
