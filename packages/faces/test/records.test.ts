/** The record that the command keeps in each part is neither lost nor overwritten. */

import { BackendError, decodeSnapshot, wrapBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { mix } from "../src/index.ts";
import { RecordSlot } from "../src/internal.ts";
import { durable, failureOf } from "./support.ts";

const ref = { kind: "MixRecord.engenho.dev", name: "mix" };

function record(version: number): Uint8Array {
  const manifest = {
    apiVersion: "engenho.dev/v1",
    kind: "MixRecord",
    metadata: { name: ref.name },
  };
  return new TextEncoder().encode(JSON.stringify({ ...manifest, version }));
}

test("a program's mix hides the record, and keeps it through a restore", async () => {
  const part = await durable("part");
  await part.apply("json", record(1));
  await using store = await mix({ routes: [], otherwise: part });
  const snapshot = await store.snapshot();
  expect([store.resourceCount(), await store.kinds?.(), decodeSnapshot(snapshot)]).toEqual([
    0,
    [],
    [],
  ]);
  await store.restore(snapshot);
  expect((await part.get(ref, "json")).body).toEqual(record(1));
});

test("a record that another process has changed is neither replaced nor removed", async () => {
  await using part = await durable("part");
  const [ours, theirs] = [new RecordSlot(part), new RecordSlot(part)];
  await theirs.write(record(1));
  expect(await failureOf(ours.write(record(3)))).toMatchObject({ code: "conflict" });
  await ours.read();
  await theirs.write(record(2));
  expect(await failureOf(ours.write(record(3)))).toMatchObject({ code: "conflict" });
  expect(await failureOf(ours.remove())).toMatchObject({ code: "conflict" });
});

test.each(["read", "write"])("a damaged record is protected again after a %s", async (step) => {
  const damaged = [{ where: "mix", reason: "cut short", known: { ...ref, namespace: null } }];
  await using part = await durable("part", { load: async () => ({ entries: [], damaged }) });
  const slot = new RecordSlot(part);
  await slot.read();
  if (step === "write") await slot.write(record(1));
  else await part.apply("json", record(1)).then(() => slot.read());
  await part.apply("json", record(2));
  expect(await failureOf(slot.write(record(3)))).toMatchObject({ code: "conflict" });
});

test.for([
  { kinds: [{ kind: "*" }] },
  { durability: "none" },
  { formats: ["yaml"] },
  { verbs: ["get", "list"] },
] as const)("the mix does not rely on a record in a part with %j", async (limits) => {
  await using part = await durable("part");
  const limited = wrapBackend(part, { capabilities: { ...part.capabilities, ...limits } });
  expect([part, limited].map((one) => new RecordSlot(one).isUsable)).toEqual([true, false]);
});

test("an unreachable part does not pass for one with a damaged record", async () => {
  await using part = await durable("part");
  const list = () => Promise.reject(new BackendError("unavailable", "no route to host"));
  const slot = new RecordSlot(wrapBackend(part, { list }));
  expect(await failureOf(slot.read())).toMatchObject({ code: "unavailable" });
});
