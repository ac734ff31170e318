/** An apply is stored even if another program, such as git, has changed the open store's file. */

import { lstatSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { makeDirectory, open, podManifest, podRef } from "./support.ts";

describe.for([{}, { durability: "process" }, { journal: true }] as const)("with %j", (options) => {
  test.for(["replaced", "removed"])("an apply writes a file that was %s", async (change) => {
    const root = makeDirectory();
    const file = join(root, "Pod/default/a.envelope");
    const applyAlone = async (version: string) => {
      await using store = await open(root);
      await store.apply("yaml", podManifest("a", version));
    };
    await applyAlone("one");
    const older = readFileSync(file);
    await applyAlone("two");
    {
      await using store = await open(root, options);
      if (change === "replaced") writeFileSync(file, older);
      else rmSync(file);
      await store.apply("yaml", podManifest("a", "two"));
    }
    expect((await (await open(root)).get(podRef("a"), "yaml")).body).toEqual(
      podManifest("a", "two"),
    );
  });

  test("an apply leaves an intact file alone", async () => {
    const root = makeDirectory();
    const first = await open(root);
    await first.apply("yaml", podManifest("a"));
    await first.close();
    const stamp = () => lstatSync(join(root, "Pod/default/a.envelope"), { bigint: true }).ctimeNs;
    const before = stamp();
    const store = await open(root, options);
    await store.apply("yaml", podManifest("a"));
    await store.close();
    expect(stamp()).toBe(before);
  });
});
