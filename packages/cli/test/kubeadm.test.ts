/**
 * The manual's steps for kubeadm, inside a machine of the testbed. The tests share it, in order.
 */

import { appendFile, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import {
  kubeadm,
  kubectl,
  nodeMachineConfiguration,
  serverForTests,
  startNodeMachine,
  type SystemdMachine,
  systemdProblem,
} from "@engenho/testbed";
import { afterAll, describe, expect, test } from "vitest";
import { engenhoScript, repository, scriptWith } from "./manual-scripts.ts";

const server = await serverForTests(kubeadm);
const client = await serverForTests(kubectl);
const problem = await systemdProblem({ podman: true, current: false });
if (problem !== undefined) {
  if (process.env["CI"] === "true") throw new Error(problem);
  console.warn(`SKIPPED the tests of kubeadm: ${problem}`);
}

const patiently = { timeout: 300_000, interval: 2_000 };

const workload = `
{ apiVersion: v1, kind: Secret, metadata: { name: web }, stringData: { WORD: swordfish } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: localhost/busybox:1
          command: [/bin/sh, -c, "echo $WORD; sleep 1000"]
          envFrom: [{ secretRef: { name: web } }]
`;

const canRun = server !== undefined && client !== undefined && problem === undefined;

describe.runIf(canRun)("kubeadm", { timeout: 600_000 }, () => {
  let machine: SystemdMachine;

  async function sh(script: string): Promise<string> {
    const { code, output, complaint } = await machine.run("sh", "-ec", `cd /tmp\n${script}`);
    if (code !== 0) throw new Error(`${script} failed: ${output}${complaint}`);
    return output;
  }

  const runKubectl = (args: string): Promise<string> =>
    sh(`'${client?.path}' --kubeconfig /etc/kubernetes/admin.conf ${args}`);

  afterAll(() => machine?.close());

  test("passes its preflight checks of etcd", async () => {
    if (!canRun) return;
    const shared = [repository, dirname(process.execPath), dirname(client.path)];
    machine = await startNodeMachine(server, shared);
    await writeFile(`${machine.root}/usr/bin/engenho`, engenhoScript, { mode: 0o755 });
    await sh(scriptWith("kubeadm init phase certs"));
    await appendFile(`${machine.root}/tmp/kubeadm.yaml`, nodeMachineConfiguration);
    await expect.poll(() => sh("journalctl -u engenho"), patiently).toContain("--etcd-servers");
    expect(await sh("kubeadm init phase preflight --config kubeadm.yaml 2>&1")).not.toMatch(
      /etcd/i,
    );
  });

  test("renews the face's certificate without a restart", async () => {
    await sh(scriptWith("kubeadm certs renew"));
    const renewed = await sh("cat /etc/kubernetes/pki/etcd/server.crt");
    const served = () => sh("openssl s_client -connect 127.0.0.1:2379 </dev/null || true");
    await expect.poll(served, patiently).toContain(renewed);
  });

  test("makes a node that runs a Deployment with a Secret", async () => {
    // In the background, because it can take longer than one command in the machine may.
    await writeFile(`${machine.root}/tmp/init.sh`, scriptWith("kubeadm init --config"));
    await sh('(set +e; sh -e init.sh; echo "exit status $?") >init.log 2>&1 &');
    await expect.poll(() => sh("cat init.log"), patiently).toMatch(/^exit status/m);
    expect(await sh("cat init.log")).toMatch(/^exit status 0$/m);
    await expect.poll(() => runKubectl("get nodes"), patiently).toMatch(/^node +Ready /m);
    await writeFile(`${machine.root}/tmp/web.yaml`, workload);
    await runKubectl("apply -f web.yaml");
    await expect.poll(() => runKubectl("logs deployment/web"), patiently).toBe("swordfish\n");
    await sh(scriptWith("systemctl daemon-reload"));
    expect(await sh("systemctl show engenho --property ExecStart")).toContain("--must-exist");
  });
});
