/** Jobs as resources: their sources, other people's jobs, and what Nomad refuses, runs and removes. */

import { createInMemoryBackend, encodeEnvelope, type WatchEvent } from "@engenho/sdk";
import { startNomad } from "@engenho/testbed";
import { afterAll, describe, expect, test } from "vitest";
import { ApiClient } from "../src/api/api-client.ts";
import { apiError } from "../src/api/api-error.ts";
import type { Job } from "../src/jobs/job.ts";
import { JobSources } from "../src/jobs/job-sources.ts";
import { liveState } from "../src/jobs/live-state.ts";
import { failureOf, jobFile, open, refOf, textOf } from "./support.ts";

const nomad = await startNomad({ heartbeatMs: 200 });
afterAll(() => nomad.close());
let clusters = 0;
/** A cluster of the test's own. */
function cluster(): { readonly name: string; readonly address: string } {
  const name = `c${clusters++}`;
  return { name, address: `${nomad.address}/${name}` };
}

const TaskGroups = [{ Name: "all", Count: 1, Tasks: [] }];

test.each([{ ui: "versioned" }, { ui: "unversioned" }, { ui: "dropped" }] as const)(
  "a comment that is all that has changed comes back (ui: $ui)",
  async (readings) => {
    const own = await startNomad({ readings });
    try {
      const store = await open({ address: own.address });
      const first = await store.apply("hcl", jobFile("web"));
      const body = jobFile("web", " # another owner");
      const second = await store.apply("hcl", body);
      expect(second).toMatchObject({ operation: "replaced" });
      expect(second.revision).not.toBe(first.revision);
      const other = await open({ address: own.address });
      expect(await textOf(other, refOf("web"))).toBe(new TextDecoder().decode(body));
      // Whatever is in `meta` is in the tasks' environment, and restarts them.
      const { Meta } = own.cluster().job("default", "web");
      expect(Object.keys(Meta ?? {})).toEqual(
        readings.ui === "versioned" ? ["engenho_store"] : ["engenho_store", "engenho_change"],
      );
    } finally {
      await own.close();
    }
  },
);

test("Nomad's own JSON is a format, and a manifest of Kubernetes is none", async () => {
  const store = await open(cluster());
  const text = JSON.stringify({ Job: { ID: "api", TaskGroups } });
  const { ref } = await store.apply("json", new TextEncoder().encode(text));
  expect(ref).toEqual(refOf("api"));
  expect(await textOf(store, ref, "json")).toBe(text);
  const kubernetes = `{"apiVersion":"batch/v1","kind":"Job","metadata":{"name":"a"}}`;
  const refused = store.apply("json", new TextEncoder().encode(kubernetes));
  expect(await failureOf(refused)).toMatchObject({ code: "invalid_manifest" });
  const other = await createInMemoryBackend();
  await other.apply("json", Buffer.from(kubernetes.replace('"a"', '"a","namespace":"default"')));
  await expect(store.restore(await other.snapshot())).rejects.toThrow("a Job of Kubernetes");
  await other.close();
});

test("jobs travel to another backend and back, in whatever spelling", async () => {
  const { address } = cluster();
  const store = await open({ address: `${address}-from` });
  await store.apply("hcl", jobFile("web", " # as it was"));
  const other = await createInMemoryBackend();
  await other.restore(await store.snapshot());
  // Without its format: an envelope that no source tells.
  const unusual = { ref: refOf("api"), payload: jobFile("api") };
  await other.apply("native", encodeEnvelope(unusual));
  const snapshot = await other.snapshot();
  await other.close();
  const back = await open({ address: `${address}-to` });
  await back.restore(snapshot);
  expect(await back.snapshot()).toEqual(snapshot);
  const again = await open({ address: `${address}-to` });
  expect(await again.snapshot()).toEqual(snapshot);
});

