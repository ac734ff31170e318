/** A manifest that cannot be parsed, inside an intact envelope. */

import {
  createInMemoryBackend,
  encodeEnvelope,
  encodeSnapshot,
  type StoreBackend,
} from "@engenho/sdk";
import { encodeEnvelopeWithMember } from "@engenho/sdk/internal";
import { describe, expect, test } from "vitest";
import { SharedSystem, SystemDriver } from "../changes/shared-system.ts";
import { MapDriver } from "../map-driver.ts";
import { body, failure, open, ref } from "../support.ts";

const envelopeOf = (format: string, text: string) =>
  encodeEnvelope({ ref: ref("a"), format, payload: Buffer.from(text, "latin1") });

async function expectContained(store: StoreBackend) {
  const error = await failure(store.get(ref("a"), "native"));
  expect(error).toMatchObject({ code: "corrupt", ref: ref("a") });
  expect(error.message).not.toContain("sesame");
  expect(store.diagnostics().counts).toMatchObject({ resources: 1, damaged: 1 });
  await store.get(ref("b"), "native");
  await store.delete(ref("a"));
  expect((await store.list("Job", undefined, "native")).items).toHaveLength(1);
}

describe.for([
  ["json", '{"k":"sesame"h"}'],
  ["json", '{"k":"sesame\xff"}'],
  ["json", ""],
  ["yaml", 'k: "sesame"h"'],
  ["hcl", 'job "a" { k = "sesame }'],
] as const)("the %s payload %j", ([format, text]) => {
  const envelope = envelopeOf(format, text);

  test("is damaged in a change stream and in a load", async () => {
    const system = new SharedSystem();
    await using running = await open(new SystemDriver(system));
    system.put(ref("b"), body("b"));
    system.put(ref("a"), envelope);
    await expectContained(running);
    system.put(ref("a"), envelope);
    await using fresh = await open(new SystemDriver(system));
    await expectContained(fresh);
  });

  test("is restored as damaged, with a warning", async () => {
    const snapshot = encodeSnapshot([
      { ref: ref("a"), envelope },
      { ref: ref("b"), envelope: body("b") },
    ]);
    const opening = [
      createInMemoryBackend(),
      open(new MapDriver()),
      open(new SystemDriver(new SharedSystem())),
    ];
    for (const opened of await Promise.all(opening)) {
      await using store = opened;
      const warnings: string[] = [];
      await store.restore(snapshot, { onWarning: (line) => void warnings.push(line) });
      expect(warnings).toEqual([expect.stringContaining("Job default/a is damaged")]);
      await expectContained(store);
    }
  });

  test("is applied with a warning", async () => {
    await using store = await createInMemoryBackend();
    expect((await store.apply("native", envelope)).warnings).toEqual([
      expect.stringContaining("corrupt"),
    ]);
  });
});

test.for([
  ["a document that is no manifest", envelopeOf("json", "[1]")],
  ["YAML that JSON cannot hold", envelopeOf("yaml", "k: .inf")],
  [
    "YAML 1.2",
    envelopeOf(
      "yaml",
      '%YAML 1.2\n---\n{apiVersion: v1, kind: Job, metadata: {name: a}, k: "\\/"}',
    ),
  ],
  ["a format without an adapter", envelopeOf("toml", "{")],
  ["a payload without a format", body("a", "{")],
  [
    "ciphertext under an adopted etcd key",
    encodeEnvelopeWithMember(
      { ref: ref("a"), format: "json", payload: Buffer.from("k8s:enc:") },
      "etcd",
      Uint8Array.of(1),
    ),
  ],
] as const)("%s is not damaged", async ([, envelope]) => {
  const system = new SharedSystem();
  system.put(ref("a"), envelope);
  await using store = await open(new SystemDriver(system));
  expect((await store.get(ref("a"), "native")).body).toEqual(new Uint8Array(envelope));
});
