/** The messages of the host and of the examples match the published JSON Schema. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { openProgramBackend } from "@engenho/sdk/program";
import { Ajv2020 } from "ajv/dist/2020.js";
import { expect, test } from "vitest";
import {
  exclusiveExample,
  python,
  repository,
  sharedExample,
  temporaryDirectory,
} from "./support.ts";

const ajv = new Ajv2020({ allowUnionTypes: true, strictTypes: false });
ajv.addSchema(
  JSON.parse(readFileSync(join(repository, "docs/driver-protocol.schema.json"), "utf8")),
  "protocol",
);

function problemsOf(definition: string, value: unknown) {
  return ajv.validate(`protocol#/$defs/${definition}`, value)
    ? []
    : [`${definition}: ${ajv.errorsText()}`];
}

/** Validates the messages of one session, and returns the methods that it used. */
function expectValid(
  requestLines: readonly string[],
  responseLines: readonly string[],
): readonly string[] {
  const requests = requestLines.map((line) => JSON.parse(line));
  const responses = responseLines.map((line) => JSON.parse(line));
  const methodOf = (id: number) => requests.find((request) => request.id === id).method;
  expect([
    ...requests.flatMap((request) => problemsOf("request", request)),
    ...responses.flatMap((response) => problemsOf("response", response)),
    ...responses.flatMap(({ id, error, result }) =>
      error ? [] : problemsOf(`${methodOf(id)}Result`, result),
    ),
  ]).toEqual([]);
  return [...new Set<string>(requests.map(({ method }) => method))].toSorted();
}

test.each([
  [exclusiveExample, ["load", "open", "put", "remove"]],
  [sharedExample, ["changes", "load", "open", "put", "remove", "replaceAll", "sync"]],
])("a session with %s", async (program, methods) => {
  const cwd = temporaryDirectory();
  const command = ["sh", "-c", `tee requests | ${python} ${program} | tee responses`];
  const options = { command, cwd, address: join(cwd, "store"), firstPageSize: 1 };
  const manifest = (name: string) =>
    Buffer.from(`{ apiVersion: v1, kind: Node, metadata: { name: ${name} } }`);
  {
    await using earlier = await openProgramBackend(options);
    for (const name of ["a", "b"]) await earlier.apply("yaml", manifest(name));
  }
  {
    await using store = await openProgramBackend(options);
    const snapshot = await store.snapshot();
    const { ref, revision } = await store.apply("yaml", manifest("c"));
    await store.delete(ref, { ifRevision: revision });
    await store.delete({ kind: "Node", name: "a" });
    await store.restore(snapshot);
  }
  const linesOf = (name: string) => readFileSync(join(cwd, name), "utf8").trim().split("\n");
  expect(expectValid(linesOf("requests"), linesOf("responses"))).toEqual(methods);
});

test("the session in the manual", () => {
  const page = readFileSync(join(repository, "docs/driver-protocol.md"), "utf8");
  const after = (arrow: string) =>
    page
      .split("\n")
      .filter((line) => line.startsWith(`${arrow} {`))
      .map((line) => line.slice(2));
  expect(expectValid(after(">"), after("<"))).toContain("open");
});

test("the schema refuses a position that is a number, and a put without an envelope", () => {
  expect(problemsOf("syncResult", { position: 1 })).not.toEqual([]);
  expect(
    problemsOf("putParams", { kind: "Pod", namespace: "", name: "a", revision: "r" }),
  ).not.toEqual([]);
});
