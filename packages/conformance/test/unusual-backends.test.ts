/** The suite accepts correct backends that use the freedoms of the specification. */

import { createInMemoryBackend, type StoreBackend, wrapBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { requirements, type Subject, wrapSubject } from "../src/index.ts";
import {
  applyAll,
  crashDuring,
  repeat,
  stressScenarios,
  verifyAll,
} from "../src/checks/scenarios/index.ts";
import inMemory from "../subjects/in-memory.ts";
import { durableMemory } from "./support/durable-memory.ts";
import { requirement, runAll } from "./support/fake-backend.ts";
import { laggingHandles } from "./support/unusual/lagging-handles.ts";
import { unorderedWatches } from "./support/unusual/unordered-watches.ts";

const isSoak = process.env["SOAK"] === "true";

/**
 * @param bearsOn The requirements that the unusual behavior affects. A soak run uses all of them.
 */
async function failuresOf(subject: Subject, bearsOn: string): Promise<readonly string[]> {
  const { errors, requirements: result } = await runAll(requirements, subject, {
    thoroughSeconds: 0.3,
    filter: isSoak ? undefined : bearsOn,
  });
  expect(result.length).toBeGreaterThan(isSoak ? 100 : 10);
  const failures = result.filter(({ status }) => status !== "passed");
  return [...errors, ...failures.map(({ id, message }) => `${id} ${message}`)];
}

test("events of different resources come in any order", async () => {
  expect(
    await failuresOf(wrapSubject(inMemory, unorderedWatches), "/^(WATCH|SNAP|CONC)-/"),
  ).toEqual([]);
});

test("handles of one store see each other's writes late, and in any order", async () => {
  expect(
    await failuresOf(wrapSubject(laggingHandles(), unorderedWatches), "/^(CONC|EXT)-/"),
  ).toEqual([]);
});

test("returned bytes are a Buffer inside a larger buffer", async () => {
  expect(
    await failuresOf(wrapSubject(inMemory, returningBuffers), "/^CORE-0[4-7]|^SNAP-/"),
  ).toEqual([]);
});

test("a store without durability keeps its data anyway", async () => {
  expect(await failuresOf(durableMemory({ durability: "none" }), "CORE-")).toEqual([]);
});

test("one kind has narrower capabilities than the others", async () => {
  const kinds = [
    { kind: "Job", scope: "namespaced", defaultNamespace: "default", names: "[a-z0-9-]+" },
    { kind: "*" },
  ] as const;
  const subject: Subject = {
    name: "others",
    open: () => createInMemoryBackend({ capabilities: { kinds } }),
  };
  expect(await failuresOf(subject, "CORE-")).toEqual([]);
});

test("a store without the native format crashes during a restore", async () => {
  const script = [10, 20, 30, 40].flatMap((at) =>
    repeat(4, applyAll(), crashDuring({ verb: "restore", at, count: 40 }), verifyAll()),
  );
  const check = requirement("T-1", stressScenarios({ scripts: [script], stepPool: [] }));
  const { requirements: result } = await runAll(
    [check],
    durableMemory({ formats: ["json", "yaml"] }),
  );
  expect(result.map(({ status, message }) => message ?? status)).toEqual(["passed"]);
});

function returningBuffers(backend: StoreBackend): StoreBackend {
  const pooled = (bytes: Uint8Array): Buffer =>
    Buffer.concat([Buffer.alloc(3, "{"), bytes, Buffer.alloc(5, "}")]).subarray(
      3,
      3 + bytes.length,
    );
  const read = <R extends { readonly body: Uint8Array }>(resource: R): R => ({
    ...resource,
    body: pooled(resource.body),
  });
  return wrapBackend(backend, {
    snapshot: async (...args) => pooled(await backend.snapshot(...args)),
    get: async (...args) => read(await backend.get(...args)),
    list: async (...args) => {
      const list = await backend.list(...args);
      return { ...list, items: list.items.map(read) };
    },
  });
}
