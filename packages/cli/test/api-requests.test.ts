/** What the commands ask of the simulated API beyond its defaults. */

import { expect, test } from "vitest";
import { engenho, fileWith, start, temporaryDirectory } from "./support.ts";

const job = `
apiVersion: batch/v1
kind: Job
metadata: { name: once, uid: 0f5f6a0e-6f0b-4c53-9d0a-3f1c2b7e8a11 }
spec: { template: { spec: { restartPolicy: Never, containers: [{ name: a, image: a }] } } }
---
apiVersion: v1
kind: Pod
metadata:
  name: once-a
  ownerReferences:
    - { apiVersion: batch/v1, kind: Job, name: once, uid: 0f5f6a0e-6f0b-4c53-9d0a-3f1c2b7e8a11 }
spec: { containers: [{ name: a, image: a }] }
`;

test("delete leaves a Job's Pods to the garbage collector, as kubectl does", async () => {
  const store = await temporaryDirectory();
  await engenho("apply", "-f", await fileWith("job.yaml", job), "-s", store);
  expect((await engenho("delete", "job", "once", "-s", store)).status).toBe(0);
  const { stdout } = await engenho("get", "pod", "once-a", "-o", "json", "-s", store);
  expect(JSON.parse(stdout)).toHaveProperty("metadata.ownerReferences.0.name", "once");
});

const recipes = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: recipes.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Recipe, plural: recipes }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: { type: object, x-kubernetes-validations: [{ rule: self.isTasty() }] }
---
apiVersion: example.com/v1
kind: Recipe
metadata: { name: soup }
`;

const flag = "--skip-unsupported-rules";

test("apply refuses a rule that cannot run, unless it skips such rules", async () => {
  const apply = [
    "apply",
    "-f",
    await fileWith("a.yaml", recipes),
    "-s",
    await temporaryDirectory(),
  ];
  expect(await engenho(...apply)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(flag),
  });
  expect((await engenho(...apply, flag)).status).toBe(0);
});

test("serve skips such rules for its first manifests and for its clients", async () => {
  const file = await fileWith("a.yaml", recipes);
  const url = await start(["serve", "memory:", "--port", "0", flag, "-f", file]).shows(
    /is at (\S+),/,
  );
  expect((await engenho("get", "recipe", "soup", "-s", url)).status).toBe(0);
  const other = await fileWith("b.yaml", recipes.replace("soup", "stew"));
  expect((await engenho("apply", "-f", other, "-s", url)).status).toBe(0);
  expect((await engenho("apply", "-f", other, "-s", url, flag)).status).toBe(2);
});
