/** Input and output that is very large, or that never ends. */

import { execFile } from "node:child_process";
import { readdir, truncate } from "node:fs/promises";
import { dirname, join } from "node:path";
import { createInMemoryBackend } from "@engenho/sdk";
import { encodeSnapshotFile, maxFileBytes } from "@engenho/sdk/internal";
import { saveSnapshot } from "@engenho/sdk/sealed";
import { expect, test } from "vitest";
import {
  bin,
  definition,
  engenho,
  fileWith,
  filled,
  storeWith,
  temporaryDirectory,
} from "./support.ts";

function shell(line: string, cwd: string): Promise<{ status: unknown; stderr: string }> {
  const script = `node=$0 bin=$1; engenho() { "$node" "$bin" "$@"; }; ${line}`;
  return new Promise((resolve) => {
    execFile("bash", ["-c", script, process.execPath, bin], { cwd }, (error, _, stderr) =>
      resolve({ status: error?.code ?? 0, stderr }),
    );
  });
}

async function smallStore() {
  const store = await createInMemoryBackend();
  await store.apply(
    "yaml",
    Buffer.from("{ apiVersion: v1, kind: Namespace, metadata: { name: a } }"),
  );
  return store;
}

/** It ends after all, so that a broken limit cannot take the machine's memory. */
const endless = "(yes | head -c 700M && touch read-to-the-end)";

test.for([
  [`${endless} | engenho apply -f - -s ./data`, /standard input exceeds 512 MiB/],
  [`${endless} | engenho restore ./data -`, /standard input is not a snapshot/],
  [`engenho restore ./data <${endless}`, /\/dev\/fd\/\d+ is not a snapshot/],
] as const)("%s stops reading, and changes nothing", async ([line, message]) => {
  const directory = await temporaryDirectory();
  expect(await shell(line, directory)).toEqual({
    status: 1,
    stderr: expect.stringMatching(message),
  });
  expect(await readdir(directory)).toEqual([]);
});

test("a named pipe may deliver a sealed snapshot byte by byte", async () => {
  const directory = await temporaryDirectory();
  await using store = await smallStore();
  await saveSnapshot(store, join(directory, "sealed"));
  // The writer's open waits for the reader's.
  const writer = "(head -c 1 sealed; sleep 0.5; tail -c +2 sealed) >pipe";
  const line = `mkfifo pipe; ${writer} & engenho restore ./data pipe && engenho get ns a -s ./data`;
  expect(await shell(line, directory)).toMatchObject({ status: 0 });
});

test.for([
  [2 ** 29, "512 MiB"],
  [2 ** 31, "2 GiB"],
] as const)("a file of %i bytes in a directory is refused by name", async ([size, limit]) => {
  const file = await fileWith("large.yaml", "");
  await truncate(file, size);
  expect(await engenho("apply", "-f", dirname(file), "-s", "memory:")).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(`${file} exceeds ${limit}`),
  });
});

test("no snapshot file is written that its hash would make too large to read", async () => {
  await using store = await smallStore();
  // The untouched pages take no memory.
  const snapshot = new Uint8Array(maxFileBytes);
  snapshot.set(await store.snapshot());
  expect(() => encodeSnapshotFile(snapshot, {})).toThrow(
    expect.objectContaining({ code: "too_large", reason: expect.stringContaining("engenho copy") }),
  );
});

test("get prints a List that is longer than one manifest may be", async () => {
  // Indentation makes long output of a small store.
  const spec = `${'{"a":'.repeat(90)}[${"true,".repeat(10_000)}true]${"}".repeat(90)}`;
  const widget = (name: string): string =>
    `{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":"${name}"},"spec":${spec}}\n`;
  const open = "type: object, x-kubernetes-preserve-unknown-fields: true";
  const store = await storeWith(definition("Widget").replace("type: object", open));
  await filled(store, Array.from({ length: 40 }, (_, index) => widget(`w${index}`)).join(""));
  for (const format of ["yaml", "json"]) {
    const { status, stdout, stderr } = await engenho("get", "widgets", "-o", format, "-s", store);
    expect(status, stderr).toBe(0);
    expect(stdout.length).toBeGreaterThan(2 ** 26);
  }
});
