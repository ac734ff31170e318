/** The real kube-controller-manager on a face. No kubelet runs, so Pods stay pending. */

import { kubeControllerManager, kubectl, serverForTests, startControllers } from "@engenho/testbed";
import { describe, expect, onTestFinished, test } from "vitest";
import { at, listAt } from "../../src/values/read.ts";
import { serve } from "../support.ts";
import { openShell } from "./open-shell.ts";

const client = await serverForTests(kubectl);
const manager = await serverForTests(kubeControllerManager);

const pods = "/api/v1/pods";
const deployments = "/apis/apps/v1/deployments";
const replicaSets = "/apis/apps/v1/replicasets";

describe.skipIf(!client || !manager)("kube-controller-manager", () => {
  test("scales a Deployment up and down, rolls it out and back, and collects its garbage", async () => {
    if (!manager) return;
    const { face, send } = await serve();
    const run = await openShell(face, client);
    const controllers = await startControllers(manager, face.kubeconfig);
    onTestFinished(async ({ task }) => {
      if (task.result?.state === "fail") console.error(controllers.endOfLog());
      await controllers[Symbol.asyncDispose]();
    });
    /** Waits until the listed objects have these values at a path. */
    const expectSoon = async (
      list: string,
      path: readonly string[],
      values: readonly unknown[],
    ) => {
      const read = async () =>
        listAt((await send("GET", list)).body, "items").map((one) => at(one, ...path));
      await expect.poll(read, { timeout: 90_000 }).toMatchObject(values);
    };
    const expectPods = (length: number, image: string) =>
      expectSoon(
        pods,
        ["spec", "containers"],
        Array.from({ length }, () => [{ image }]),
      );
    const revision = ["metadata", "annotations", "deployment.kubernetes.io/revision"];

    await run("kubectl apply -f team/api.yaml");
    await expectPods(2, "example.com/api:1.4.0");
    for (const replicas of [5, 1]) {
      await run(`kubectl scale deployment api --replicas=${replicas}`);
      await expectPods(replicas, "example.com/api:1.4.0");
      await expectSoon(deployments, ["status", "replicas"], [replicas]);
    }
    await expectSoon(replicaSets, revision, ["1"]);

    // A rolling update would wait for the new Pod to be ready.
    await run(
      `kubectl patch deployment api -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'`,
    );
    await run("kubectl set image deployment/api api=example.com/api:2");
    await expectPods(1, "example.com/api:2");
    await expectSoon(deployments, revision, ["2"]);
    await run("kubectl rollout undo deployment/api");
    await expectPods(1, "example.com/api:1.4.0");

    await run("kubectl delete deployment api");
    await expectSoon(replicaSets, [], []);
    await expectSoon(pods, [], []);
  });
});
