/** What only later Nomad versions do, on an emulation. */

import type { WatchEvent } from "@engenho/sdk";
import { emulateNewerNomad, nomadRequest } from "@engenho/testbed";
import { expect, test } from "vitest";
import { jsonJob, open, shown } from "./support.ts";

test.each(["JobDeregistered", "JobBatchDeregistered"] as const)(
  "a purge with the event %s is a delete, without a reset",
  async (purgeEvent) => {
    await using nomad = await emulateNewerNomad(purgeEvent);
    const store = await open({ address: nomad.address, lock: false });
    await store.apply("json", jsonJob({ ID: "web" }));
    const types: WatchEvent["type"][] = [];
    for await (const { type } of await store.watch("Job", undefined, "json")) {
      types.push(type);
      if (types.length === 2) await nomadRequest(nomad.address)("DELETE", "job/web?purge=true");
      if (types.length === 3) break;
    }
    expect(types).toEqual(["added", "bookmark", "deleted"]);
  },
);

test("an atomic EnforceIndex gives a race one winner without a lock", async () => {
  await using nomad = await emulateNewerNomad();
  const options = { address: nomad.address, lock: false };
  const handles = [await open(options), await open(options)];
  const results = await Promise.allSettled(
    handles.map((handle, Priority) =>
      handle.apply("json", jsonJob({ ID: "web", Priority }), { ifRevision: "absent" }),
    ),
  );
  expect(results.map(({ status }) => status).toSorted()).toEqual(["fulfilled", "rejected"]);
});

test("a version without a source is shown as JSON", async () => {
  await using nomad = await emulateNewerNomad();
  const request = nomadRequest(nomad.address);
  const store = await open({ address: nomad.address, lock: false });
  await store.apply("json", jsonJob({ ID: "web" }));
  const job = await request<object>("GET", "job/web");
  await request("POST", "jobs", { Job: { ...job, Priority: 70 } });
  await expect
    .poll(async () => JSON.parse((await shown(store, "web"))?.text ?? ""))
    .toMatchObject({ Job: { ID: "web", Priority: 70 } });
});
