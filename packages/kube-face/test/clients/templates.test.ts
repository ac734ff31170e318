/** The real Helm, and the Kustomize that is part of kubectl, on a face. */

import { helm, kubectl, serverForTests } from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import { serve } from "../support.ts";
import { openShell } from "./open-shell.ts";

const client = await serverForTests(kubectl);
const charts = await serverForTests(helm);
const replicas = "kubectl get deployment site -o jsonpath={.spec.replicas}";

describe.skipIf(!client || !charts)("Helm, with the chart of `helm create`", () => {
  test("its output is piped into apply, diff and delete", async () => {
    const { face, store } = await serve();
    const run = await openShell(face, client, charts);
    await run("helm create site");
    const template = "helm template site ./site --set ingress.enabled=true";
    expect((await run(`${template} | kubectl apply -f -`)).split("\n")).toEqual([
      "serviceaccount/site created",
      "service/site created",
      "deployment.apps/site created",
      "ingress.networking.k8s.io/site created",
      "pod/site-test-connection created",
    ]);
    expect(await run(`${template} | kubectl diff -f -`)).toBe("");
    await run(`${template} --set replicaCount=3 | kubectl apply -f -`);
    expect(await run(replicas)).toBe("3");
    await run(`${template} | kubectl delete -f -`);
    expect(store.resourceCount()).toBe(0);
  });

  test("it installs, upgrades, rolls back and uninstalls", async () => {
    const { face, store } = await serve();
    const run = await openShell(face, client, charts);
    await run("helm create site && helm install site ./site");
    await run("helm upgrade site ./site --set replicaCount=3");
    expect(await run(replicas)).toBe("3");
    await run("helm rollback site");
    expect(await run(replicas)).toBe("1");
    await run("helm uninstall site");
    expect(store.resourceCount()).toBe(0);
  });
});

describe.skipIf(!client)("Kustomize", () => {
  test("an overlay is applied, and a generated ConfigMap is pruned when it has changed", async () => {
    const { face, store } = await serve();
    const run = await openShell(face, client);
    await run("kubectl apply -k overlay");
    expect(await run("kubectl diff -k overlay")).toBe("");
    await run("sed -i s/debug=true/debug=false/ overlay/kustomization.yaml");
    const prune = "--prune -l stage=test --prune-allowlist=core/v1/ConfigMap";
    expect(await run(`kubectl kustomize overlay | kubectl apply ${prune} -f -`)).toMatch(
      /^configmap\/test-flags-\w+ created\nconfigmap\/test-page unchanged\nconfigmap\/test-flags-\w+ pruned$/,
    );
    await run("kubectl delete -k overlay");
    expect(store.resourceCount()).toBe(0);
  });
});
