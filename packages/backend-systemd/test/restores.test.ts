/** A restore leaves the units as its snapshot has them, and its dry run says what else happens. */

import fs from "node:fs";
import { encodeSnapshot } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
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
