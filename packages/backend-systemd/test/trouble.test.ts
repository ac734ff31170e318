/** Restarts of the bus, the manager and the machine; user units; and `autoReload: false`. */

import { startSystemd, type SystemdMachine } from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { daemon, openStore, problem, service } from "./support.ts";

let machine: SystemdMachine;

beforeAll(async () => {
  if (problem === undefined) machine = await startSystemd();
});
afterAll(() => machine?.close());

const names = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `unit-${index}`);

async function activeUnits(): Promise<number> {
  const { output } = await machine.run("systemctl", "is-active", "unit-*.service");
  return output.split("\n").filter((line) => line === "active").length;
}

describe.skipIf(problem !== undefined)("units", () => {
  test("all run although the bus and systemd restart while they are applied", async () => {
    const store = await openStore({ root: machine.root });
    const applied = names(100).map(async (name, index) => {
      // A few at a time, so that each restart interrupts some applies.
      if (index % 20 === 0) await store.apply("json", daemon(name));
      return await store.apply("json", daemon(name, "1000"));
    });
    await machine.run("systemctl", "restart", "dbus.service");
    await machine.run("systemctl", "daemon-reexec");
    await machine.run("systemctl", "kill", "--signal=KILL", "dbus.service");
    await Promise.all(applied);
    await expect.poll(activeUnits).toBe(100);
    await Promise.all(names(100).map((name) => store.delete(service(name))));
    expect(await activeUnits()).toBe(0);
  });

  test("run after a reboot, before the store is opened again", async () => {
    const store = await openStore({ root: machine.root });
    await Promise.all(names(3).map((name) => store.apply("json", daemon(name))));
    await store.close();
    await machine.reboot();
    expect(await activeUnits()).toBe(3);
  });

  test("run in the user's systemd with userUnits", async () => {
    const { root } = machine;
    const started = await machine.run("systemctl", "start", `user@${process.getuid?.()}.service`);
    expect(started).toMatchObject({ code: 0 });
    const store = await openStore({ root, userUnits: true });
    await store.apply("json", daemon("own"));
    await expect.poll(() => store.live?.(service("own"))).toMatchObject({ ready: true });
    expect((await machine.run("systemctl", "is-active", "own.service")).output).toBe("inactive\n");
    await store.delete(service("own"));
    expect(await store.live?.(service("own")).catch(String)).toContain("not_found");
  });

  test("are only written with autoReload: false", async () => {
    const store = await openStore({ root: machine.root, autoReload: false });
    await store.apply("json", daemon("written"));
    const { output } = await machine.run("systemctl", "is-enabled", "written.service");
    expect(output).toBe("enabled\n");
    expect(await store.live?.(service("written"))).toMatchObject({ ready: false });
    await machine.run("systemctl", "start", "written.service");
    await store.delete(service("written"));
    expect(await machine.run("systemctl", "is-active", "written")).toMatchObject({ code: 0 });
  });
});
