/** Tasks on a real Nomad client: they run, change and stop, and `live` reports their state. */

import { chmod, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { StoreBackend } from "@engenho/sdk";
import { describe, expect, onTestFinished, test } from "vitest";
import { asHcl, failureOf, jobFile, type Sandbox, sandboxes, server, shown } from "./support.ts";

const sandbox = sandboxes({ client: true });
const eventually = { timeout: 60_000, interval: 200 };

const quickDeployment = 'update {\nmin_healthy_time = "100ms"\nhealth_check = "task_states"\n}';
const noRetries = `restart {\nattempts = 0\nmode = "fail"\n}\nreschedule {\nattempts = 0\nunlimited = false\n}`;
const batch = 'type = "batch"';

/** A file to which each start of a task appends its process ID. */
async function startLog(): Promise<{
  file: string;
  record: string;
  pids: () => Promise<readonly string[]>;
}> {
  const directory = await mkdtemp(join(tmpdir(), "engenho-nomad-"));
  onTestFinished(() => rm(directory, { recursive: true }));
  await chmod(directory, 0o777); // The agent may run as another user.
  const file = join(directory, "pids");
  return {
    file,
    record: `echo $$ >> ${file}`,
    pids: async () => (await readFile(file, "utf8").catch(() => "")).split("\n").filter(Boolean),
  };
}

async function expectReady(store: StoreBackend, box: Sandbox): Promise<void> {
  const live = () => store.live?.(box.ref("web"));
  await expect.poll(live, eventually).toMatchObject({ ready: true, reason: null });
}

async function expectNotReady(store: StoreBackend, box: Sandbox, reason: RegExp): Promise<void> {
  await expect
    .poll(() => store.live?.(box.ref("web")), eventually)
    .toMatchObject({ ready: false, reason: expect.stringMatching(reason) });
}

/**
 * Waits until the scheduler has handled every change of the job, and returns how many allocations
 * it has ever had.
 */
async function allocationCount(box: Sandbox): Promise<number> {
  const evaluations = () => box.request<{ Status: string }[]>("GET", "job/web/evaluations");
  await expect
    .poll(async () => (await evaluations()).map(({ Status }) => Status), eventually)
    .not.toContain("pending");
  return (await box.request<unknown[]>("GET", "job/web/allocations")).length;
}

describe.skipIf(server === undefined)("tasks", () => {
  test("a service runs, survives a comment edit, restarts on a change and stops", async () => {
    const box = await sandbox();
    const store = await box.open();
    const { record, pids } = await startLog();
    const service = (job: string, seconds: number) =>
      jobFile("web", { job, group: quickDeployment, script: `${record}; exec sleep ${seconds}` });

    const { ref } = await store.apply("hcl", service("", 100));
    await expectReady(store, box);
    await store.apply("hcl", service("# a comment", 100));
    await expectReady(store, box);
    expect(await allocationCount(box)).toBe(1);
    expect(await pids()).toHaveLength(1);

    await store.apply("hcl", service("# a comment", 200));
    await expectReady(store, box);
    await expect.poll(pids, eventually).toHaveLength(2);
    const [oldPid, newPid] = await pids();
    expect(existsSync(`/proc/${oldPid}`)).toBe(false);
    const commandLine = () => readFile(`/proc/${newPid}/cmdline`, "utf8");
    await expect.poll(commandLine, eventually).toBe("sleep\u0000200\u0000");

    await store.delete(ref);
    await expect.poll(() => existsSync(`/proc/${newPid}`), eventually).toBe(false);
  });

  test("a job from an earlier release is not restarted by its first comment edit", async () => {
    const box = await sandbox();
    const original = jobFile("web", { group: quickDeployment });
    const Meta = { engenho_store: "engenho", engenho_change: "an earlier comment edit" };
    await box.register({ ...(await box.parse(original)), Meta }, original);
    const store = await box.open();
    await expectReady(store, box);
    await store.apply("hcl", jobFile("web", { job: "# edited", group: quickDeployment }));
    await expectReady(store, box);
    expect(await allocationCount(box)).toBe(1);
  });

  test("a finished batch job runs again after a change, but not after a comment edit", async () => {
    const box = await sandbox();
    const store = await box.open();
    const { record, pids } = await startLog();
    const untilFinished = () =>
      expect.poll(() => box.job("web"), eventually).toMatchObject({ Status: "dead" });
    const { ref } = await store.apply("hcl", jobFile("web", { job: batch, script: record }));
    await untilFinished();

    for (const comment of ["# one", "# two"]) {
      const edited = jobFile("web", { job: `${batch} ${comment}`, script: record });
      expect(await store.apply("hcl", edited)).toMatchObject({ operation: "replaced" });
      expect(await allocationCount(box)).toBe(1);
      expect(await shown(await box.open(), "web")).toEqual(asHcl(edited));
      await expectReady(store, box);
    }
    const otherStore = await box.open({ store: "other" });
    expect(await failureOf(otherStore.apply("hcl", jobFile("web", { job: batch })))).toMatchObject({
      code: "conflict",
    });

    await store.apply("hcl", jobFile("web", { job: batch, script: `${record}; true` }));
    await expect.poll(pids, eventually).toHaveLength(2);
    await untilFinished();
    await store.apply("hcl", jobFile("web", { job: `${batch} #`, script: `${record}; true` }));
    await store.delete(ref);
    expect((await box.open()).resourceCount()).toBe(0);
    expect(await allocationCount(box)).toBe(2);
  });

  test.for([
    ["completed", "true", "complete"],
    ["failed", "false", "failed"],
  ])("a comment edit does not repeat a %s part of a running batch job", async (row) => {
    const [, ending, status] = row;
    const box = await sandbox();
    const store = await box.open();
    const { record, pids } = await startLog();
    const gate = await startLog();
    const second = `until [ -e ${gate.file} ]; do sleep 0.1; done`;
    const script = `${record}; if [ $NOMAD_ALLOC_INDEX = 0 ]; then ${ending}; else ${second}; fi`;
    const file = (job: string) => jobFile("web", { job, group: `count = 2\n${noRetries}`, script });
    const statuses = async () =>
      (await box.request<{ ClientStatus: string }[]>("GET", "job/web/allocations"))
        .map(({ ClientStatus }) => ClientStatus)
        .toSorted();
    await store.apply("hcl", file(batch));
    await expect.poll(statuses, eventually).toEqual([status, "running"]);

    const edited = file(`${batch} # edited`);
    const refusal = await failureOf(store.apply("hcl", edited));
    expect(refusal).toMatchObject({ code: "conflict", outcome: "none" });
    await writeFile(gate.file, "");
    await expect.poll(() => box.job("web"), eventually).toMatchObject({ Status: "dead" });
    await store.apply("hcl", edited);
    expect(await allocationCount(box)).toBe(2);
    expect(await pids()).toHaveLength(2);
  });

  test("a running batch job takes a comment before any part has finished, and a change at any time", async () => {
    const box = await sandbox();
    const store = await box.open();
    const { record, pids } = await startLog();
    const script = `${record}; if [ $NOMAD_ALLOC_INDEX = 0 ]; then exec sleep 100; fi`;
    const file = (job: string, count: number) =>
      jobFile("web", { job: `${batch}\n${job}`, group: `count = ${count}`, script });
    await store.apply("hcl", file("", 1));
    await expectReady(store, box);
    await store.apply("hcl", file("# edited", 1));
    expect(await allocationCount(box)).toBe(1);

    await store.apply("hcl", file("", 2));
    await expect
      .poll(() => box.request("GET", "job/web/allocations"), eventually)
      .toContainEqual(expect.objectContaining({ ClientStatus: "complete" }));
    await store.apply("hcl", file('meta { run = "2" }', 2));
    await expect.poll(pids, eventually).toHaveLength(4);
    await store.delete(box.ref("web"));
  });

  test("a finished batch job with tokens does not run again after a comment edit", async () => {
    const box = await sandbox();
    const store = await box.open();
    const job = `${batch}\nvault_token = "one"\nconsul_token = "two"`;
    await store.apply("hcl", jobFile("web", { job, script: "true" }));
    await expect.poll(() => box.job("web"), eventually).toMatchObject({ Status: "dead" });
    await store.apply("hcl", jobFile("web", { job: `${job} # edited`, script: "true" }));
    expect(await allocationCount(box)).toBe(1);
  });

  test("an unchanged batch job runs again only after a delete or garbage collection", async () => {
    const box = await sandbox();
    const store = await box.open();
    const { record, pids } = await startLog();
    const file = jobFile("web", { job: `${batch}\nmeta { run = uuidv4() }`, script: record });
    const untilRun = async (times: number): Promise<void> => {
      await expect.poll(pids, eventually).toHaveLength(times);
      await expect.poll(() => box.job("web"), eventually).toMatchObject({ Status: "dead" });
    };
    const { ref } = await store.apply("hcl", file);
    await untilRun(1);
    expect(await store.apply("hcl", file)).toMatchObject({ operation: "unchanged" });

    await store.delete(ref);
    await store.apply("hcl", file);
    await untilRun(2);

    const snapshot = await store.snapshot();
    expect(await allocationCount(box)).toBe(2);
    await box.request("PUT", "system/gc");
    await expect.poll(() => box.request("GET", "jobs"), eventually).toEqual([]);
    await store.restore(snapshot);
    await untilRun(3);
  });
});

describe.skipIf(server === undefined)("ready", () => {
  test("is false while a failed canary leaves the old version running", async () => {
    const box = await sandbox();
    const store = await box.open();
    const update = quickDeployment.replace("{", "{\ncanary = 1");
    const group = `${update}\n${noRetries}`;
    await store.apply("hcl", jobFile("web", { group }));
    await expectReady(store, box);
    await store.apply("hcl", jobFile("web", { group, script: "exit 1" }));
    await expectNotReady(store, box, /deployment (?:failed|running .* \(1 failed\))/);
    // Nomad 1.6.3 sometimes fails the deployment at once, and sometimes waits for the progress
    // deadline. In the first case it refuses this request. The assertion below holds only if the
    // deployment has failed.
    const { ID } = await box.request<{ ID: string }>("GET", "job/web/deployment");
    await box.request("POST", `deployment/fail/${ID}`).catch(() => {});
    await expectNotReady(store, box, /the job is running; deployment failed/);
  });

  test("is false for a failed batch job, and true after it is fixed", async () => {
    const box = await sandbox();
    const store = await box.open();
    await store.apply("hcl", jobFile("web", { job: batch, group: noRetries, script: "exit 1" }));
    await expectNotReady(store, box, /group all has 0 of 1 allocations ready \(1 failed\)/);
    await store.apply("hcl", jobFile("web", { job: batch, group: noRetries, script: "true" }));
    await expect.poll(() => allocationCount(box), eventually).toBe(2);
    await expect.poll(() => box.job("web"), eventually).toMatchObject({ Status: "dead" });
    expect(await store.live?.(box.ref("web"))).toMatchObject({ ready: true });
  });

  test("is false for a system job on no node, and true once it runs", async () => {
    const box = await sandbox();
    const store = await box.open();
    await store.apply("hcl", jobFile("web", { job: 'type = "system"\ndatacenters = ["none"]' }));
    expect(await allocationCount(box)).toBe(0);
    await expectNotReady(store, box, /no node/);
    await store.apply("hcl", jobFile("web", { job: 'type = "system"' }));
    await expectReady(store, box);
  });

  test("is false for a job that cannot be placed, and true for a periodic job", async () => {
    const box = await sandbox();
    const store = await box.open();
    const { ref } = await store.apply("hcl", jobFile("web", { job: 'datacenters = ["none"]' }));
    await expectNotReady(store, box, /1 queued/);
    await store.delete(ref);
    await store.apply("hcl", jobFile("web", { job: `${batch}\nperiodic { cron = "@yearly" }` }));
    await expectReady(store, box);
  });
});
