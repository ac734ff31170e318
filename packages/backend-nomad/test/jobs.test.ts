/** Jobs as resources on a real Nomad server: their sources, other clients' changes, and errors. */

import {
  createInMemoryBackend,
  encodeEnvelope,
  encodeSnapshot,
  type StoreBackend,
} from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { apiError } from "../src/api/api-error.ts";
import {
  asHcl,
  decode,
  failureOf,
  jobFile,
  jsonJob,
  open,
  type Sandbox,
  sandboxes,
  server,
  shown,
} from "./support.ts";

const sandbox = sandboxes({ maxSourceSize: "10KB" });
/** Nomad does not scale a job during a deployment, and without a client no deployment ends. */
const noDeployment = "update { max_parallel = 0 }";
const first = jobFile("web", { job: noDeployment });
const second = jobFile("web", { job: noDeployment, script: "exec sleep 200" });

function scale(box: Sandbox, Count: number): Promise<unknown> {
  return box.request("POST", "job/web/scale", { Count, Target: { Group: "all" } });
}

async function countOf(box: Sandbox): Promise<number | null | undefined> {
  return (await box.job("web")).TaskGroups?.[0]?.Count;
}

/**
 * Returns what the store shows of `web`, after checking that an open handle and a new handle agree
 * on it.
 */
async function shownByAll(box: Sandbox, store: StoreBackend, preserveCounts = false) {
  const fresh = await box.open({ preserveCounts });
  const listed = async (handle: StoreBackend) => {
    const { items } = await handle.list("Job", undefined, "hcl");
    return items.map(({ revision, body }) => ({ revision, text: decode(body) }));
  };
  const expected = await listed(fresh);
  await expect.poll(() => listed(store)).toEqual(expected);
  return shown(fresh, "web");
}

describe.skipIf(server === undefined)("sources", () => {
  test("an edit of only a comment is stored, and does not change the job's meta", async () => {
    const box = await sandbox();
    const store = await box.open();
    await store.apply("hcl", first);
    const edited = jobFile("web", { job: "# another owner" });
    expect(await store.apply("hcl", edited)).toMatchObject({ operation: "replaced" });
    expect(await shownByAll(box, store)).toEqual(asHcl(edited));
    expect((await box.job("web")).Meta).toEqual({ engenho_store: "engenho" });
  });

  test("a scaled job is shown as JSON without marks, and an apply resets its count", async () => {
    const box = await sandbox();
    const store = await box.open();
    await store.apply("hcl", first);
    await scale(box, 2);
    expect(await store.apply("hcl", first)).toMatchObject({ operation: "replaced" });
    expect(await countOf(box)).toBe(1);

    await scale(box, 3);
    const { text = "" } = (await shownByAll(box, store)) ?? {};
    expect(JSON.parse(text)).toMatchObject({ Job: { ID: "web", TaskGroups: [{ Count: 3 }] } });
    expect(text).not.toContain("engenho");
  });

  test("a job that is stopped and started again does not show the source of version 0", async () => {
    const box = await sandbox();
    const store = await box.open();
    await store.apply("hcl", first);
    await store.apply("hcl", second);
    await box.request("DELETE", "job/web");
    await box.register({ ...(await box.job("web")), Stop: false });
    expect(await shownByAll(box, store)).toEqual({
      format: "json",
      text: expect.stringContaining("sleep 200"),
    });
    expect(await store.apply("hcl", first)).toMatchObject({ operation: "replaced" });
  });

  test("a reverted job shows the source of its target, unless that was scaled", async () => {
    const box = await sandbox();
    const store = await box.open();
    const revert = (JobVersion: number) =>
      box.request("POST", "job/web/revert", { JobID: "web", JobVersion });
    await store.apply("hcl", first);
    await scale(box, 2);
    await store.apply("hcl", second);
    await revert(0);
    expect(await shownByAll(box, store)).toEqual(asHcl(first));
    await revert(1);
    expect(await shownByAll(box, store)).toMatchObject({ format: "json" });
  });

  test("a source stays hidden after Nomad has dropped the version that it came with", async () => {
    const box = await sandbox();
    const store = await box.open();
    await store.apply("hcl", first);
    for (const count of [2, 3, 2, 3, 2, 3, 2, 3]) {
      await scale(box, count);
      expect(await shown(await box.open(), "web")).toMatchObject({ format: "json" });
    }
  });

  test("a job that `nomad job run -var` submitted is shown as JSON", async () => {
    const box = await sandbox();
    const file = Buffer.concat([
      Buffer.from('variable "count" { default = 1 }\n'),
      jobFile("web", { job: 'meta { engenho_store = "engenho" }', group: "count = var.count" }),
    ]);
    await box.command(["job", "run", "-detach", "-var", "count=2", "-"], file);
    const store = await box.open();
    expect(await shown(store, "web")).toMatchObject({ format: "json" });
    await store.apply("hcl", file);
    expect(await countOf(box)).toBe(1);
  });

  test("the JSON of `nomad job run -output` and `nomad job inspect` can be applied", async () => {
    const box = await sandbox();
    const store = await box.open();
    const output = await box.command(["job", "run", "-output", "-"], first);
    await store.apply("json", Buffer.from(output));
    expect(await shownByAll(box, store)).toEqual({ format: "json", text: output });
    const inspected = await box.command(["job", "inspect", "web"]);
    await store.apply("json", Buffer.from(inspected));
    expect(await shownByAll(box, store)).toEqual({ format: "json", text: inspected });
    expect((await box.job("web")).Constraints).toHaveLength(1);
  });

  test("a source that the server drops is reported as too large", async () => {
    const store = await (await sandbox()).open();
    const large = jobFile("web", { job: `# ${"x".repeat(20_000)}` });
    expect(await failureOf(store.apply("hcl", large))).toMatchObject({
      code: "too_large",
      outcome: "unknown",
    });
  });

  test("a restored envelope comes back byte for byte, even without a format", async () => {
    const box = await sandbox();
    const memory = await createInMemoryBackend();
    await memory.apply("native", encodeEnvelope({ ref: box.ref("web"), payload: first }));
    const snapshot = await memory.snapshot();
    await memory.close();
    await (await box.open()).restore(snapshot);
    expect(await (await box.open()).snapshot()).toEqual(snapshot);
  });
});

