/** A restore runs the Pods that have work left, and warns where it cannot know that. */

import fs from "node:fs";
import { join } from "node:path";
import { encodeEnvelope, encodeSnapshot } from "@engenho/sdk";
import { snapshotWithFacts } from "@engenho/sdk/internal";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { PodSupervisor } from "../src/pods/pod-supervisor.ts";
import { eventually, manifest, PodHost, refOf, shell } from "./pod-support.ts";
import { lookForSystemd } from "./support.ts";

const problem = await lookForSystemd(true);
const host = new PodHost(problem);
afterEach(() => void vi.restoreAllMocks());

const owner = { apiVersion: "batch/v1", kind: "Job", name: "job", uid: "1", controller: true };
const counted = { ownerReferences: [owner] };
const awaited = { ...counted, finalizers: ["batch.kubernetes.io/job-tracking"] };

/** Each run adds a line to the file with the Pod's name in /srv/runs. */
function specOf(name: string, more: object = {}) {
  const volumeMounts = [{ name: "runs", mountPath: "/runs" }];
  return {
    restartPolicy: "Never",
    terminationGracePeriodSeconds: 0,
    volumes: [{ name: "runs", hostPath: { path: "/srv/runs" } }],
    containers: [shell(`echo ran >>/runs/${name}`, { volumeMounts })],
    ...more,
  };
}

type Row = readonly [name: string, metadata: object, more?: object];

function snapshotOf(...rows: readonly Row[]): Uint8Array {
  const entries = rows.map(([name, metadata, more]) => {
    const payload = manifest("Pod", name, { spec: specOf(name, more) }, { ...metadata });
    const ref = refOf(name);
    return { ref, envelope: encodeEnvelope({ ref, format: "json", payload }) };
  });
  return encodeSnapshot(entries);
}

/** Returns the warnings. */
async function restore(snapshot: Uint8Array): Promise<readonly string[]> {
  const warnings: string[] = [];
  await host.store.restore(snapshot, { onWarning: (warning) => void warnings.push(warning) });
  return warnings.toSorted();
}

/** How often the Pod has run, once systemd has nothing left to start. */
async function runsOf(name: string): Promise<number> {
  const busy = `systemctl list-jobs --no-legend; systemctl list-units --no-legend --state=active,activating,deactivating 'default_${name}*'`;
  await eventually(async () => expect(await host.sh(busy)).toBe(""));
  return (await host.sh(`cat /srv/runs/${name}`)).split("\n").length - 1;
}

const warningOf = (name: string, words: string) => expect.stringMatching(`/${name}: .*${words}`);
const unknown = { waiting: expect.objectContaining({ reason: "ContainerStatusUnknown" }) };

