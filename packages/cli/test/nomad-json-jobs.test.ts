/** A copy of a Nomad store may hold jobs in Nomad's JSON, which are not Kubernetes Jobs. */

import { encodeEnvelope, encodeSnapshot } from "@engenho/sdk";
import { expect, test } from "vitest";
import { engenho, fileWith, names, temporaryDirectory } from "./support.ts";

const scaled = { Job: { ID: "scaled", Namespace: "default" } };
const kubernetes = {
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: { name: "kubernetes", namespace: "default" },
};
const jobs = [
  { name: "kubernetes", format: "json", text: JSON.stringify(kubernetes) },
  { name: "scaled", format: "json", text: JSON.stringify(scaled, undefined, 2) },
  { name: "web", format: "hcl", text: 'job "web" {}' },
] as const;

async function restoredDirectory(): Promise<string> {
  const entries = jobs.map(({ name, format, text }) => {
    const ref = { kind: "Job", name, namespace: "default" };
    return { ref, envelope: encodeEnvelope({ ref, format, payload: Buffer.from(text) }) };
  });
  const store = await temporaryDirectory();
  const snapshot = await fileWith("jobs.snapshot", encodeSnapshot(entries));
  expect((await engenho("restore", store, snapshot)).status).toBe(0);
  return store;
}

test("jobs.nomad lists, prints and deletes a job in JSON, but no Kubernetes Job", async () => {
  const store = await restoredDirectory();
  expect(await names("jobs.nomad", store)).toBe("job.nomad/scaled\njob.nomad/web");
  const { stdout } = await engenho("get", "jobs.nomad/scaled", "-o", "json", "-s", store);
  expect(JSON.parse(stdout)).toEqual(scaled);
  expect((await engenho("delete", "jobs.nomad/scaled", "-s", store)).status).toBe(0);
  expect(await names("jobs.nomad", store)).toBe("job.nomad/web");
});

test("a job in JSON does not prevent a list in HCL, and by name says what it needs", async () => {
  const store = await restoredDirectory();
  expect(await engenho("get", "jobs.nomad", "-o", "hcl", "-s", store)).toMatchObject({
    status: 0,
    stdout: 'job "web" {}',
  });
  expect(await engenho("get", "jobs.nomad/scaled", "-o", "hcl", "-s", store)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("--output yaml or json"),
  });
});

test("a job file replaces its JSON, but not a Kubernetes Job in JSON", async () => {
  const store = await restoredDirectory();
  const apply = async (name: string) =>
    engenho("apply", "-f", await fileWith("job.hcl", `job "${name}" {}`), "-s", store);
  expect((await apply("scaled")).stdout).toBe("job.nomad/scaled configured");
  expect((await apply("kubernetes")).status).toBe(1);
});
