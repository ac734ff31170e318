/** A real Nomad 1.6.3 behind a proxy that applies the rules of later versions. */

import type { StoreBackend } from "@engenho/sdk";
import { onlyVisible } from "@engenho/sdk/internal";
import { describe, expect, test } from "vitest";
import { newerRules, type StreamRefusal } from "./newer-rules.ts";
import { startProxy } from "./proxy.ts";
import {
  failureOf,
  jobFile,
  jobRights,
  jsonJob,
  open,
  type Sandbox,
  sandboxes,
  server,
  tokenWith,
} from "./support.ts";

const sandbox = sandboxes({ acl: true });

/**
 * Opens a store for all namespaces through a proxy of its own, so that it shares no event stream.
 */
async function openNewer(
  box: Sandbox,
  token = box.cluster.managementToken ?? "",
  refusal?: StreamRefusal,
): Promise<StoreBackend> {
  const address = await startProxy(box.cluster.address, newerRules(box.cluster, refusal));
  return open({ address, token, store: box.namespace, createNamespaces: true });
}

/** Watches all visible jobs. The returned array receives each event except bookmarks. */
async function eventsOf(store: StoreBackend): Promise<readonly string[]> {
  const events: string[] = [];
  const watch = await store.watch("Job", undefined, "json", onlyVisible({}));
  void (async () => {
    for await (const event of watch) {
      if (event.type === "bookmark") continue;
      events.push("resource" in event ? `${event.type} ${event.resource.ref.name}` : event.type);
    }
  })();
  return events;
}

const jobIn = (Namespace: string, ID: string): Uint8Array => jsonJob({ ID, Namespace });

describe.skipIf(server === undefined)("a new namespace", () => {
  test("sends its events to the writer and to another process, once each and without a reset", async () => {
    const box = await sandbox();
    const [writer, reader] = [await openNewer(box), await openNewer(box)];
    const watches = [await eventsOf(writer), await eventsOf(reader)];
    const expected: string[] = [];
    for (const [name, suffix] of Object.entries({ a: "", b: "-new", c: "-newer", d: "" })) {
      await writer.apply("json", jobIn(box.namespace + suffix, name));
      expected.push(`added ${name}`);
      await expect.poll(() => watches).toEqual([expected, expected]);
    }
  });

  test("is noticed by a write if the list of namespaces cannot be followed", async () => {
    const box = await sandbox();
    const rules = newerRules(box.cluster);
    const address = await startProxy(box.cluster.address, (call, response, body) =>
      call.startsWith("GET /v1/namespaces")
        ? response.writeHead(403).end()
        : rules(call, response, body),
    );
    const options = { address, token: box.cluster.managementToken ?? "", store: box.namespace };
    await (await open(options)).apply("json", jobIn(box.namespace, "a"));
    // This handle joins the stream of the first, which is older than the namespace.
    await box.cluster.request("POST", "namespace", { Name: `${box.namespace}-new` });
    const store = await open(options);
    const events = await eventsOf(store);
    await store.apply("json", jobIn(`${box.namespace}-new`, "b"));
    await expect.poll(() => events).toEqual(["added a", "added b"]);
  });
});

describe.skipIf(server === undefined).each(["status 403", "hanging up"] as const)(
  "if Nomad refuses a stream by %s",
  (refusal) => {
    test("a token for some namespaces applies, watches and deletes in each, and in a later one", async () => {
      const box = await sandbox();
      const namespaces = ["-a", "-b", "-later"].map((suffix) => box.namespace + suffix);
      for (const Name of namespaces.slice(0, 2))
        await box.cluster.request("POST", "namespace", { Name });
      const store = await openNewer(
        box,
        await tokenWith(box, jobRights, `${box.namespace}-*`),
        refusal,
      );
      const events = await eventsOf(store);
      for (const Name of namespaces) {
        await box.cluster.request("POST", "namespace", { Name });
        await store.delete((await store.apply("json", jobIn(Name, "web"))).ref);
      }
      await expect
        .poll(() => events)
        .toEqual(namespaces.flatMap(() => ["added web", "deleted web"]));
    });

    test("a write whose events the token may not read is refused before it happens", async () => {
      const box = await sandbox();
      const blind = 'capabilities = ["list-jobs", "submit-job"]';
      const readable = `namespace "default" {\n${jobRights}\n}`;
      for (const [otherRules, advice] of [
        ["", "NOMAD_NAMESPACE"],
        [readable, `read-job in the namespace ${box.namespace}`],
      ] as const) {
        const token = await tokenWith(box, blind, box.namespace, otherRules);
        const store = await openNewer(box, token, refusal);
        expect(await failureOf(store.apply("json", jobIn(box.namespace, "web")))).toMatchObject({
          outcome: "none",
          reason: expect.stringContaining(advice),
        });
      }
      expect(await box.request("GET", "jobs")).toEqual([]);
    });
  },
);

describe.skipIf(server === undefined)("a sysbatch job from before the upgrade", () => {
  test.for([
    "",
    'reschedule {\nattempts = 1\ninterval = "1h"\ndelay = "5s"\ndelay_function = "constant"\n}',
  ])("is deleted, with the group's lines %j", async (group) => {
    const box = await sandbox();
    const token = box.cluster.managementToken ?? "";
    const older = await box.open({ token, store: box.namespace });
    const { ref } = await older.apply("hcl", jobFile("web", { job: 'type = "sysbatch"', group }));
    expect((await box.job("web")).TaskGroups?.[0]?.ReschedulePolicy).not.toBeNull();
    await (await openNewer(box)).delete(ref);
    expect(await box.job("web")).toMatchObject({ Stop: true });
  });

  test("is applied as the JSON that the older server showed", async () => {
    const box = await sandbox();
    await box.register(await box.parse(jobFile("web", { job: 'type = "sysbatch"' })));
    const exported = jsonJob({ ...(await box.job("web")), ID: "copy" });
    expect(await (await openNewer(box)).apply("json", exported)).toMatchObject({
      operation: "created",
    });
  });
});
