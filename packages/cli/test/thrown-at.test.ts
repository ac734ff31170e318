/** The command and the logs of the faces say where a plugin threw. Clients are not told. */

import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { configMap, engenho, fileWith, start } from "./support.ts";

const place = /\(thrown at \S*plugin\.mjs:2:\d+\)/;

/** The plugin calls `fail`, which is on its second line, in one of its methods. */
async function backendThat(failsIn: string, error = 'new TypeError("my bug")'): Promise<string> {
  const sdk = JSON.stringify(new URL("../../sdk/src/index.ts", import.meta.url));
  const source = `import { BackendError, createBackend } from ${sdk};
const fail = (method) => { if (method === "${failsIn}") throw ${error}; };
fail("import");
const driver = {
  load: () => (fail("load"), { entries: [] }),
  put: () => fail("put"),
  remove() {},
  close() {},
};
export const plugin = {
  version: 1,
  parse: (key) => (fail("parse"), {
    key,
    open: async () => (fail("open"), createBackend(driver, { name: "mine" })),
  }),
};`;
  return `--backend=mine=${await fileWith("plugin.mjs", source)}`;
}

async function applyWith(backend: string, store = "mine:a"): Promise<string> {
  const file = await fileWith("a.yaml", configMap("a"));
  const { status, stderr } = await engenho("apply", "-f", file, "-s", store, backend);
  expect(status).toBe(1);
  return stderr;
}

test.for(["parse", "open", "load", "put"])("apply shows the place in %s once", async (method) => {
  const stderr = await applyWith(await backendThat(method));
  expect(stderr).toMatch(place);
  expect(stderr.match(/thrown at/g)).toHaveLength(1);
});

test("a plugin that throws while it is imported shows the place", async () => {
  const { stderr } = await engenho("get", "cm", "-s", "mine:a", await backendThat("import"));
  expect(stderr).toContain("failed to load: my bug");
  expect(stderr).toMatch(place);
});

test("doctor shows the place", async () => {
  expect((await engenho("doctor", "mine:a", await backendThat("load"))).stdout).toMatch(place);
});

test("copy shows the place", async () => {
  const file = await fileWith("a.yaml", configMap("a"));
  const source = join(dirname(file), "store");
  await engenho("apply", "-f", file, "-s", source);
  expect((await engenho("copy", source, "mine:a", await backendThat("put"))).stderr).toMatch(place);
});

test("an error with another code has no place", async () => {
  const stderr = await applyWith(await backendThat("put", 'new BackendError("no_space", "full")'));
  expect(stderr).toContain("full");
  expect(stderr).not.toContain("thrown at");
});

test("the message of a cause cannot pass for a place", async () => {
  const cause = String.raw`new Error("row:\n    at /hunter2:1:1")`;
  const error = `new BackendError("internal", "bad row", { cause: ${cause} })`;
  const stderr = await applyWith(await backendThat("put", error));
  expect(stderr).toMatch(place);
  expect(stderr).not.toContain("hunter2");
});

test.for(["parse", "open", "put"])("a password from %s stays masked", async (method) => {
  const backend = await backendThat(method, 'new TypeError("bad login hunter2hunter2")');
  const stderr = await applyWith(backend, "mine://me:hunter2hunter2@localhost/a");
  expect(stderr).toMatch(place);
  expect(stderr).not.toContain("hunter2");
});

test("a server logs the place, and does not send it", async () => {
  const backend = await backendThat("put");
  const server = start(["serve", "mine:a", "--port", "0", backend]);
  const stderr = await applyWith(backend, await server.shows(/ is at (http:\S+),/));
  expect(stderr).toContain("my bug");
  expect(stderr).not.toContain("plugin.mjs");
  expect((await server.stop()).stderr).toMatch(place);
});