describe.skipIf(server === undefined)("jobs without a mark, from earlier releases", () => {
  /** Those releases changed `engenho_change` when nothing else had changed. */
  async function registerUnmarked(box: Sandbox, file: Uint8Array, change?: string): Promise<void> {
    const Meta = { engenho_store: "engenho", engenho_change: change };
    await box.register({ ...(await box.parse(file)), Meta }, file);
  }

  test("show their source, and an equal apply is unchanged", async () => {
    const box = await sandbox();
    const store = await box.open();
    const commented = jobFile("web", { job: `${noDeployment} # edited` });
    for (const [file, change] of [
      [first],
      [second],
      [first],
      [commented, "1"],
      [first, "2"],
    ] as const) {
      await registerUnmarked(box, file, change);
      expect(await shownByAll(box, store)).toEqual(asHcl(file));
      expect(await store.apply("hcl", file)).toMatchObject({ operation: "unchanged" });
    }
  });

  test("do not show an inherited source", async () => {
    const box = await sandbox();
    const store = await box.open();
    await registerUnmarked(box, first);
    await registerUnmarked(box, second);
    await scale(box, 2);
    expect(await shownByAll(box, store)).toMatchObject({ format: "json" });
    // The last of these inherits the source of version 0 just as Nomad drops that version.
    for (const count of [3, 4, 5]) await scale(box, count);
    await box.register({ ...(await box.job("web")), Priority: 70 });
    expect(await shownByAll(box, store)).toMatchObject({ format: "json" });
  });

  test("do not keep the store from opening if their ID cannot be addressed", async () => {
    const box = await sandbox();
    const watching = await box.open();
    for (const id of ["team/submission", "team/scale", "a//b", "web"])
      await registerUnmarked(box, jobFile(id));
    const store = await box.open();
    expect(store.resourceCount()).toBe(1);
    expect(store.diagnostics()["warnings"]).toHaveLength(3);
    await expect.poll(() => watching.resourceCount()).toBe(1);
  });
});

describe.skipIf(server === undefined)("preserveCounts", () => {
  test("keeps a scaled count, and other handles do not show the file's count", async () => {
    const box = await sandbox();
    const store = await box.open({ preserveCounts: true });
    await store.apply("hcl", first);
    await scale(box, 4);
    expect(await store.apply("hcl", first)).toMatchObject({ operation: "unchanged" });
    await store.apply("hcl", second);
    expect(await countOf(box)).toBe(4);
    expect(await shownByAll(box, store, true)).toEqual(asHcl(second));
    expect(await shown(await box.open(), "web")).toMatchObject({ format: "json" });
  });

  test("limits the count to the scaling range, and forgets it after a delete", async () => {
    const box = await sandbox();
    const store = await box.open({ preserveCounts: true });
    const { ref } = await store.apply("hcl", first);
    await scale(box, 4);
    await store.apply("hcl", jobFile("web", { group: "scaling { max = 3 }" }));
    expect((await box.job("web")).TaskGroups).toMatchObject([{ Count: 3, Scaling: { Min: 1 } }]);
    await store.delete(ref);
    await store.apply("hcl", first);
    expect(await countOf(box)).toBe(1);
  });
});

