/** A Nomad job and a Kubernetes Job with the same reference. */

import { createInMemoryBackend, encodeEnvelope } from "@engenho/sdk";
import { expect, test } from "vitest";

const ref = { kind: "Job", namespace: "shop", name: "report" };
const manifest = JSON.stringify({
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: { name: "report", namespace: "shop" },
});

function hclJob(comment = ""): Uint8Array {
  return Buffer.from(`job "report" {\n  namespace = "shop"\n}\n# ${comment}\n`);
}

function envelopeOf(payload: string): Uint8Array {
  return encodeEnvelope({ ref, payload: Buffer.from(payload) });
}

test.for([
  { form: "YAML", format: "yaml", body: Buffer.from(manifest) },
  { form: "JSON", format: "json", body: Buffer.from(manifest) },
  { form: "the etcd face's JSON", format: "native", body: envelopeOf(manifest) },
  { form: "protobuf", format: "native", body: envelopeOf("k8s\0") },
])(
  "a job in HCL and a Kubernetes Job in $form do not replace each other",
  async ({ format, body }) => {
    await using store = await createInMemoryBackend();
    const refusal = { code: "conflict", outcome: "none", retryable: false };
    const { revision } = await store.apply(format, body);
    await expect(store.apply("hcl", hclJob())).rejects.toMatchObject(refusal);
    await store.delete(ref, { ifRevision: revision });
    await store.apply("hcl", hclJob());
    await expect(store.apply(format, body)).rejects.toMatchObject(refusal);
  },
);

test("a job in HCL replaces its own earlier forms, and a restore replaces anything", async () => {
  await using store = await createInMemoryBackend();
  await store.apply("yaml", Buffer.from(manifest));
  const withKubernetesJob = await store.snapshot();
  const payload = Buffer.from('{"Job": {"ID": "report", "Namespace": "shop"}}');
  await store.apply("native", encodeEnvelope({ ref, format: "json", payload }));
  for (const comment of ["first", "second"])
    expect(await store.apply("hcl", hclJob(comment))).toMatchObject({ operation: "replaced" });
  await store.restore(withKubernetesJob);
  expect(await store.snapshot()).toEqual(withKubernetesJob);
});
