/**
 * `engenho serve systemd:pods` on a real systemd, with the real kubectl and
 * kube-controller-manager.
 */

import { kubeControllerManager, kubectl, serverForTests, systemdProblem } from "@engenho/testbed";
import { expect, test } from "vitest";
import { PodHost } from "./pod-host.ts";

const client = await serverForTests(kubectl);
const manager = await serverForTests(kubeControllerManager);
const problem = await systemdProblem({ podman: true });
if (problem !== undefined && process.env["CI"] === "true") throw new Error(problem);
if (problem !== undefined) console.warn(`testbed: SKIPPED systemd: ${problem}`);

const manifests = `
apiVersion: v1
kind: ConfigMap
metadata: { name: web }
data: { GREETING: hello }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: localhost/busybox:1
          command: [sh, -c, 'trap exit TERM; echo first; echo "$GREETING" >/dev/stdout; sleep 1000d & wait']
          envFrom: [{ configMapRef: { name: web } }]
`;

const rollOut = "kubectl rollout status deployment/web --timeout=110s";
/** The images of the containers that podman really runs, on one line. */
const runningImages = "podman ps --format '{{.Image}}' | grep busybox | xargs";

function copies(count: number, image: string): RegExp {
  return new RegExp(`^${Array.from({ length: count }, () => image).join(" ")}$`);
}

async function deploy(host: PodHost): Promise<void> {
  await host.serve();
  await host.write("/tmp/web.yaml", manifests);
  expect(await host.run("kubectl apply -f /tmp/web.yaml")).toMatch(
    /^Warning: .*kube-controller-manager/m,
  );
  await host.startControllers();
  await host.run(rollOut);
  await host.shows(
    "kubectl get pods --no-headers",
    /^web\S+ +1\/1 +Running .*\nweb\S+ +1\/1 +Running .*$/,
  );
  await host.shows("kubectl logs deployment/web", /\nfirst\nhello$/);
  expect(await host.run("kubectl logs -l app=web -c web --tail=1")).toBe("hello\nhello");
}

async function updateAndRollBack(host: PodHost): Promise<void> {
  await host.run("podman tag localhost/busybox:1 localhost/busybox:2");
  await host.run(`kubectl set image deployment/web web=localhost/busybox:2 && ${rollOut}`);
  await host.shows(runningImages, copies(2, "localhost/busybox:2"));
  await host.run("kubectl scale deployment/web --replicas=1");
  await host.shows(runningImages, copies(1, "localhost/busybox:2"));
  await host.run(`kubectl rollout undo deployment/web && ${rollOut}`);
  await host.run(`kubectl scale deployment/web --replicas=2 && ${rollOut}`);
  await host.shows(runningImages, copies(2, "localhost/busybox:1"));
  await host.shows("kubectl get pods --no-headers | wc -l", /^2$/);
}

async function runJob(host: PodHost): Promise<void> {
  await host.run(
    "kubectl create job once --image=localhost/busybox:1 -- sh -c 'echo start; sleep 2; echo end'",
  );
  await host.shows("kubectl logs -f job/once", /^start\nend$/);
  await host.run("kubectl wait --for=condition=complete job/once --timeout=110s");
}

async function killContainer(host: PodHost): Promise<void> {
  await host.run(
    "podman kill $(podman ps --format '{{.ID}} {{.Image}}' | grep -m1 busybox | cut -d' ' -f1)",
  );
  const pod = await host.shows("kubectl get pods --no-headers", /^(web\S+) +1\/1 +Running +1 /m);
  expect(await host.run(`kubectl describe pod ${pod}`)).toMatch(/Exit Code: +137/);
  expect(await host.run(`kubectl logs --previous ${pod}`)).toBe("first\nhello");
}

/** The image's `sleep` is process 1, so it ignores SIGTERM. */
async function deleteSlowPod(host: PodHost): Promise<void> {
  await host.run(
    "kubectl run slow --image=localhost/busybox:1 && kubectl wait --for=condition=ready pod/slow --timeout=110s",
  );
  await host.run("kubectl delete pod slow --grace-period=600 --wait=false");
  expect(await host.run("kubectl get pod slow")).toMatch(/ Terminating /);
  await host.run("kubectl delete pod slow --grace-period=1 --timeout=110s");
  expect((await host.attempt("kubectl get pod slow")).output).toContain("NotFound");
}

async function reboot(host: PodHost): Promise<void> {
  const names = await host.run("kubectl get pods -o name");
  await host.reboot();
  await host.shows(runningImages, copies(2, "localhost/busybox:1"));
  await host.serve();
  await host.startControllers();
  await host.run("kubectl wait --for=condition=ready pods -l app=web --timeout=110s");
  expect(await host.run("kubectl get pods -o name")).toBe(names);
  expect(await host.run("kubectl get pods -l job-name=once")).toMatch(/ Completed /);
}

test.skipIf(!client || !manager || problem !== undefined)(
  "a Deployment and a Job run, change, survive a reboot, and leave nothing behind",
  { timeout: 900_000 },
  async () => {
    if (!client || !manager) return;
    const host = await PodHost.boot([client, manager]);
    const unitFiles = "find /etc/systemd/system ! -type d | sort";
    const unitFilesBefore = await host.run(unitFiles);
    await deploy(host);
    await updateAndRollBack(host);
    await runJob(host);
    await killContainer(host);
    await deleteSlowPod(host);
    await reboot(host);

    await host.run("kubectl delete deployment/web job/once");
    await host.shows("kubectl get pods", /^No resources found/);
    expect(await host.run(unitFiles)).toBe(unitFilesBefore);
    expect(
      await host.run("systemctl list-units --all --no-legend '*web-*' '*once-*' '*slow*'"),
    ).toBe("");
    expect(await host.run("podman ps --all --quiet")).toBe("");
  },
);