describe.skipIf(server === undefined)("ownership", () => {
  const batch = jobFile("web", { job: 'type = "batch"' });
  const periodic = jobFile("web", { job: 'type = "batch"\nperiodic { cron = "@yearly" }' });

  test("another client's job is a conflict, unless it is adopted", async () => {
    const box = await sandbox();
    await box.register(await box.parse(first));
    const store = await box.open();
    expect(store.resourceCount()).toBe(0);
    expect(await failureOf(store.apply("hcl", first))).toMatchObject({
      code: "conflict",
      outcome: "none",
      retryable: false,
      reason: expect.stringContaining("?adopt=true"),
    });
    const adopting = await box.open({ adopt: true });
    expect(await adopting.apply("hcl", first)).toMatchObject({ operation: "created" });
    await expect.poll(() => store.resourceCount()).toBe(1);
  });

  test("a deleted job's name can be used for another type of job", async () => {
    const box = await sandbox();
    const store = await box.open();
    for (const file of [first, batch, periodic, batch]) {
      expect(await store.apply("hcl", file)).toMatchObject({ operation: "created" });
      expect(await shownByAll(box, store)).toEqual(asHcl(file));
      await store.delete(box.ref("web"));
    }
  });

  test("a change of type purges neither a running job nor another client's stopped job", async () => {
    const box = await sandbox();
    const store = await box.open();
    await store.apply("hcl", first);
    expect(await failureOf(store.apply("hcl", batch))).toMatchObject({
      code: "invalid_manifest",
      outcome: "none",
      reason: expect.stringMatching(/from type "service" to "batch"; delete the job/),
    });
    await box.register({ ...(await box.parse(first)), Stop: true });
    expect(await failureOf(store.apply("hcl", batch))).toMatchObject({ code: "conflict" });
    expect(await box.job("web")).toMatchObject({ Type: "service", Version: 1 });
  });

  test("another client's stopped job is replaced only with adopt", async () => {
    const box = await sandbox();
    const store = await box.open();
    await box.register(await box.parse(first));
    await box.request("DELETE", "job/web");
    const stopped = await box.job("web");
    for (const options of [{}, { ifRevision: "absent" }] as const) {
      expect(await failureOf(store.apply("hcl", second, options))).toMatchObject({
        code: "conflict",
        outcome: "none",
        reason: expect.stringMatching(/stopped job web .* adopt/),
      });
    }
    const snapshot = encodeSnapshot(
      ["other", "web"].map((name) => {
        const ref = box.ref(name);
        return { ref, envelope: encodeEnvelope({ ref, format: "hcl", payload: jobFile(name) }) };
      }),
    );
    expect(await failureOf(store.restore(snapshot))).toMatchObject({
      code: "conflict",
      outcome: "none",
    });
    expect(await box.job("web")).toMatchObject({ JobModifyIndex: stopped.JobModifyIndex });
    const adopting = await box.open({ adopt: true });
    expect(await adopting.apply("hcl", second)).toMatchObject({ operation: "created" });
  });

  test("an apply returns Nomad's warnings, one for each line", async () => {
    const box = await sandbox();
    const store = await box.open();
    const group = "network { mbits = 10 }\nupdate { max_parallel = 3 }\ncount = 2";
    const { warnings } = await store.apply("hcl", jobFile("web", { group }));
    expect(warnings).toEqual([
      expect.stringMatching(
        /^Nomad says: Group "all" has warnings: Update max .*; mbits has been .*$/,
      ),
    ]);
    expect(await store.apply("hcl", first)).not.toHaveProperty("warnings");
  });

  test("a purge by another client is noticed although it has no event", async () => {
    const box = await sandbox();
    const store = await box.open();
    await store.apply("hcl", first);
    await box.request("DELETE", "job/web?purge=true");
    expect(await store.apply("hcl", first)).toMatchObject({ operation: "created" });
  });
});

