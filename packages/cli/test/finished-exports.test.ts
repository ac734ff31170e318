/** `engenho apply` does not run the export of a finished Job or Pod again. */

import { expect, test } from "vitest";
import { engenho, fileWith, filled, start, temporaryDirectory } from "./support.ts";

const spec = { restartPolicy: "Never", containers: [{ name: "main", image: "busybox" }] };
const job = { apiVersion: "batch/v1", kind: "Job", spec: { template: { spec } } };
const complete = { conditions: [{ type: "Complete", status: "True" }], succeeded: 1 };
const uid = "5f0c7d1e-0000-4000-8000-000000000001";

const served = () => start(["serve", "memory:", "--port", "0"]).shows(/ is at (\S+),/);

async function applied(object: { kind: string; [field: string]: unknown }, store: string) {
  const file = await fileWith("export.json", JSON.stringify(object));
  const { stderr } = await engenho("apply", "-f", file, "-s", store);
  const { stdout } = await engenho("get", object.kind, "work", "-o", "json", "-s", store);
  return { stderr, status: JSON.parse(stdout).status };
}

test.for([
  { ...job, status: complete },
  { apiVersion: "v1", kind: "Pod", spec, status: { phase: "Succeeded" } },
])("a finished $kind stays finished if it gets a new uid", async (finished) => {
  const expected = { stderr: expect.stringContaining("does not run"), status: finished.status };
  const exported = { ...finished, metadata: { name: "work", uid } };
  expect(await applied(exported, await served())).toMatchObject(expected);

  const namesake = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "other", uid } };
  const store = await filled(await temporaryDirectory(), JSON.stringify(namesake));
  expect(await applied(exported, store)).toMatchObject(expected);
});

test("a Job that had not finished starts afresh through a server", async () => {
  const exported = { ...job, metadata: { name: "work", uid }, status: { active: 1 } };
  const { stderr, status } = await applied(exported, await served());
  expect(stderr).not.toContain("does not run");
  expect(status).toEqual({});
});

test("another client's Job runs, whatever its status says", async () => {
  const response = await fetch(`${await served()}/apis/batch/v1/namespaces/default/jobs`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ ...job, metadata: { name: "work" }, status: complete }),
  });
  expect(await response.json()).toHaveProperty("status", {});
});
