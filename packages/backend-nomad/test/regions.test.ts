/** Two federated regions: a job must never start where its store cannot see it. */

import { once } from "node:events";
import type { ServerResponse } from "node:http";
import { type Nomad, startNomad } from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { ApiClient } from "../src/api/api-client.ts";
import { checkRegion } from "../src/jobs/job-checks.ts";
import { startProxy } from "./proxy.ts";
import { failureOf, jobFile, open, server, shown } from "./support.ts";

const refusal = {
  code: "invalid_manifest",
  outcome: "none",
  // The advice must not be the job's region, with which a restore would replace that region's jobs.
  reason: expect.stringContaining("NOMAD_REGION to the region of the agent"),
};

function jobIn(region: string, name: string): Uint8Array {
  // Nomad does not scale a job during a deployment.
  return jobFile(name, { job: `region = "${region}"\nupdate { max_parallel = 0 }` });
}

function isPeersRequest(call: string): boolean {
  return call.startsWith("GET /v1/status/peers");
}

describe.skipIf(server === undefined)("an agent of north", () => {
  let north: Nomad;
  let south: Nomad;
  beforeAll(async () => {
    await Promise.all([
      startNomad({ server, region: "north" }).then((cluster) => (north = cluster)),
      startNomad({ server, region: "south" }).then((cluster) => (south = cluster)),
    ]);
    const { member } = await south.request<{ member: { Port: number } }>("GET", "agent/self");
    await north.request("POST", `agent/join?address=127.0.0.1:${member.Port}`);
    await vi.waitFor(() => north.request("GET", "status/peers?region=south"), { timeout: 60_000 });
  });
  afterAll(() => Promise.all([north?.close(), south?.close()]));

  /** The regions that have a job with this ID. */
  async function regionsOf(name: string): Promise<readonly string[]> {
    const regions: string[] = [];
    for (const [region, cluster] of Object.entries({ north, south })) {
      const jobs = await cluster.request<readonly { ID: string }[]>("GET", "jobs");
      if (jobs.some(({ ID }) => ID === name)) regions.push(region);
    }
    return regions;
  }

  test.each(["south", "mars"])("refuses a job that names %s", async (region) => {
    const store = await open({ address: north.address });
    const error = await failureOf(store.apply("hcl", jobIn(region, "stray")));
    expect(error).toMatchObject({ ...refusal, field: "job.region" });
    expect(await regionsOf("stray")).toEqual([]);
  });

  test.each([
    { named: "", region: undefined, runsIn: "north", requests: 0 },
    { named: "global", region: undefined, runsIn: "north", requests: 0 },
    { named: "north", region: undefined, runsIn: "north", requests: 2 },
    { named: "global", region: "south", runsIn: "south", requests: 0 },
    { named: "south", region: "south", runsIn: "south", requests: 0 },
  ])(
    "runs a job that names $named in $runsIn, if the region option is $region",
    async ({ named, region, runsIn, requests }) => {
      const calls: string[] = [];
      const address = await startProxy(north.address, (call) => calls.push(call));
      const store = await open({ address, ...(region && { region }) });
      const name = `accepted-${named}-${runsIn}`;
      expect(await store.apply("hcl", jobIn(named, name))).not.toHaveProperty("warnings");
      expect(await regionsOf(name)).toEqual([runsIn]);
      expect(calls.filter(isPeersRequest)).toHaveLength(requests);
    },
  );

  test("restores a snapshot of south only with the region option, and then warns", async () => {
    const source = await open({ address: south.address, store: "moved" });
    await source.apply("hcl", jobFile("first"));
    await source.apply("hcl", jobIn("global", "scaled"));
    // The JSON of a job has its region, although the file named none.
    await south.request("POST", "job/scaled/scale", { Count: 2, Target: { Group: "all" } });
    await expect.poll(() => shown(source, "scaled")).toMatchObject({ format: "json" });
    const snapshot = await source.snapshot();

    const target = await open({ address: north.address, store: "moved" });
    await expect(target.validateRestore?.(snapshot)).rejects.toMatchObject(refusal);
    await expect(target.restore(snapshot)).rejects.toMatchObject(refusal);
    expect(await regionsOf("first")).toEqual(["south"]);

    const moving = await open({ address: north.address, store: "moved", region: "north" });
    const lines: string[] = [];
    await moving.restore(snapshot, { onWarning: (line) => void lines.push(line) });
    expect(lines).toEqual([expect.stringMatching(/scaled: .* region south, but runs in north/)]);
    expect(await regionsOf("scaled")).toEqual(["north", "south"]);
    expect(await moving.snapshot()).toEqual(snapshot);
  });

  test("leaves a multiregion job to Nomad, unless it lists no region", async () => {
    const store = await open({ address: north.address });
    const validate = (regions: string) =>
      store.validate?.(
        "hcl",
        jobFile("many", { job: `region = "south"\nmultiregion {\n${regions}\n}` }),
      );
    await expect(validate('region "north" {}')).resolves.toMatchObject({ ref: { name: "many" } });
    await expect(validate("")).rejects.toMatchObject(refusal);
  });

  const answers: Readonly<Record<string, (response: ServerResponse) => unknown>> = {
    refuses: (response) => response.writeHead(403).end('{"message":"forbidden"}'),
    replaces: (response) => response.writeHead(200).end("<html>Log in</html>"),
    drops: (response) => response.destroy(),
  };

  test.each(Object.entries(answers))(
    "still writes behind a proxy that %s the list of servers",
    async (name, answer) => {
      // Either request alone may fail.
      for (const suffix of ["peers", "region=north"]) {
        const address = await startProxy(north.address, (call, response) => {
          if (isPeersRequest(call) && call.endsWith(suffix)) answer(response);
        });
        const store = await open({ address });
        const file = jobIn("north", `${name}-${suffix.length}`);
        expect(await store.apply("hcl", file)).toMatchObject({ operation: "created" });
      }
    },
  );

  test("accepts a job after the timeout, behind a proxy that stays silent", async () => {
    const address = await startProxy(north.address, (_, response) => once(response, "close"));
    // A whole store with so short a timeout would fail on a busy machine.
    const client = new ApiClient({ address }, 100);
    onTestFinished(() => client.close());
    expect(await checkRegion(client, { Region: "north" })).toEqual([]);
  });

  test("leaves the refusal of an unknown region to Nomad, behind such a proxy", async () => {
    const address = await startProxy(north.address, (call, response) => {
      if (isPeersRequest(call)) response.writeHead(403).end();
    });
    const error = await failureOf((await open({ address })).apply("hcl", jobIn("mars", "stray")));
    expect(error).toMatchObject({ code: "invalid_manifest", field: "job.region", outcome: "none" });
  });
});
