/** With the real controllers, Jobs restored on a new host do only the work that was left. */

import { kubeControllerManager, kubectl, serverForTests, systemdProblem } from "@engenho/testbed";
import { expect, test } from "vitest";
import { PodHost } from "./pod-host.ts";

const client = await serverForTests(kubectl);
const manager = await serverForTests(kubeControllerManager);
const problem = await systemdProblem({ podman: true });
if (problem !== undefined && process.env["CI"] === "true") throw new Error(problem);
if (problem !== undefined) console.warn(`testbed: SKIPPED systemd: ${problem}`);

/** Each run adds its name to /srv/runs/log. Any exit code but 0 fails the Job. */
function jobSpec(name: string, rest = "true") {
  const command = ["sh", "-c", `echo ${name}$JOB_COMPLETION_INDEX >>/runs/log; ${rest}`];
  const volumeMounts = [{ name: "runs", mountPath: "/runs" }];
  const spec = {
    restartPolicy: "Never",
    terminationGracePeriodSeconds: 0,
    volumes: [{ name: "runs", hostPath: { path: "/srv/runs" } }],
    containers: [{ name: "main", image: "localhost/busybox:1", command, volumeMounts }],
  };
  const rules = [{ action: "FailJob", onExitCodes: { operator: "NotIn", values: [0] } }];
  return { backoffLimit: 0, podFailurePolicy: { rules }, template: { spec } };
}

const batch = (kind: string, name: string, spec: object): string =>
  JSON.stringify({ apiVersion: "batch/v1", kind, metadata: { name }, spec });

/** On the first host, the second of its three steps never ends. */
const steps = jobSpec("step", "test $JOB_COMPLETION_INDEX = 0 -o -e /runs/new || sleep 1000d");

const manifests = [
  batch("Job", "complete", jobSpec("complete")),
  batch("Job", "half", { ...steps, completions: 3, completionMode: "Indexed" }),
  batch("CronJob", "yearly", { schedule: "0 0 1 1 *", jobTemplate: { spec: jobSpec("yearly") } }),
];

const log = "sort /srv/runs/log | xargs";
const finalizers = "kubectl get pods -o jsonpath='{..finalizers}'";

/** Makes the controller find a run that it has missed. */
function missRun(host: PodHost): Promise<string> {
  const patch = JSON.stringify({ status: { lastScheduleTime: "2020-01-01T00:00:00Z" } });
  return host.run(`kubectl patch cronjob yearly --subresource=status --type=merge -p '${patch}'`);
}

async function snapshotHalfway(host: PodHost): Promise<string> {
  await host.serve();
  await host.write("/tmp/jobs.json", manifests.join("\n"));
  await host.run("kubectl apply -f /tmp/jobs.json");
  await missRun(host);
  await host.startControllers();
  await host.shows(log, /^complete step0 step1 yearly$/);
  await host.shows("kubectl get jobs | grep -c Complete", /^2$/);
  await host.shows(finalizers, /^\["batch.kubernetes.io\/job-tracking"\]$/);
  await host.run("systemctl stop controllers serve");
  return await host.run(
    "engenho snapshot systemd:pods /tmp/backup 2>/dev/null; base64 /tmp/backup",
  );
}

test.skipIf(!client || !manager || problem !== undefined)(
  "a complete Job, a half-done Job and a CronJob repeat no finished Pod",
  { timeout: 900_000 },
  async () => {
    if (!client || !manager) return;
    const snapshot = await snapshotHalfway(await PodHost.boot([client, manager]));
    const host = await PodHost.boot([client, manager]);
    await host.write("/tmp/encoded", snapshot);
    await host.run("base64 -d /tmp/encoded >/tmp/backup; mkdir -p /srv/runs; touch /srv/runs/new");

    for (const flag of ["--dry-run", ""]) {
      const output = await host.run(`engenho restore systemd:pods /tmp/backup ${flag}`);
      expect(output.match(/^skip.* Pod .*has finished/gm), output).toHaveLength(3);
      expect(output).not.toContain("warning");
    }
    await host.serve();
    await host.startControllers();
    await host.run("kubectl wait --for=condition=complete jobs --all --timeout=110s");
    expect(await host.run(log)).toBe("step1 step2");
    expect(await host.run("kubectl get jobs -o jsonpath='{..status.failed}'")).toBe("");
    await host.run("systemctl stop controllers serve");
    await host.run("engenho doctor systemd:pods");
  },
);
