/** The status of an exported object never blocks it when it comes back. */

import { expect, test } from "vitest";
import { openStore } from "../src/index.ts";
import {
  definition,
  engenho,
  fileWith,
  type Result,
  storeWith,
  temporaryDirectory,
} from "./support.ts";

const exported =
  'uid: 5f0c7d1e-0000-4000-8000-000000000001, deletionTimestamp: "2026-01-01T00:00:00Z"';

function exportedDefinition(status: string): string {
  return definition("Widget").replace("metadata: {", `status: ${status}\nmetadata: { ${exported},`);
}

async function apply(manifest: string, store: string): Promise<Result> {
  return engenho("apply", "-f", await fileWith("export.yaml", manifest), "-s", store);
}

/** What kube-apiserver would read. `engenho get` computes a Namespace's phase. */
async function stored(address: string, kind: string): Promise<string> {
  await using store = await openStore(address);
  const { items } = await store.list(kind, undefined, "json");
  const text = Buffer.concat(items.map(({ body }) => body)).toString();
  expect(text).toContain("5f0c7d1e");
  return text;
}

test.each([
  [
    "Namespace",
    `{ apiVersion: v1, kind: Namespace, metadata: { name: shop, ${exported} }, status: { phase: Terminating } }`,
  ],
  [
    "CustomResourceDefinition",
    exportedDefinition('{ conditions: [{ type: Terminating, status: "True" }] }'),
  ],
])("a %s that was being deleted comes back usable", async (kind, manifest) => {
  expect(await stored(await storeWith(manifest), kind)).not.toContain("Terminating");
});

test("a definition comes back without a stored version that it no longer has", async () => {
  const store = await temporaryDirectory();
  expect(
    await apply(exportedDefinition("{ storedVersions: [v1alpha1, v1] }"), store),
  ).toMatchObject({
    status: 0,
    stderr: expect.stringContaining("was left out"),
  });
  expect(await stored(store, "CustomResourceDefinition")).not.toContain("v1alpha1");
});

test("a status that the schema no longer allows is left out, but such a spec is refused", async () => {
  const part = "{ type: object, properties: { phase: { type: string, enum: [New] } } }";
  const store = await storeWith(
    definition("Widget")
      .replace("type: object", `type: object, properties: { spec: ${part}, status: ${part} }`)
      .replace("storage: true", "storage: true, subresources: { status: {} }"),
  );
  const widget = `apiVersion: example.com/v1
kind: Widget
metadata: { name: one, ${exported} }
status: { phase: Old }
`;
  expect(await apply(`${widget}spec: { phase: Old }`, store)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining("spec.phase"),
  });
  expect(await apply(widget, store)).toMatchObject({
    status: 0,
    stderr: expect.stringContaining("the status of one is invalid, and was left out"),
  });
  expect(await stored(store, "Widget.example.com")).not.toContain("Old");
});