test("a source is not taken for that of an earlier job with the same name and version", async () => {
  const { name, address } = cluster();
  const there = nomad.cluster(name);
  const register = (Source: string): void =>
    void there.register(
      { Job: { ID: "web", TaskGroups }, Submission: { Source, Format: "hcl2" } },
      "default",
    );
  register("earlier");
  const earlier = there.job("default", "web") as unknown as Job;
  there.deregister("default", "web", true);
  register("later");
  const later = there.job("default", "web") as unknown as Job;
  const client = new ApiClient({ address }, 60_000);
  const place = { store: "a", prefix: "", only: undefined, defaultNamespace: "default" };
  const sources = new JobSources(client, place);
  expect(await sources.find(earlier)).toBeUndefined();
  expect(await sources.find(later)).toMatchObject({ Source: "later" });
  client.close();
});

describe("beside others", () => {
  test("a job that others run is theirs, unless it is adopted", async () => {
    const { name, address } = cluster();
    nomad.cluster(name).register({ Job: { ID: "theirs", TaskGroups } }, "default");
    const store = await open({ address });
    expect(store.resourceCount()).toBe(0);
    expect(await failureOf(store.apply("hcl", jobFile("theirs")))).toMatchObject({
      code: "conflict",
      outcome: "none",
      retryable: false,
      reason: expect.stringContaining("adopt: true"),
    });
    const adopting = await open({ address, adopt: true });
    const adopted = await adopting.apply("hcl", jobFile("theirs"));
    expect(adopted).toMatchObject({ operation: "created" });
    await expect.poll(() => store.resourceCount()).toBe(1);
  });

  test("what others register without a source is shown as JSON, without the store's marks", async () => {
    const { name, address } = cluster();
    const store = await open({ address });
    await store.apply("hcl", jobFile("web"));
    const there = nomad.cluster(name);
    const Job = { ...there.job("default", "web"), Priority: 70 };
    there.register({ Job }, "default");
    await expect
      .poll(async () => (await store.list("Job", undefined, "hcl")).items[0]?.format)
      .toBe("json");
    const shown = JSON.parse(await textOf(store, refOf("web"), "json"));
    expect(shown).toMatchObject({ Job: { ID: "web", Namespace: "default", Priority: 70 } });
    expect(JSON.stringify(shown)).not.toContain("engenho");
  });

  test.each(["JobDeregistered", "JobBatchDeregistered", "none"] as const)(
    "a job that Nomad collects is a deleted resource (event: %s)",
    async (purgeEvent) => {
      const own = await startNomad({ readings: { purgeEvent }, heartbeatMs: 200 });
      try {
        const store = await open({ address: own.address });
        const { ref } = await store.apply("hcl", jobFile("done", '\n  type = "batch"'));
        const events: WatchEvent["type"][] = [];
        const watch = await store.watch("Job", undefined, "hcl");
        const reading = (async () => {
          for await (const { type } of watch) events.push(type);
        })();
        await expect.poll(() => events).toEqual(["added", "bookmark"]);
        own.cluster().setStatus("default", "done", "dead");
        expect(await store.live?.(ref)).toMatchObject({ ready: true });
        own.cluster().collect();
        await expect.poll(() => store.resourceCount(), { timeout: 60_000 }).toBe(0);
        await expect.poll(() => events[2]).toBe(purgeEvent === "none" ? "reset" : "deleted");
        await watch.close();
        await reading;
      } finally {
        await own.close();
      }
    },
  );
});

test("live says what runs, and why not", async () => {
  const { name, address } = cluster();
  const store = await open({ address });
  const { ref } = await store.apply("hcl", jobFile("web"));
  expect(await store.live?.(ref)).toMatchObject({
    ready: false,
    reason: "it is pending, 1 of group all queued",
  });
  nomad.cluster(name).setStatus("default", "web", "running");
  expect(await store.live?.(ref)).toMatchObject({ ready: true, reason: null });
});

