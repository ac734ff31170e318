/** The cleanup of the suite's stores, while writes of a killed process still arrive. */

import { describe, expect, test } from "vitest";
import { destroyScratch, openScratch } from "../src/testing/scratch-store.ts";
import { startProxy } from "./proxy.ts";
import { jobFile, sandboxes, server } from "./support.ts";

const sandbox = sandboxes();

/**
 * Destroys a store in which a job arrives just before each of the first deletes of a namespace.
 * Nomad refuses such a delete, or confirms it if the job arrives after its check. A proxy cannot
 * hit that instant, so it gives the confirmation itself.
 */
async function destroyWithLateJobs(count: number, answer: string): Promise<unknown[]> {
  const { cluster, namespace: name } = await sandbox();
  await using store = await openScratch({ options: { address: cluster.address }, name });
  await store.apply("hcl", jobFile("first"));
  let arrived = 0;
  const address = await startProxy(cluster.address, async (call, response) => {
    if (!call.startsWith("DELETE /v1/namespace/engenho-") || arrived === count) return;
    await store.apply("hcl", jobFile(`late${arrived++}`));
    if (answer === "confirms") response.end();
  });
  await destroyScratch({ options: { address }, name });
  const namespaces = await cluster.request<{ Description: string }[]>("GET", "namespaces");
  expect(arrived).toBe(count);
  return namespaces.filter(({ Description }) => Description === name);
}

describe.skipIf(server === undefined).each(["refuses", "confirms"])(
  "if Nomad %s the delete of a namespace that it keeps",
  (answer) => {
    test("jobs that arrive during the cleanup are purged", async () => {
      expect(await destroyWithLateJobs(4, answer)).toEqual([]);
    });

    test("the cleanup fails if jobs keep arriving", async () => {
      const destroying = destroyWithLateJobs(Infinity, answer);
      await expect(destroying).rejects.toThrow("Nomad keeps the suite's namespace engenho-");
    });
  },
);

test.skipIf(server === undefined)("a lock that arrives during the cleanup is deleted", async () => {
  const { cluster, namespace: name } = await sandbox();
  await using store = await openScratch({ options: { address: cluster.address }, name });
  await store.apply("hcl", jobFile("first"));
  let locked: string | undefined;
  const address = await startProxy(cluster.address, async (call) => {
    if (locked !== undefined) return;
    locked = /^DELETE \/v1\/namespace\/(engenho-[\w-]+)/.exec(call)?.[1];
    if (locked !== undefined)
      await cluster.request("PUT", `var/engenho/late?namespace=${locked}`, { Items: { a: "b" } });
  });
  await destroyScratch({ options: { address }, name });
  expect(locked).toBeDefined();
  expect(await cluster.request("GET", `namespaces?prefix=${locked}`)).toEqual([]);
});
