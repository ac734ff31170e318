/** What systemd does when resources are created, changed and deleted. */

import {
  existsSync,
  globSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { startSystemd, type SystemdMachine } from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { Bus } from "../src/bus.ts";
import { Manager } from "../src/manager.ts";
import { UnitLinks } from "../src/units/unit-links.ts";
import { daemon, makeDirectory, openStore, problem, service, unit } from "./support.ts";

let machine: SystemdMachine;
let root: string;
let units: string;

beforeAll(async () => {
  if (problem !== undefined) return;
  machine = await startSystemd();
  ({ root } = machine);
  units = join(root, "etc/systemd/system");
});
afterAll(() => machine?.close());

const show = async (name: string, property: string): Promise<string> =>
  (await machine.run("systemctl", "show", "--value", `--property=${property}`, name)).output.trim();

describe.skipIf(problem !== undefined)("a unit", () => {
  test("with [Install] starts when applied, restarts when changed, and is removed when deleted", async () => {
    const store = await openStore({ root });
    await store.apply("json", daemon("web"));
    await expect.poll(() => show("web.service", "ActiveState")).toBe("active");
    expect(await show("web.service", "UnitFileState")).toBe("enabled");
    const before = await show("web.service", "MainPID");

    await store.apply("json", daemon("web"));
    expect(await show("web.service", "MainPID")).toBe(before);
    await store.apply("json", daemon("web", "1000"));
    await expect.poll(() => show("web.service", "MainPID")).not.toBe(before);
    expect(await show("web.service", "ExecStart")).toContain("sleep 1000");

    await store.delete(service("web"));
    expect(await show("web.service", "LoadState")).toBe("not-found");
    expect(await show("web.service", "ActiveState")).toBe("inactive");
    const left = readdirSync(units, { recursive: true, encoding: "utf8" });
    expect(left.filter((path) => path.includes("web"))).toEqual([]);
  });

  test("without [Install] is loaded but not started", async () => {
    const store = await openStore({ root });
    const job = { Service: { Type: "oneshot", ExecStart: "/bin/touch /run/job-ran" } };
    await store.apply("json", unit("Service", "job", job, "shop"));
    const timer = { Timer: { OnActiveSec: "1d" }, Install: { WantedBy: "timers.target" } };
    await store.apply("json", unit("Timer", "job", timer, "shop"));
    await expect.poll(() => show("shop:job.timer", "ActiveState")).toBe("active");
    expect(await show("shop:job.timer", "Unit")).toBe("shop:job.service");
    expect(existsSync(join(root, "run/job-ran"))).toBe(false);
  });

  test("runs after a restore, which writes services before the units that activate them", async () => {
    const store = await openStore({ root, unitPrefix: "from-" });
    const wanted = { Install: { WantedBy: "testbed.target" } };
    const paths = ["a", "b", "c"].map((name) => {
      const spec = { Path: { PathExists: "/none" }, ...wanted };
      return store.apply("json", unit("Path", name, spec));
    });
    await Promise.all(paths);
    const job = { Service: { Type: "oneshot", ExecStart: "/bin/true" } };
    for (const name of ["a", "b", "c"]) await store.apply("json", unit("Service", name, job));
    const directory = makeDirectory();
    const moved = await openStore({ root, directory, unitPrefix: "to-" });
    await moved.restore(await store.snapshot());
    await expect.poll(() => show("to-c.path", "ActiveState")).toBe("active");
    await moved.close();
    await openStore({ root, directory, unitPrefix: "again-" });
    for (const name of ["to-a", "to-b", "again-a", "again-b", "again-c"])
      await expect.poll(() => show(`${name}.path`, "ActiveState")).toBe("active");
  });

  test("that systemd refuses to start is reported in diagnostics, and starts when it is applied again", async () => {
    const store = await openStore({ root });
    const needs = { Unit: { Requires: "needed.service" }, Service: { ExecStart: "/bin/sleep 1d" } };
    const wanted = { Install: { WantedBy: "testbed.target" } };
    const needy = unit("Service", "needy", { ...needs, ...wanted });
    await store.apply("json", needy);
    const reason = expect.stringContaining("needed.service not found");
    expect(store.diagnostics()["notRun"]).toEqual({ "needy.service": reason });
    await store.apply("json", daemon("needed"));
    await store.apply("json", needy);
    expect(store.diagnostics()["notRun"]).toEqual({});
    await expect.poll(() => show("needy.service", "ActiveState")).toBe("active");
  });

  test("that was disabled by hand is enabled again without a restart", async () => {
    const store = await openStore({ root });
    await store.apply("json", daemon("disabled"));
    await expect.poll(() => show("disabled.service", "ActiveState")).toBe("active");
    const before = await show("disabled.service", "MainPID");
    await machine.run("systemctl", "disable", "disabled.service");
    await store.apply("json", daemon("disabled"));
    expect(await show("disabled.service", "UnitFileState")).toBe("enabled");
    expect(await show("disabled.service", "ActiveState")).toBe("active");
    expect(await show("disabled.service", "MainPID")).toBe(before);
  });

  test("is removed even if the first attempt to stop it fails", async () => {
    const store = await openStore({ root });
    await store.apply("json", daemon("stubborn"));
    await expect.poll(() => show("stubborn.service", "ActiveState")).toBe("active");
    onTestFinished(() => void vi.restoreAllMocks());
    vi.spyOn(Manager.prototype, "stop").mockRejectedValueOnce(new Error("no answer"));
    await store.delete(service("stubborn"));
    expect(await show("stubborn.service", "LoadState")).toBe("not-found");
  });

  test("is validated and started even if a coarse clock leaves directory mtimes unchanged", async () => {
    const store = await openStore({ root });
    const stopClock = (): void => {
      for (const path of [units, join(root, "run/systemd/system")]) utimesSync(path, 1e9, 1e9);
    };
    stopClock();
    // systemd rescans its directories when an mtime has changed. Make it do that now.
    await machine.run("systemctl", "show", "none.service");
    const { call } = Bus.prototype;
    onTestFinished(() => void vi.restoreAllMocks());
    vi.spyOn(Bus.prototype, "call").mockImplementation(function request(this: Bus, asked) {
      stopClock();
      return call.call(this, asked);
    });
    await store.apply("json", daemon("late"));
    expect(store.diagnostics()["notRun"]).toEqual({});
    await expect.poll(() => show("late.service", "ActiveState")).toBe("active");
  });

  test("has the links that systemctl enable makes", async () => {
    const store = await openStore({ root });
    const Install = {
      WantedBy: ["a.target  b.target", "getty@tty1.service"],
      RequiredBy: "shop:c.service",
      Alias: "linked-too.service",
    };
    const links = (): readonly string[] => globSync("**/linked*", { cwd: units }).toSorted();
    await store.apply(
      "json",
      unit("Service", "linked", { Service: { ExecStart: "/bin/true" }, Install }),
    );
    const ours = links();
    expect(await show("linked-too.service", "Id")).toBe("linked.service");
    for (const [verb, left] of [
      ["enable", ours],
      ["disable", ["linked.service"]],
      ["enable", ours],
    ] as const) {
      expect(await machine.run("systemctl", verb, "--no-reload", "linked")).toMatchObject({
        code: 0,
      });
      expect(links()).toEqual(left);
    }
  });

  test("whose alias belongs to another unit is a conflict, and is not stored", async () => {
    const theirs = "/lib/systemd/system/emergency.service";
    symlinkSync(theirs, join(units, "alias.service"));
    const store = await openStore({ root });
    const content = { Service: { ExecStart: "/bin/true" }, Install: { Alias: "alias.service" } };
    const applied = store.apply("json", unit("Service", "named", content));
    await expect(applied).rejects.toMatchObject({ code: "conflict", outcome: "none" });
    expect(readlinkSync(join(units, "alias.service"))).toBe(theirs);
  });

  test("reports whether it runs, why not, and its log", async () => {
    const store = await openStore({ root });
    await store.apply("json", daemon("runs"));
    await expect
      .poll(() => store.live?.(service("runs")))
      .toMatchObject({
        ready: true,
        reason: null,
        object: { ActiveState: "active", NRestarts: 0 },
      });
    const fails = { ExecStart: "/bin/sh -c 'echo no luck; exit 3'" };
    const wanted = { WantedBy: "testbed.target" };
    await store.apply("json", unit("Service", "fails", { Service: fails, Install: wanted }));
    await expect
      .poll(() => store.live?.(service("fails")))
      .toMatchObject({
        ready: false,
        reason: "it is failed: exit-code 3",
        object: { log: expect.arrayContaining(["no luck"]) },
      });
  });

  test("keeps what administrators add with systemctl edit, until it is deleted", async () => {
    const store = await openStore({ root });
    await store.apply("json", daemon("edited"));
    await machine.run("systemctl", "set-property", "edited.service", "CPUWeight=50");
    // Newer versions pass a line number before the file.
    const editor = `for file; do :; done; printf '[Service]\\nNice=5\\n' >"$file"`;
    writeFileSync(join(root, "run/editor"), editor);
    // `script` provides the terminal that `systemctl edit` requires.
    await machine.run(
      "script",
      "-qc",
      "EDITOR='sh /run/editor' systemctl edit edited",
      "/dev/null",
    );
    await store.apply("json", daemon("edited", "1000"));
    expect(await show("edited.service", "Nice")).toBe("5");
    expect(await show("edited.service", "CPUWeight")).toBe("50");
    await store.delete(service("edited"));
    await store.apply("json", daemon("edited"));
    expect(await show("edited.service", "CPUWeight")).toBe("[not set]");
    expect(await show("edited.service", "Nice")).toBe("0");
  });

  test("of another owner is a conflict, and so is a masked one, unless it is adopted", async () => {
    const store = await openStore({ root });
    writeFileSync(join(units, "theirs.service"), "[Service]\nExecStart=/bin/true\n");
    symlinkSync("/dev/null", join(units, "masked.service"));
    for (const name of ["theirs", "masked", "dbus"])
      await expect(store.apply("json", daemon(name))).rejects.toMatchObject({
        code: "conflict",
        outcome: "none",
        message: expect.stringContaining(`${name}.service is not this store's`),
      });
    await store.close();
    const adopting = await openStore({ root, adopt: true });
    await adopting.apply("json", daemon("theirs"));
    expect(readFileSync(join(units, "theirs.service"), "utf8")).toContain("sleep infinity");
  });

  test("that is slow to stop gives a pending delete, and is removed later", async () => {
    const store = await openStore({ root, stopTimeoutMs: 50 });
    const stop = "/bin/sh -c 'until test -e /run/may-stop; do sleep 0.05; done'";
    const content = { Type: "exec", ExecStart: "/bin/sleep infinity", ExecStop: stop };
    const wanted = { WantedBy: "testbed.target" };
    await store.apply("json", unit("Service", "slow", { Service: content, Install: wanted }));
    await expect.poll(() => show("slow.service", "ActiveState")).toBe("active");
    await expect(store.delete(service("slow"))).rejects.toMatchObject({ outcome: "pending" });
    expect(store.resourceCount()).toBe(1);
    writeFileSync(join(root, "run/may-stop"), "");
    await expect.poll(() => store.resourceCount()).toBe(0);
    expect(await show("slow.service", "LoadState")).toBe("not-found");
  });
});

describe.skipIf(problem !== undefined)("opening", () => {
  test("writes units that are missing, and removes those without a resource", async () => {
    const directory = makeDirectory();
    const first = await openStore({ root, directory });
    for (const name of ["kept", "lost"]) await first.apply("json", daemon(name));
    await first.apply("json", daemon("unwanted"));
    await first.close();
    const pid = await show("kept.service", "MainPID");
    await machine.run("systemctl", "disable", "--now", "lost.service");
    rmSync(join(units, "lost.service"));
    rmSync(join(directory, service("unwanted").kind, "unwanted"));

    const second = await openStore({ root, directory });
    expect(second.resourceCount()).toBe(2);
    await expect.poll(() => show("lost.service", "ActiveState")).toBe("active");
    expect(await show("unwanted.service", "LoadState")).toBe("not-found");
    expect(await show("kept.service", "MainPID")).toBe(pid);
  });

  test("leaves a masked unit alone, and reports it", async () => {
    const directory = makeDirectory();
    const first = await openStore({ root, directory });
    for (const name of ["stays", "hidden"]) await first.apply("json", daemon(name));
    await first.close();
    rmSync(join(units, "hidden.service"));
    symlinkSync("/dev/null", join(units, "hidden.service"));
    const second = await openStore({ root, directory });
    const { notRun } = second.diagnostics();
    expect(notRun).toEqual({ "hidden.service": expect.stringContaining("masked") });
    expect(await show("hidden.service", "UnitFileState")).toBe("masked");
    await second.delete(service("hidden"));
    expect(second.resourceCount()).toBe(1);
  });

  test("restarts a unit whose new file systemd had not loaded before a crash", async () => {
    const directory = makeDirectory();
    const first = await openStore({ root, directory });
    await first.apply("json", daemon("halfway"));
    await expect.poll(() => show("halfway.service", "ActiveState")).toBe("active");
    const before = await show("halfway.service", "MainPID");
    onTestFinished(() => void vi.restoreAllMocks());
    vi.spyOn(UnitLinks.prototype, "create").mockImplementationOnce(() => {
      throw new Error("killed");
    });
    const applied = first.apply("json", daemon("halfway", "1000"));
    await expect(applied).rejects.toMatchObject({ outcome: "unknown" });
    await first.close();
    await openStore({ root, directory });
    expect(await show("halfway.service", "ExecStart")).toContain("sleep 1000");
    await expect.poll(() => show("halfway.service", "MainPID")).not.toBe(before);
  });

  test("does not wait for units of deleted resources that are slow to stop", async () => {
    const directory = makeDirectory();
    const first = await openStore({ root, directory });
    const stop = "/bin/sh -c 'until test -e /run/may-end; do sleep 0.05; done'";
    const content = { Type: "exec", ExecStart: "/bin/sleep infinity", ExecStop: stop };
    const wanted = { WantedBy: "testbed.target" };
    await first.apply("json", unit("Service", "left", { Service: content, Install: wanted }));
    await expect.poll(() => show("left.service", "ActiveState")).toBe("active");
    await first.close();
    rmSync(join(directory, service("left").kind, "left"));
    await openStore({ root, directory, stopTimeoutMs: 1 });
    // The limit may pass before systemd has been asked to stop the unit.
    await expect.poll(() => show("left.service", "ActiveState")).toBe("deactivating");
    writeFileSync(join(root, "run/may-end"), "");
    await expect.poll(() => show("left.service", "LoadState")).toBe("not-found");
  });

  test("is unavailable if there is no systemd", async () => {
    const nowhere = makeDirectory();
    await expect(openStore({ root: nowhere })).rejects.toMatchObject({
      code: "unavailable",
      verb: "open",
      message: expect.stringContaining("ENOENT"),
    });
  });
});
