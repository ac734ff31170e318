/** Which deletes keep an object's dependents. */

import { expect, test } from "vitest";
import type { JsonObject } from "../../src/values/json.ts";
import { listAt, textAt } from "../../src/values/read.ts";
import { type Client, deployment, podSpec } from "./client.ts";

const name = "owner";
const template = { metadata: { labels: { app: "web" } }, spec: podSpec() };
const jobSpec = { template: { spec: { ...podSpec(), restartPolicy: "Never" } } };

const owners = {
  jobs: { apiVersion: "batch/v1", kind: "Job", spec: jobSpec },
  cronjobs: {
    apiVersion: "batch/v1",
    kind: "CronJob",
    spec: { schedule: "@daily", jobTemplate: { spec: jobSpec } },
  },
  replicationcontrollers: { apiVersion: "v1", kind: "ReplicationController", spec: { template } },
  deployments: { ...deployment(name), apiVersion: "apps/v1", kind: "Deployment" },
};

const cases: readonly (readonly [
  plural: keyof typeof owners,
  request: string,
  finalizers: readonly string[],
  expected: { readonly orphans: boolean; readonly warns: boolean },
])[] = [
  ["jobs", "/owner", [], { orphans: true, warns: true }],
  ["jobs", "?labelSelector=", [], { orphans: true, warns: true }],
  ["jobs", "/owner?propagationPolicy=Orphan", [], { orphans: true, warns: false }],
  ["jobs", "/owner?propagationPolicy=Background", [], { orphans: false, warns: false }],
  ["jobs", "/owner?orphanDependents=false", [], { orphans: false, warns: false }],
  ["replicationcontrollers", "/owner", [], { orphans: true, warns: false }],
  ["cronjobs", "/owner", [], { orphans: false, warns: false }],
  ["deployments", "/owner", [], { orphans: false, warns: false }],
  ["deployments", "/owner", ["orphan"], { orphans: true, warns: false }],
];

export function orphanTests(client: Client): void {
  test.each(cases)(
    "DELETE %s%s with the finalizers %j",
    async (plural, request, finalizers, expected) => {
      const namespace = await client.newNamespace();
      const { apiVersion, kind } = owners[plural];
      const path = `/${apiVersion === "v1" ? "api" : "apis"}/${apiVersion}/namespaces/${namespace}/${plural}`;
      const owner = await client.ok("POST", path, {
        ...owners[plural],
        metadata: { name, finalizers },
      });
      const ownerReferences = [{ apiVersion, kind, name, uid: textAt(owner, "metadata", "uid") }];
      const configMaps = `/api/v1/namespaces/${namespace}/configmaps`;
      await client.ok("POST", configMaps, { metadata: { name: "dependent", ownerReferences } });

      const { status, warnings } = await client.send("DELETE", path + request);

      const metadataAt = async (at: string, field: string): Promise<readonly unknown[]> => {
        const body: JsonObject = (await client.send("GET", at)).body;
        return listAt(body, "metadata", field);
      };
      // kube-apiserver leaves the work to the garbage collector, which does not run here.
      const isPending = (await metadataAt(`${path}/${name}`, "finalizers")).includes("orphan");
      const isDone = (await metadataAt(`${configMaps}/dependent`, "ownerReferences")).length === 0;
      expect({ status, orphans: isPending || isDone, warns: warnings.length > 0 }).toEqual({
        status: 200,
        ...expected,
      });
    },
  );
}
