/** A server does not silently present a lost store as an empty cluster. */

import { readdir, truncate } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { configMap, engenho, fileWith, storeWith, temporaryDirectory } from "./support.ts";

describe.for(["kubernetes", "etcd"])("a server of the protocol %s", (protocol) => {
  const serve = (address: string, ...flags: readonly string[]) =>
    engenho("serve", address, "--protocol", protocol, "--port", "0", ...flags);
  const refusal = { status: 1, stderr: expect.stringContaining("without must-exist") };

  test("says that its store is empty, also at the second start", async () => {
    const store = await temporaryDirectory();
    expect((await serve(store)).stderr).toContain("new or empty store");
    expect((await serve(store)).stderr).toContain("new or empty store");
  });

  test("with --must-exist serves only a store that holds something", async () => {
    const parent = await temporaryDirectory();
    expect(await serve(join(parent, "lost"), "--must-exist")).toMatchObject(refusal);
    expect(await readdir(parent)).toEqual([]);
    expect(await serve("memory:", "--must-exist")).toMatchObject(refusal);
    expect(await serve(await storeWith(configMap("a")), "--must-exist")).toMatchObject({
      status: 0,
      stderr: expect.not.stringContaining("empty"),
    });
  });

  test.for(["./lost", "{ routes: [{ kinds: [Secret], store: ./a }], otherwise: ./b }"])(
    "with must-exist in a cluster file does not create %s",
    async (store) => {
      const face = `{ name: a, protocol: ${protocol}, port: 0, must-exist: true, store: ${store} }`;
      const file = await fileWith("cluster.yaml", `faces: [${face}]`);
      expect(await engenho("serve", file)).toMatchObject(refusal);
      expect(await readdir(join(file, ".."))).toEqual(["cluster.yaml"]);
    },
  );
});

test.for([["a"], ["a", "b"]].map((damaged) => ({ damaged })))(
  "a store of two objects is not empty if $damaged are damaged",
  async ({ damaged }) => {
    const store = await storeWith(configMap("a") + configMap("b"));
    for (const name of damaged)
      await truncate(join(store, `ConfigMap/default/${name}.envelope`), 40);
    for (const flags of [[], ["--must-exist"]]) {
      const { status, stderr } = await engenho("serve", store, "--port", "0", ...flags);
      expect(status, stderr).toBe(0);
      expect(stderr).toContain("a.envelope is damaged");
      expect(stderr).not.toContain("empty store");
    }
  },
);
