/** `doctor` says what it has not checked, and its advice for damage works. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createKubeFace } from "@engenho/kube-face";
import { createInMemoryBackend, type ResourceRef, wrapBackend } from "@engenho/sdk";
import { encodeEnvelopeWithMember } from "@engenho/sdk/internal";
import { expect, test } from "vitest";
import { openStore } from "../src/index.ts";
import { configMap, definition, engenho, fileWith, names, storeWith } from "./support.ts";

/** Stores a value as the etcd face does. */
async function putEtcdValue(address: string, ref: ResourceRef, value: string): Promise<void> {
  await using store = await openStore(address);
  await store.apply(
    "native",
    encodeEnvelopeWithMember({ ref, payload: Buffer.from(value) }, "etcd", new Uint8Array()),
  );
}

test("a served store without snapshots is not checked, and shows its problems", async () => {
  await using memory = await createInMemoryBackend();
  const store = wrapBackend(memory, {
    capabilities: { ...memory.capabilities, snapshot: "none" },
    diagnostics: () => ({ ...memory.diagnostics(), problems: ["the stream keeps reporting gaps"] }),
  });
  const logged: string[] = [];
  await using face = await createKubeFace(store, {
    port: 0,
    log: (line) => void logged.push(line),
  });
  const { status, stdout } = await engenho("doctor", face.url);
  expect(stdout).toMatch(/^note .*its manifests were not checked/m);
  expect(stdout).toMatch(/^problem .*keeps reporting gaps/m);
  expect(status).toBe(3);
  await expect.poll(() => logged.join()).toContain("keeps reporting gaps");
});

test("protobuf is counted as not checked, and so are all manifests beside a damaged file", async () => {
  const store = await storeWith(configMap("a"));
  expect((await engenho("doctor", store)).stdout).not.toContain("not checked");
  await putEtcdValue(store, { kind: "Secret", namespace: "default", name: "s" }, "k8s\0");
  const stdout = expect.stringContaining("the content of 1 resource was not checked");
  expect(await engenho("doctor", store)).toMatchObject({ status: 0, stdout });
  await writeFile(join(store, "ConfigMap/default/a.envelope"), "torn");
  expect((await engenho("doctor", store)).stdout).toContain("its manifests were not checked");
});

test.each([[["apply"]], [["delete", "apply"]]])(
  "%j repairs a definition that the etcd face has stored, and keeps its objects",
  async (commands) => {
    const store = await storeWith(
      `${definition("Widget")}{ apiVersion: example.com/v1, kind: Widget, metadata: { name: w } }`,
    );
    await putEtcdValue(
      store,
      { kind: "CustomResourceDefinition", name: "widgets.example.com" },
      '{"kind"!',
    );
    expect((await engenho("doctor", store)).stdout).toContain("replace it with engenho apply");
    const file = await fileWith("definition.yaml", definition("Widget"));
    for (const command of commands)
      expect(await engenho(command, "-f", file, "-s", store)).toMatchObject({ status: 0 });
    expect(await engenho("doctor", store)).toMatchObject({ status: 0 });
    expect(await names("widgets", store)).toBe("widget.example.com/w");
  },
);

test("a store that reloads without end is a problem at its own address too", async () => {
  const backend = `gaps=${import.meta.dirname}/fixtures/endless-gaps.ts`;
  const { status, stdout } = await engenho("doctor", "gaps:", "--backend", backend);
  expect(stdout).toMatch(/^problem .*reloaded again and again/m);
  expect(status).toBe(3);
});
