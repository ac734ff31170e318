/** The cleanup of the suite's stores, while writes of a killed process still arrive. */

import { expect, test } from "vitest";
import { destroyScratch, openScratch } from "../src/testing/scratch-store.ts";
import { startProxy } from "./proxy.ts";
import { jobFile, sandboxes, server } from "./support.ts";

const sandbox = sandboxes();

/** Destroys a store in which a job arrives just before each of the first deletes of a namespace. */
async function destroyWithLateJobs(count: number): Promise<unknown[]> {
  const { cluster, namespace: name } = await sandbox();
  await using store = await openScratch({ options: { address: cluster.address }, name });
  await store.apply("hcl", jobFile("first"));
  let arrived = 0;
  const address = await startProxy(cluster.address, async (call) => {
    if (call.startsWith("DELETE /v1/namespace/engenho-") && arrived < count)
      await store.apply("hcl", jobFile(`late${arrived++}`));
  });
  await destroyScratch({ options: { address }, name });
  expect(arrived).toBe(count);
  const namespaces = await cluster.request<{ Description: string }[]>("GET", "namespaces");
  return namespaces.filter(({ Description }) => Description === name);
}

test.skipIf(server === undefined)("jobs that arrive during the cleanup are purged", async () => {
  expect(await destroyWithLateJobs(2)).toEqual([]);
});

test.skipIf(server === undefined)("the cleanup fails if jobs keep arriving", async () => {
  await expect(destroyWithLateJobs(Infinity)).rejects.toThrow("has non-terminal jobs");
});