describe("refusals", () => {
  test("say what Nomad says, and no value that it quotes", async () => {
    const store = await open(cluster());
    const empty = new TextEncoder().encode('job "web" {\n}');
    expect(await failureOf(store.apply("hcl", empty))).toMatchObject({
      code: "invalid_manifest",
      outcome: "none",
      reason: expect.stringMatching(/Nomad says: Missing job task groups$/),
    });
    const error = apiError(
      500,
      '1 error occurred:\n\t* a port cannot be "hunter\\"2"\n',
      "unknown",
    );
    expect(error).toMatchObject({ code: "invalid_manifest", outcome: "none" });
    expect(error.reason).toBe('Nomad says: 1 error occurred: * a port cannot be "…"');
  });

  test("a namespace that is not there is named, and made where that is asked for", async () => {
    const at = cluster();
    const body = jobFile("web", '\n  namespace = "shop"');
    const plain = await open({ address: at.address });
    expect(await failureOf(plain.apply("hcl", body))).toMatchObject({
      code: "invalid_reference",
      field: "namespace",
    });
    const making = await open({ address: at.address, createNamespaces: true });
    expect((await making.apply("hcl", body)).ref).toEqual(refOf("web", "shop"));
    const only = await open({ address: at.address, namespace: "shop" });
    expect(only.resourceCount()).toBe(1);
    expect((await only.apply("hcl", jobFile("api"))).ref).toEqual(refOf("api", "shop"));
    const elsewhere = only.apply("hcl", jobFile("api", '\n  namespace = "default"'));
    expect(await failureOf(elsewhere)).toMatchObject({ code: "invalid_reference" });
  });

  test("a caller without a token learns that, and the token stands in no error", async () => {
    const guarded = await startNomad({ token: "0b5c-secret" });
    try {
      const address = guarded.address;
      const error = await failureOf(open({ address, token: "wrong-secret" }));
      expect(error).toMatchObject({ code: "permission_denied", verb: "open" });
      expect(String(error)).not.toContain("secret");
      const store = await open({ address, token: "0b5c-secret" });
      expect(await store.apply("hcl", jobFile("web"))).toMatchObject({ operation: "created" });
    } finally {
      await guarded.close();
    }
  });

  test.each([
    ["address", "nomad.example"],
    ["token", "from-a-file\n"],
    ["namespace", "*"],
    ["timeoutMs", Infinity],
  ])("the option %s cannot be %j", async (name, value) => {
    await expect(open({ ...cluster(), [name]: value })).rejects.toThrow(`${name} must be `);
  });

  test.each([
    [{ Stop: true }, "Job.Stop"],
    [{ ParentID: "report" }, "Job.ParentID"],
    [{ ID: ".." }, "name"],
  ])("a job with %j is not registered", async (fields, field) => {
    const store = await open(cluster());
    const body = Buffer.from(JSON.stringify({ Job: { ID: "api", TaskGroups, ...fields } }));
    expect(await failureOf(store.apply("json", body))).toMatchObject({ field, outcome: "none" });
  });

  test("JSON in UTF-16 is named as that, and a byte order mark and CRLF are none", async () => {
    const store = await open(cluster());
    const text = `\uFEFF${JSON.stringify({ Job: { ID: "api", TaskGroups } })}\r\n`;
    await expect(store.apply("json", Buffer.from(text, "utf16le"))).rejects.toThrow("UTF-16");
    const { ref } = await store.apply("json", Buffer.from(text));
    expect(Buffer.from((await store.get(ref, "json")).body).toString()).toBe(text);
  });
});

test("a lost allocation that was replaced does not keep a job from being ready", () => {
  const job = { Status: "running" } as Job;
  expect(liveState(job, { Summary: { all: { Lost: 1, Running: 1 } } }).ready).toBe(true);
  expect(liveState(job, { Summary: { all: { Lost: 1, Running: 0 } } }).ready).toBe(false);
});
