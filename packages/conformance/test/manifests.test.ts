/** A subject with a `manifest` hook is tested only with the manifests that the hook writes. */

import { createInMemoryBackend } from "@engenho/sdk";
import { afterAll, expect, test } from "vitest";
import { defineSubject, requirements } from "../src/index.ts";
import { runAll } from "./support/fake-backend.ts";
import { shareOf } from "./support/share.ts";
import { SchemaServer } from "./support/schema-store/server.ts";
import { schemaSubject } from "./support/schema-store/subject.ts";

const server = await SchemaServer.start();
afterAll(() => server[Symbol.asyncDispose]());
const subject = schemaSubject(server);

test("a store with a schema conforms in every profile, and nothing is skipped", async () => {
  const report = await runAll(shareOf(requirements, 0), subject, {
    thoroughSeconds: 1,
    timeoutMs: 120_000,
  });
  expect(report.requirements.filter(({ status }) => status !== "passed")).toEqual([]);
  const results = Object.values(report.profiles).map(({ result }) => result);
  expect(results).toEqual(Array(6).fill("conformant"));
});

test("without the manifest hook, the store rejects the suite's manifests", async () => {
  const { manifest: _, ...without } = subject;
  const chosen = requirements.filter(({ id }) => ["CORE-040", "SNAP-005"].includes(id));
  const { requirements: tested } = await runAll(chosen, without);
  expect(tested).toMatchObject([
    { status: "failed", message: expect.stringMatching(/invalid_manifest.*(spec|apiVersion)/) },
    { status: "failed", message: expect.stringMatching(/invalid_manifest.*(spec|apiVersion)/) },
  ]);
});

test("a backend of one kind is asked for that kind only", async () => {
  const capabilities = { formats: ["json"], kinds: [{ kind: "Widget" }] };
  const one = defineSubject({
    name: "one-kind",
    open: () => createInMemoryBackend({ capabilities }),
    manifest: {
      write: ({ kind, name, namespace, value, extra }) =>
        JSON.stringify({ apiVersion: "v1", kind, metadata: { name, namespace }, value, extra }),
      read: (_format, body) => JSON.parse(new TextDecoder().decode(body)).value,
    },
  });
  const chosen = requirements.filter(({ profile }) => profile === "core");
  const report = await runAll(chosen, one);
  expect(report.requirements.filter(({ status }) => status === "failed")).toEqual([]);
});
