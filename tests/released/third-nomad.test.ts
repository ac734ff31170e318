/** The current code opens the jobs that the third release stored in Nomad, and shares its lock. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createNomadBackend } from "@engenho/backend-nomad";
import { decodeEnvelope, decodeSnapshot } from "@engenho/sdk";
import { nomad, serverForTests, startNomad } from "@engenho/testbed";
import { expect, test } from "vitest";

const server = await serverForTests(nomad);
const { versions, lock, snapshot } = JSON.parse(
  readFileSync(join(import.meta.dirname, "003-1e87bca0/nomad/data.json"), "utf8"),
);

test.skipIf(server === undefined)(
  "its jobs are the store's, and its lock is respected",
  async () => {
    await using cluster = await startNomad({ server });
    await cluster.request("POST", "namespace", { Name: "team" });
    for (const { job, submission } of versions)
      await cluster.request("POST", `jobs?namespace=${job.Namespace}`, {
        Job: job,
        Submission: submission,
      });
    const indexes = async () => {
      const jobs = await cluster.request<{ JobModifyIndex: number }[]>("GET", "jobs?namespace=*");
      return jobs.map(({ JobModifyIndex }) => JobModifyIndex);
    };
    const before = await indexes();

    const options = { address: cluster.address, store: "shop", preserveCounts: true };
    await using store = await createNomadBackend({ ...options, timeoutMs: 60_000 });
    const entries = decodeSnapshot(Buffer.from(snapshot, "base64"));
    expect(Buffer.from(await store.snapshot()).toString("base64")).toBe(snapshot);
    expect(entries.map(({ ref }) => ref.name)).toEqual([
      "everywhere",
      "finished",
      "native",
      "scaled",
      "web",
      "json",
    ]);
    for (const { envelope } of entries)
      expect(await store.apply("native", envelope)).toMatchObject({ operation: "unchanged" });
    expect(await indexes()).toEqual(before);

    // The name of a job that the release deleted is free, without `adopt`.
    const web = entries.find(({ ref }) => ref.name === "web")?.envelope ?? new Uint8Array();
    const text = Buffer.from(decodeEnvelope(web).payload).toString();
    const again = await store.apply("hcl", Buffer.from(text.replace("web", "deleted")));
    expect(again.operation).toBe("created");

    // A write can remove the release's lock only by waiting for it to expire, and taking it over.
    await cluster.request("POST", `var/${lock.Path}`, { Items: lock.Items });
    for (const { ref } of entries) await store.delete(ref);
    await expect.poll(() => cluster.request("GET", "vars?namespace=*")).toEqual([]);
    expect(store.resourceCount()).toBe(1);
  },
);
