/** A change of a mount does no more than it needs, and never empties a tmpfs. */

import fs from "node:fs";
import { join } from "node:path";
import type { StoreBackend } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { enabled, jobsDone, machine, open } from "./effects.ts";
import { makeDirectory, openStore, problem, unit } from "./support.ts";

function tmpfs(name: string, Options: string, Unit: Record<string, unknown> = {}): Uint8Array {
  const Mount = { What: "tmpfs", Type: "tmpfs", Where: pathOf(name), Options };
  return unit("Mount", name, { Unit, Mount, ...enabled });
}

const pathOf = (name: string): string => `/${name.replaceAll("-", "/")}`;
const fileIn = (name: string): string => join(machine.root, pathOf(name), "file");

async function optionsOf(name: string): Promise<string> {
  await jobsDone();
  return (await machine.run("findmnt", "--noheadings", "--output=OPTIONS", pathOf(name))).output;
}

/** Mounts a tmpfs, and puts a file of 100 kB into it. */
async function fill(store: StoreBackend, name: string, options: string) {
  const { ref } = await store.apply("json", tmpfs(name, options));
  await machine.expectActive(`${name}.mount`);
  fs.writeFileSync(fileIn(name), Buffer.alloc(100_000));
  return ref;
}

async function expectKept(name: string): Promise<void> {
  await jobsDone();
  expect(fs.existsSync(fileIn(name))).toBe(true);
}

const wouldEmpty = expect.stringContaining("would empty the tmpfs");

describe.skipIf(problem !== undefined)("a tmpfs with files", () => {
  test("keeps them when its description, size or flags change, also through a drop-in", async () => {
    const store = await open();
    await fill(store, "srv-a", "size=1M,mode=755");
    const described = tmpfs("srv-a", "size=1M,mode=755", { Description: "Cache" });
    expect((await store.apply("json", described)).warnings).toBeUndefined();
    await expectKept("srv-a");
    await store.apply("json", tmpfs("srv-a", "mode=755,size=2M,noexec"));
    expect(await optionsOf("srv-a")).toMatch(/noexec.*size=2048k/);

    const Mount = { Options: "mode=755,size=3M" };
    const { ref } = await store.apply("json", unit("DropIn", "srv-a.mount.more", { Mount }));
    expect(await optionsOf("srv-a")).toMatch(/^(?!.*noexec).*size=3072k/);
    await store.delete(ref);
    expect(await optionsOf("srv-a")).toMatch(/noexec.*size=2048k/);
    await expectKept("srv-a");
    expect(store.diagnostics()["notRun"]).toEqual({});
  });

  test.for([
    ["mode", "size=1M,mode=700", wouldEmpty],
    ["unlimited", "", wouldEmpty],
    ["small", "size=4k", expect.stringContaining("its remount failed")],
  ] as const)("is not ready until a change can take effect: %s", async ([word, wanted, reason]) => {
    const name = `srv-${word}`;
    const options = { root: machine.root, directory: makeDirectory() };
    const first = await openStore(options);
    const ref = await fill(first, name, "size=1M");
    const mounted = await optionsOf(name);
    expect((await first.apply("json", tmpfs(name, wanted))).warnings).toEqual([reason]);
    await first.close();
    const store = await openStore(options);
    expect(await store.live?.(ref)).toMatchObject({ ready: false, reason });
    await expect(store.restore(await store.snapshot())).rejects.toMatchObject({ code: "conflict" });

    // Taking the change back is one way out, and moving the files is the other.
    await store.apply("json", tmpfs(name, "size=1M"));
    expect(await store.live?.(ref)).toMatchObject({ ready: true });
    await store.apply("json", tmpfs(name, wanted));
    await expectKept(name);
    expect(await optionsOf(name)).toBe(mounted);
    fs.rmSync(fileIn(name));
    expect((await store.apply("json", tmpfs(name, wanted))).warnings).toBeUndefined();
    expect(await optionsOf(name)).not.toBe(mounted);
    expect(await store.live?.(ref)).toMatchObject({ ready: true });
  });

  test("keeps them when a unit that it requires changes, or its automount", async () => {
    const store = await open();
    const setup = (word: string): Uint8Array =>
      unit("Service", "setup", {
        Unit: { DefaultDependencies: false },
        Service: { Type: "oneshot", RemainAfterExit: true, ExecStart: `/bin/echo ${word}` },
        ...enabled,
      });
    await store.apply("json", setup("first"));
    await fill(store, "srv-b", "size=1M");
    await store.apply("json", tmpfs("srv-b", "size=1M", { Requires: "setup.service" }));
    expect((await store.apply("json", setup("second"))).warnings).toEqual([wouldEmpty]);
    await expect(store.restore(await store.snapshot())).rejects.toThrow("would empty");
    const automount = unit("Automount", "srv-b", { Automount: { Where: "/srv/b" }, ...enabled });
    expect((await store.apply("json", automount)).warnings).toEqual([wouldEmpty]);
    await expectKept("srv-b");
  });
});
