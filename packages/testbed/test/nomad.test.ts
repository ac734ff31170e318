/** The emulation of Nomad's API answers the vendor's own client, and forgets what a real server forgets. */

import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { everyReading, pairwiseReadings, startNomad } from "../src/index.ts";
import { withGo } from "../src/servers/go-build.ts";
import { runProgram } from "../src/servers/run-program.ts";

const nomad = await startNomad();
afterAll(() => nomad.close());

const environment = { ...withGo(process.env), CGO_ENABLED: "0", GOWORK: "off" };
const hasGo = (await runProgram("go", ["version"], { env: environment })).code === 0;
if (!hasGo && process.env["CI"] === "true") throw new Error("the vendor's client needs Go");

const job = (id: string, more: object = {}): object => ({
  Job: { ID: id, TaskGroups: [{ Name: "all", Count: 1, Tasks: [] }], ...more },
});

async function ask(address: string, method: string, path: string, body?: object): Promise<string> {
  const init = { method, ...(body !== undefined && { body: JSON.stringify(body) }) };
  const response = await fetch(`${address}/v1/${path}`, init);
  return `${response.status} ${await response.text()}`;
}

// Go compiles its standard library where it never has: minutes on a busy machine.
test.skipIf(!hasGo)("the vendor's client gets what it expects", { timeout: 900_000 }, async () => {
  const { code, output, complaint } = await runProgram("go", ["run", "-trimpath", "."], {
    cwd: fileURLToPath(new URL("../go/nomad-client/", import.meta.url)),
    env: { ...environment, NOMAD_ADDR: nomad.address },
    timeoutMs: 890_000,
  });
  expect({ code, lines: output.trim().split("\n") }, complaint).toEqual({
    code: 0,
    lines: [
      "namespaces 2",
      "parsed web all raw_exec",
      "mismatch true",
      "listed 1 web true true",
      "read web 0 a",
      "source true hcl2",
      "no source true",
      "stopped true 1",
      "purged true",
      "event JobRegistered web 0",
      "event JobDeregistered web 1",
      "event JobDeregistered web 1",
    ],
  });
});

test("an equal specification makes no new version, and the old source stays", async () => {
  const at = `${nomad.address}/equal`;
  const source = (Source: string): object => ({ Submission: { Source, Format: "json" } });
  await ask(at, "PUT", "jobs", { ...job("a"), ...source("one") });
  await ask(at, "PUT", "jobs", { ...job("a"), ...source("two") });
  expect(await ask(at, "GET", "job/a/submission?version=0")).toContain('"one"');
  expect(await ask(at, "GET", "job/a/submission?version=1")).toBe("404 job source not found");
});

test("an event stream begins where the server remembers, and does not say so", async () => {
  const cluster = nomad.cluster("events");
  for (let count = 0; count < 60; count++)
    cluster.register({ Job: { ...(job(`j${count}`) as { Job: { ID: string } }).Job } }, "default");
  const [first] = cluster.backlog(11);
  expect(first?.Index).toBeGreaterThan(11);
  expect(cluster.backlog(1_000).length).toBe(1);
  cluster.restarted();
  expect(cluster.backlog(0)).toEqual([]);
});

test("collection removes what is dead, and requests without the token are refused", async () => {
  const guarded = await startNomad({ token: "secret" });
  try {
    expect(await ask(guarded.address, "GET", "jobs")).toBe("403 Permission denied");
  } finally {
    await guarded.close();
  }
  const cluster = nomad.cluster("collected");
  cluster.register({ Job: (job("done") as { Job: { ID: string } }).Job }, "default");
  cluster.setStatus("default", "done", "dead");
  cluster.collect();
  expect(cluster.jobs("*")).toEqual([]);
});

test("an event stream answers before its first event", async () => {
  await using silent = await startNomad({ heartbeatMs: 1e9 });
  const response = await fetch(`${silent.address}/v1/event/stream`);
  expect(response.status).toBe(200);
  await response.body?.cancel();
});

test("a sample of the readings begins with the likely one and has every pair of settings", () => {
  const sample = pairwiseReadings();
  expect(new Set(everyReading.map((each) => JSON.stringify(each))).size).toBe(144);
  expect(sample[0]).toBe(everyReading[0]);
  expect(new Set(sample.map(({ ui, purgeEvent }) => `${ui} ${purgeEvent}`)).size).toBe(9);
  expect(sample.length).toBeLessThan(14);
});