describe.skipIf(server === undefined)("errors", () => {
  test("IDs that the API cannot address are refused, and similar ones work", async () => {
    const box = await sandbox();
    const store = await box.open();
    const refused = [
      "team/scale",
      "a/versions",
      "a/submission",
      "a//b",
      "a/./b",
      "a/",
      "../a",
      ".",
    ];
    for (const ID of refused) {
      const error = await failureOf(store.apply("json", jsonJob({ ID })));
      expect(error, ID).toMatchObject({ code: "invalid_reference", outcome: "none" });
    }
    const accepted = ["scale", "team/scaler", "scale/team", ".../a", ".a", "a%2Fb", "a?b#c"];
    for (const ID of accepted) await store.apply("json", jsonJob({ ID }));
    const other = await box.open();
    for (const ID of accepted) {
      expect((await other.get(box.ref(ID), "json")).body).toEqual(jsonJob({ ID }));
      await other.delete(box.ref(ID));
    }
  });

  test.each([
    [{ group: "cuont = 2" }, /argument named "cuont" .* Did you mean "count"/],
    [{ group: "netwrok {}" }, /Blocks of type "netwrok"/],
    [{ group: 'count = file("n")' }, /function "file" failed/],
    [{ group: 'shutdown_delay = "hunter2"' }, /invalid duration "…"/],
    [{ job: "priority = 1000" }, /priority must be between/],
    [{ job: 'node_pool = "gpu"' }, /nonexistent node pool "gpu"/],
    [{ job: 'type = "permission denied"' }, /Invalid job type/],
  ])("%j is an invalid manifest, with Nomad's explanation", async (parts, reason) => {
    const store = await (await sandbox()).open();
    expect(await failureOf(store.apply("hcl", jobFile("web", parts)))).toMatchObject({
      code: "invalid_manifest",
      outcome: "none",
      reason: expect.stringMatching(reason),
    });
  });

  test.each([
    [{ Stop: true }, "Job.Stop"],
    [{ ParentID: "report" }, "Job.ParentID"],
    [{ TaskGroups: [null] }, "Job.TaskGroups"],
    [{ Constraints: "none" }, "Job.Constraints"],
  ])("a job with %j is refused", async (fields, field) => {
    const store = await (await sandbox()).open();
    const error = await failureOf(store.apply("json", jsonJob({ ID: "api", ...fields })));
    expect(error).toMatchObject({ code: "invalid_manifest", field, outcome: "none" });
  });

  test("a Kubernetes Job is refused, also in a snapshot", async () => {
    const box = await sandbox();
    const store = await box.open();
    const metadata = { name: "a", namespace: box.namespace };
    const body = Buffer.from(JSON.stringify({ apiVersion: "batch/v1", kind: "Job", metadata }));
    expect(await failureOf(store.apply("json", body))).toMatchObject({ code: "invalid_manifest" });
    const memory = await createInMemoryBackend();
    await memory.apply("json", body);
    await expect(store.restore(await memory.snapshot())).rejects.toThrow("a Kubernetes Job");
    await memory.close();
  });

  test("JSON in UTF-16 is refused, and a byte order mark and CRLF are kept", async () => {
    const store = await (await sandbox()).open();
    const text = `\uFEFF${decode(jsonJob({ ID: "api" }))}\r\n`;
    await expect(store.apply("json", Buffer.from(text, "utf16le"))).rejects.toThrow("UTF-16");
    const { ref } = await store.apply("json", Buffer.from(text));
    expect(Buffer.from((await store.get(ref, "json")).body).toString()).toBe(text);
  });

  test("a missing namespace is an error, unless createNamespaces is set", async () => {
    const box = await sandbox();
    const options = { address: box.cluster.address, store: "shop" };
    const file = jobFile("web", { job: 'namespace = "shop"' });
    expect(await failureOf((await open(options)).apply("hcl", file))).toMatchObject({
      code: "invalid_reference",
      field: "namespace",
      reason: expect.stringContaining("?createNamespaces=true"),
    });
    const creating = await open({ ...options, createNamespaces: true });
    expect((await creating.apply("hcl", file)).ref).toMatchObject({ namespace: "shop" });
    const limited = await box.open();
    expect(await failureOf(limited.apply("hcl", file))).toMatchObject({ field: "namespace" });
  });

  test("an unknown region option fails when the store opens", async () => {
    const error = await failureOf((await sandbox()).open({ region: "mars" }));
    expect(error).toMatchObject({ code: "invalid_reference", verb: "open" });
  });
});

test.each([
  "rpc error: EOF",
  "rpc error: rpc error: leadership lost while committing log",
  "rpc error: failed to get conn: dial tcp 127.0.0.1:4647: connect: connection refused",
  "timed out enqueuing operation",
  "No cluster leader",
])("%j is unavailable, with an unknown outcome", (text) => {
  const error = apiError({ status: 500, text, index: 0 }, "unknown");
  expect(error).toMatchObject({ code: "unavailable", outcome: "unknown" });
});

test.each([
  ["address", "nomad.example"],
  ["token", "from-a-file\n"],
  ["namespace", "*"],
  ["lock", "no"],
  ["timeoutMs", Infinity],
])("the option %s must not be %j", async (name, value) => {
  const opening = open({ address: "http://127.0.0.1:1", [name]: value });
  await expect(opening).rejects.toThrow(`${name} must be `);
});

test("a proxy's error leaves the outcome of a write unknown, whatever its words", () => {
  const response = { status: 502, text: "The proxy server received an invalid response" };
  expect(apiError(response as Parameters<typeof apiError>[0], "unknown")).toMatchObject({
    code: "unavailable",
    outcome: "unknown",
  });
});
