/** The read-only commands: watch, diff and doctor. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { main } from "../src/main.ts";
import {
  configMap,
  engenho,
  fileWith,
  filled,
  start,
  storeWith,
  temporaryDirectory,
} from "./support.ts";

test("watch follows a served directory, and fails when the server goes away", async () => {
  const store = await storeWith(configMap("one"));
  const server = start(["serve", store, "--port", "0"]);
  const url = await server.shows(/is at (\S+),/);
  expect((await engenho("get", "cm", "-s", store)).stderr).toContain("use the server's URL");
  const table = start(["watch", "cm", "-s", url]);
  const named = start(["watch", "cm/one", "-o", "json", "-s", url]);
  await Promise.all([table.shows(/ADDED/), named.shows(/ADDED/)]);
  await filled(url, configMap("two") + configMap("one", String.raw`a\u2028b`));
  await engenho("delete", "cm/one", "-s", url);
  await table.shows(
    /^EVENT +NAME +DATA +AGE\nADDED +one .*\nADDED +two .*\nMODIFIED +one .*\nDELETED +one /,
  );
  expect((await table.stop()).status).toBe(0);
  await named.shows(/DELETED/);
  await server.stop();
  const { status, stdout } = await named.ended;
  expect(status).toBe(1);
  expect(stdout.split("\n").map((line) => JSON.parse(line).object.data.colour)).toEqual([
    "blue",
    "a\u2028b",
    "a\u2028b",
  ]);
});

test("diff names resources and fields, but no values", async () => {
  const from = await storeWith(configMap("a") + configMap("b") + configMap("same"));
  const to = await storeWith(configMap("b", "red") + configMap("c") + configMap("same"));
  expect(await engenho("diff", from, to)).toMatchObject({
    status: 3,
    stdout: "- ConfigMap default/a\n~ ConfigMap default/b: data.colour\n+ ConfigMap default/c",
  });
  expect((await engenho("diff", from, to, "--exact")).stdout).toMatch(/same: .*metadata.uid/);
  const backup = join(await temporaryDirectory(), "backup");
  await engenho("snapshot", from, backup);
  expect(await engenho("diff", backup, from, "--exact")).toMatchObject({ status: 0, stdout: "" });
  expect((await engenho("diff", from, `${to}-missing`)).status).toBe(1);
});

test("doctor finds a missing store and a damaged file", async () => {
  const store = await storeWith(configMap("one"));
  expect((await engenho("doctor", store)).status).toBe(0);
  await writeFile(join(store, "ConfigMap/default/one.envelope"), "torn");
  const { status, stdout } = await engenho("doctor", `${store}-missing`, store);
  expect(status).toBe(3);
  expect(stdout).toMatch(/^problem +there is no store in/m);
  expect(stdout).toMatch(/^problem .*one.envelope is damaged/m);
});

test("commands use a backend's default namespace, and doctor shows its warnings, also when served", async () => {
  const sdk = new URL("../../sdk/src/index.ts", import.meta.url);
  const plugin = await fileWith(
    "plugin.mjs",
    `import { createInMemoryBackend } from ${JSON.stringify(sdk)};
    async function open() {
      const store = await createInMemoryBackend({ capabilities: { defaultNamespace: "team" } });
      const diagnostics = { ...store.diagnostics(), warnings: ["no locks"], unreadable: ["no Widgets"] };
      return Object.assign(store, { diagnostics: () => diagnostics });
    }
    export const plugin = { version: 1, parse: () => ({ key: "mine", open }) };`,
  );
  const backend = `--backend=mine=${plugin}`;
  const file = await fileWith("one.yaml", configMap("one"));
  const server = start(["serve", "mine:", "--port", "0", "-f", file, backend]);
  const url = await filled(await server.shows(/is at (\S+),/), configMap("two"));
  expect((await engenho("get", "cm", "-A", "-s", url)).stdout).toMatch(
    /^team +one .*\nteam +two /m,
  );
  expect((await engenho("delete", "cm/one", "-s", url)).status).toBe(0);
  expect((await engenho("get", "cm", "-s", "mine:", backend)).stderr).toContain(
    "in team namespace",
  );
  for (const address of ["mine:", url]) {
    const { stdout } = await engenho("doctor", address, backend);
    expect(stdout).toMatch(/^note .*: no locks\nproblem .*: no Widgets$/m);
  }
});

test("watch prints an event only when its output has room", async () => {
  const store = await storeWith(configMap("one") + configMap("two"));
  const url = await start(["serve", store, "--port", "0"]).shows(/is at (\S+),/);
  const interrupt = Promise.withResolvers<void>();
  const steps: string[] = [];
  await main(["watch", "cm", "-o", "name", "-s", url], {
    print: (line) => {
      steps.push(line);
      if (line.endsWith("two")) interrupt.resolve();
    },
    drained: async () => {
      await new Promise(setImmediate);
      steps.push("room");
    },
    log: (line) => void steps.push(line),
    environment: {},
    untilInterrupted: () => interrupt.promise,
  });
  expect(steps).toEqual(["ADDED configmap/one", "room", "ADDED configmap/two", "room"]);
});
