/** Jobs in a real Nomad, the rest in a directory. */

import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createFsBackend } from "@engenho/backend-fs";
import { createNomadBackend } from "@engenho/backend-nomad";
import type { StoreBackend } from "@engenho/sdk";
import { type Nomad, nomad as nomadKind, serverForTests, startNomad } from "@engenho/testbed";
import { afterAll, beforeEach, describe, expect, test } from "vitest";
import { mix } from "../src/index.ts";
import { failureOf, manifest } from "./support.ts";

const job = await readFile(
  new URL("../../../examples/cluster/jobs/report.nomad.hcl", import.meta.url),
);
const ref = { kind: "Job", name: "report" };

const server = await serverForTests(nomadKind);
afterAll(() => nomad?.close());

let nomad: Nomad | undefined;
let jobs: StoreBackend;
let rest: StoreBackend;
let store: StoreBackend;

beforeEach(async () => {
  const root = await mkdtemp(join(tmpdir(), "engenho-mix-"));
  nomad ??= await startNomad({ server });
  await nomad.start();
  jobs = await createNomadBackend({ address: nomad.address });
  // The tests share the server, so remove the previous test's job.
  if (jobs.resourceCount() > 0) await jobs.delete(ref);
  rest = await createFsBackend({ root, durability: "process" });
  store = await mix({ routes: [{ kinds: ["Job"], backend: jobs }], otherwise: rest });
  return async () => {
    await store.close();
    await rm(root, { recursive: true });
  };
});

const counts = () => [jobs.resourceCount(), rest.resourceCount()];

describe.skipIf(server === undefined)("a mix with Nomad", () => {
  test("each resource reaches its system, also from a snapshot", async () => {
    const empty = await store.snapshot();
    await store.apply("hcl", job);
    await store.apply("yaml", manifest("ConfigMap", "settings", "shop"));
    expect(counts()).toEqual([1, 1]);
    const full = await store.snapshot();
    await store.restore(empty);
    expect(counts()).toEqual([0, 0]);
    await store.restore(full);
    expect(counts()).toEqual([1, 1]);
    expect((await store.get(ref, "hcl")).body).toEqual(new Uint8Array(job));
  });

  test.each([
    ["yaml", "unsupported_format"],
    ["json", "invalid_manifest"],
  ])("a Kubernetes Job in %s is %s", async (format, code) => {
    expect((await failureOf(store.apply(format, manifest("Job", "one")))).code).toBe(code);
    expect(counts()).toEqual([0, 0]);
  });

  test("a job in Nomad's JSON survives snapshot and restore", async () => {
    const task = { Name: "only", Driver: "exec", Config: { command: "/bin/true" } };
    const json = { Job: { ID: "report", TaskGroups: [{ Name: "only", Tasks: [task] }] } };
    await jobs.apply("json", Buffer.from(JSON.stringify(json)));
    const full = await store.snapshot();
    await store.delete(ref);
    await store.restore(full);
    expect(counts()).toEqual([1, 0]);
  });

  test.for([
    ["Nomad", [1, 0]],
    ["the directory", [0, 1]],
  ] as const)("a job with a token in both parts moves to %s", async ([target, expected]) => {
    const file = Buffer.from(
      job.toString().replace(/^job .*$/m, '$&\nnamespace = "default"\nvault_token = "hunter2"'),
    );
    for (const part of [jobs, rest]) await part.apply("hcl", file);
    const routes = [{ kinds: ["Job"], backend: jobs }];
    const options =
      target === "Nomad" ? { routes, otherwise: rest } : { otherwise: rest, retired: [jobs] };
    await using _ = await mix({ routes: [], ...options, misplaced: "move" });
    expect(counts()).toEqual(expected);
  });

  test("the directory goes on without Nomad", async () => {
    await nomad?.stop();
    await store.apply("yaml", manifest("ConfigMap", "settings", "shop"));
    expect((await store.list("ConfigMap", undefined, "json")).items).toHaveLength(1);
  });
});
