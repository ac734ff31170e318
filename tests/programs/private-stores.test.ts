/** The example backends make a new store private, and leave the mode of an existing one. */

import { chmodSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import customBackend from "../../examples/custom-backend/conformance.ts";
import plainBackend from "../../examples/plain-backend/conformance.ts";
import { temporaryDirectory } from "./support.ts";

beforeEach(() => {
  const before = process.umask(0o022);
  return () => void process.umask(before);
});

test.for([customBackend, plainBackend])("the files of $name", async (subject) => {
  const directory = temporaryDirectory();
  const modesWhileOpen = async (): Promise<number[]> => {
    await using store = await subject.open({ directory, seed: 1, step() {} });
    const secret = { apiVersion: "v1", kind: "Secret", metadata: { name: "login" } };
    await store.apply("json", new TextEncoder().encode(JSON.stringify(secret)));
    const modes = readdirSync(directory).map((name) => statSync(join(directory, name)).mode);
    return [...new Set(modes.map((mode) => mode & 0o777))];
  };
  expect(await modesWhileOpen()).toEqual([0o600]);
  chmodSync(join(directory, "store.db"), 0o660);
  expect(await modesWhileOpen()).toEqual([0o660]);
});
