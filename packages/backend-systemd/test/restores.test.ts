/** A restore leaves the units as its snapshot has them, and its dry run says what else happens. */

import fs from "node:fs";
import { describe, expect, test, vi } from "vitest";
import { enabled, jobsDone, machine, open, startForeign, stateOf, stays } from "./effects.ts";
import { makeDirectory, openStore, problem, service, sleeps, unit } from "./support.ts";

describe.skipIf(problem !== undefined)("a restore over an unchanged unit", () => {
  test("enables it if it was disabled, and writes and restarts no other", async () => {
    const store = await open();
    for (const name of ["off", "on"])
      await store.apply("json", unit("Service", name, { ...sleeps, ...enabled }));
    await machine.expectActive("off", "on");
    const other = async (): Promise<readonly string[]> => [
      (await store.get(service("on"), "json")).revision,
      await machine.show("on", "InvocationID"),
    ];
    const [snapshot, before] = [await store.snapshot(), await other()];
    await machine.systemctl("disable", "--now", "off");

    expect(await store.validateRestore?.(snapshot)).toEqual([
      expect.stringMatching(/off: it was disabled .* undoes/),
    ]);
    expect(await stateOf("off")).toBe("inactive");
    await store.restore(snapshot);
    await machine.expectActive("off");
    expect(await machine.show("off", "UnitFileState")).toBe("enabled");
    expect(await other()).toEqual(before);
  });

  test("fails before any write if it is masked", async () => {
    const store = await open();
    await store.apply("json", unit("Service", "hidden", sleeps));
    const snapshot = await store.snapshot();
    await store.apply("json", unit("Service", "later", sleeps));
    fs.rmSync(machine.path("hidden.service"));
    await machine.systemctl("mask", "hidden");
    await expect(store.restore(snapshot)).rejects.toMatchObject({
      code: "conflict",
      outcome: "none",
    });
    expect(store.resourceCount()).toBe(2);
  });
});

describe.skipIf(problem !== undefined)("the dry run of a restore", () => {
  test("names the other owners' units that its deletes stop, and a delete that fails", async () => {
    const runs = "[Service]\nType=exec\nExecStart=/bin/sleep infinity\n";
    const completes = { Type: "oneshot", ExecStart: "/bin/true" };
    const foreign = ["near", "far", "spared", "unrelated", "needy"];
    for (const name of foreign.slice(0, -1)) await startForeign(`${name}.service`, runs);
    const options = { root: machine.root, directory: makeDirectory() };
    const store = await openStore(options);
    const apply = (name: string, Service: Record<string, unknown>, RequiredBy: string) =>
      store.apply("json", unit("Service", name, { Service, Install: { RequiredBy } }));
    await apply("staying", stays, "unrelated.service");
    await apply("middle", sleeps.Service, "far.service");
    const snapshot = await store.snapshot();
    await apply("vpn", stays, "near.service middle.service");
    await apply("keys", completes, "spared.service");
    const Unit = { RefuseManualStop: true };
    await store.apply("json", unit("Service", "stubborn", { Unit, ...sleeps, ...enabled }));
    await store.close();
    await startForeign("needy.service", `[Unit]\nRequires=keys.service\n${runs}`);
    await jobsDone();
    const running = async (): Promise<readonly string[]> => {
      await jobsDone();
      const states = await Promise.all(foreign.map(stateOf));
      return foreign.filter((_, index) => states[index] === "active");
    };

    const reader = await openStore({ ...options, readOnly: true });
    expect((await reader.validateRestore?.(snapshot))?.toSorted()).toEqual([
      expect.stringMatching(/keys: its delete also stops .*: needy.service$/),
      expect.stringMatching(/stubborn: its delete will fail: .*RefuseManualStop/),
      expect.stringMatching(/vpn: its delete also stops .*: far.service, near.service$/),
    ]);
    await reader.close();
    expect(await running()).toEqual(foreign);

    vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
    const writer = await openStore(options);
    await expect(writer.restore(snapshot)).rejects.toThrow("RefuseManualStop");
    expect(await running()).toEqual(["spared", "unrelated"]);
  });
});