describe.skipIf(problem !== undefined)("a restore", () => {
  beforeEach(async () => {
    await host.open();
    await restore(snapshotOf());
  });

  test("starts every Pod that runs once, except those that a Job has counted", async () => {
    const snapshot = snapshotOf(
      ["awaited", awaited],
      ["bare", {}],
      ["counted", counted],
      ["other", { ownerReferences: [{ ...owner, apiVersion: "batch.volcano.sh/v1alpha1" }] }],
    );
    const warnings = [
      warningOf("awaited", "runs even if it had finished"),
      warningOf("bare", "runs even if it had finished"),
      warningOf("counted", "does not run again"),
      warningOf("other", "runs even if it had finished"),
    ];
    await host.open(true);
    expect((await host.store.validateRestore?.(snapshot))?.toSorted()).toEqual(warnings);
    expect(await host.sh("ls /var/lib/engenho/pods")).toBe("");
    await host.open();
    expect(await restore(snapshot)).toEqual(warnings);
    for (const name of ["awaited", "bare", "other"]) expect(await runsOf(name), name).toBe(1);
    expect(await runsOf("counted")).toBe(0);

    // An exit code could match a podFailurePolicy.
    expect((await host.status("counted")).phase).toBe("Failed");
    const { state, lastState } = (await host.container("counted")) ?? {};
    expect({ state, lastState }).toEqual({ state: unknown, lastState: {} });
    expect(await host.store.live?.(refOf("counted"))).toMatchObject({ ready: null });
    await expect(host.logs("counted", { follow: true })).rejects.toThrow("ContainerStatusUnknown");
  });

  test("skips the Pods that had finished in a snapshot with facts", async () => {
    const waiting = { containers: [shell("sleep 1000d")] };
    await restore(snapshotOf(["ended", {}], ["unfinished", {}, waiting]));
    expect(await runsOf("ended")).toBe(1);
    await host.open(true);
    const { bytes, facts } = await snapshotWithFacts(host.store);
    expect(facts).toEqual({ finished: [refOf("ended")] });
    await host.open();
    await restore(snapshotOf());

    const [onSkipped, onWarning] = [vi.fn<() => void>(), vi.fn<() => void>()];
    await host.store.restore(bytes, { facts, onSkipped, onWarning });
    expect([onSkipped.mock.calls, onWarning.mock.calls]).toEqual([[[refOf("ended")]], []]);
    await eventually(async () => expect((await host.status("unfinished")).phase).toBe("Running"));
    expect(await runsOf("ended")).toBe(1);
    await host.store.restore(bytes, { facts, runFinished: true });
    expect(await runsOf("ended")).toBe(2);
  });

  test("leaves a counted Pod stopped and in order, even without its ConfigMap", async () => {
    const volumes = [...specOf("").volumes, { name: "settings", configMap: { name: "gone" } }];
    await restore(snapshotOf(["kept", counted, { volumes }]));
    for (const readOnly of [true, false]) {
      await host.open(readOnly);
      expect(host.store.diagnostics()).toEqual(expect.objectContaining({ notRun: {}, drift: {} }));
    }
    await host.put("ConfigMap", "gone", { data: { a: "b" } });
    await host.apply("kept", specOf("kept", { volumes }), { ...counted, labels: { a: "b" } });
    // This is what a boot does.
    await host.sh("systemctl start default_kept");
    expect(await runsOf("kept")).toBe(0);
    expect((await host.container("kept"))?.state).toEqual(unknown);

    await host.store.delete(refOf("kept"));
    await host.apply("kept", specOf("kept", { volumes }), counted);
    expect(await runsOf("kept")).toBe(1);
  });

  test("keeps the status of a Pod that the host has, also if it repairs the record", async () => {
    await host.output("real", specOf("real"), awaited);
    expect(await restore(snapshotOf(["real", counted]))).toEqual([]);
    await host.store.close();
    fs.writeFileSync(join(host.machine.root, "var/lib/engenho/supervised/Pod/default:real"), "cut");
    await host.open();
    expect(await restore(snapshotOf(["real", counted]))).toEqual([]);
    expect((await host.status("real")).phase).toBe("Succeeded");

    // Another spec replaces it.
    const replaced = snapshotOf(["real", counted, { hostname: "other" }]);
    expect(await restore(replaced)).toEqual([warningOf("real", "does not run again")]);
    expect(await runsOf("real")).toBe(1);
  });

  test.for([{}, { labels: { a: "b" } }])("starts a disabled Pod, with %j", async (metadata) => {
    const runs = { restartPolicy: "Always", containers: [shell("exec sleep 999")] };
    await restore(snapshotOf(["off", {}, runs]));
    await host.untilReady("off");
    await host.sh("systemctl disable --now default_off");
    expect(await restore(snapshotOf(["off", metadata, runs]))).toEqual([
      warningOf("off", "it is disabled"),
    ]);
    expect(await host.sh("systemctl is-enabled default_off")).toBe("enabled\n");
    await host.untilReady("off");
  });

  test("that ends after the records leaves the next open nothing to run again", async () => {
    const cut = vi.spyOn(PodSupervisor.prototype, "run").mockRejectedValue(new Error("killed"));
    await expect(restore(snapshotOf(["done", counted], ["due", awaited]))).rejects.toThrow(
      "killed",
    );
    cut.mockRestore();
    await host.open();
    expect(await runsOf("due")).toBe(1);
    expect(await runsOf("done")).toBe(0);
    expect((await host.container("done"))?.state).toEqual(unknown);
  });
});
