/** An apply does to the machine what it should, and nothing else. */

import fs from "node:fs";
import { join } from "node:path";
import type { StoreBackend } from "@engenho/sdk";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { Bus } from "../src/bus.ts";
import { PendingMarks } from "../src/units/pending-marks.ts";
import {
  countReloads,
  early,
  enabled,
  jobsDone,
  logged,
  logs,
  machine,
  open,
  startForeign,
  stateOf,
} from "./effects.ts";
import { makeDirectory, openStore, problem, sleeps, unit } from "./support.ts";

describe.skipIf(problem !== undefined)("a new link", () => {
  test("works once the store is closed", async () => {
    await startForeign("app.target", "[Unit]\n");
    await startForeign("shop.service", "[Service]\nExecStart=/bin/sleep infinity\n");
    const store = await open();
    const part = { Unit: { PartOf: "app.target" }, ...sleeps, Install: { WantedBy: "app.target" } };
    await store.apply("json", unit("Service", "part", part));
    const Service = { Type: "oneshot", ExecStart: logs("step") };
    const step = { Service, Install: { RequiredBy: "shop.service" } };
    await store.apply("json", unit("Service", "step", step));
    await jobsDone();
    await store.close();

    await machine.systemctl("stop", "app.target");
    await machine.systemctl("start", "app.target");
    await machine.systemctl("restart", "shop");
    expect(await logged("step")).toEqual(["ran", "ran"]);
    expect(await stateOf("part")).toBe("active");
  });

  test("of an interrupted apply works once that is finished", async () => {
    await startForeign("resumed.target", "[Unit]\n");
    const options = { root: machine.root, directory: makeDirectory() };
    const first = await openStore({ ...options, autoReload: false });
    const spec = { ...sleeps, Install: { WantedBy: "resumed.target" } };
    await first.apply("json", unit("Service", "resumed", spec));
    await first.close();
    new PendingMarks(machine.path("")).write("resumed.service", {
      step: "write",
      isChanged: false,
    });

    await (await openStore(options)).close();
    expect(await machine.show("resumed.target", "Wants")).toBe("resumed.service");
  });

  test("shares one reload with the others, and needs none for a boot target", async () => {
    await startForeign("many.target", "[Unit]\n");
    const store = await open();
    const reloads = await countReloads(async () => {
      const spec = { Install: { WantedBy: "many.target" } };
      for (let index = 0; index < 20; index++)
        await store.apply("json", unit("Target", `one-${index}`, spec));
      await store.close();
    });
    // The store also reloads whenever systemd has overlooked a new file.
    expect(reloads).toBeLessThan(20);
    expect((await machine.show("many.target", "Wants")).split(" ")).toHaveLength(20);

    const other = await open();
    await other.apply("json", unit("Target", "at-boot", enabled));
    expect(await countReloads(() => other.close())).toBe(0);
  });

  test("does not keep the store from closing if D-Bus does not respond", async () => {
    const store = await openStore({ root: machine.root, stopTimeoutMs: 100 });
    await store.apply("json", unit("Target", "unseen", { Install: { WantedBy: "sleep.target" } }));
    const signal = (name: string) => machine.systemctl("kill", `--signal=${name}`, "dbus.service");
    await signal("STOP");
    onTestFinished(async () => void (await signal("CONT")));
    const calls = vi.spyOn(Bus.prototype, "call");
    await store.close();
    // The close has not waited for the reload's own time limit.
    expect(calls.mock.settledResults).toMatchObject([{ type: "incomplete" }]);
  });
});

describe.skipIf(problem !== undefined)("a hook", () => {
  const hook = (name: string, WantedBy: string, Service: object = {}): Uint8Array =>
    unit("Service", name, {
      Unit: early,
      Service: { Type: "oneshot", ExecStart: logs(name), ...Service },
      Install: { WantedBy },
    });

  test.for([
    ["at-shutdown", "shutdown.target", {}],
    ["at-either", "reboot.target suspend.target", {}],
    ["at-sleep", "sleep.target", { RemainAfterExit: true, ExecStop: logs("at-sleep", "woke") }],
  ] as const)("is enabled and not started, and the apply says so: %s", async (row) => {
    const [name, targets, Service] = row;
    const store = await open();
    const { ref, warnings } = await store.apply("json", hook(name, targets, Service));
    expect(await logged(name)).toEqual([]);
    expect(warnings).toEqual([expect.stringContaining("enabled, but not started")]);
    expect(await store.apply("json", hook(name, targets, Service))).not.toHaveProperty("warnings");
    await store.apply("json", hook(name, targets, { ...Service, Nice: 1 }));
    expect(await logged(name)).toEqual([]);
    expect(await store.live?.(ref)).toMatchObject({ ready: null });
    expect(await machine.systemctl("is-enabled", name)).toBe("enabled");
  });

  test("for any other shutdown, an update or a reset is not started", async () => {
    const store = await open();
    const shutdowns = [
      "systemd-poweroff.service",
      "systemd-soft-reboot.service",
      "ctrl-alt-del.target",
      "runlevel0.target",
    ];
    const others = [
      "sigpwr.target",
      "system-update.target",
      "system-update-pre.target",
      "system-update-cleanup.service",
      "factory-reset.target",
      "factory-reset-now.target",
      "systemd-factory-reset-request.service",
    ];
    for (const wanting of [...shutdowns, ...others]) {
      // Only a shutdown runs the stop command of a unit that has been active all along.
      const more = others.includes(wanting) ? { ExecStopPost: "/bin/true" } : {};
      const Service = { ExecStart: logs("events", wanting), ...more };
      await store.apply("json", hook(`for-${wanting.split(".")[0]}`, wanting, Service));
    }
    expect(await logged("events")).toEqual([]);
  });

  test("that is an instance is wanted by its target, and does not seem to lack Install", async () => {
    const store = await open();
    await store.apply("json", hook("each@", "sleep.target", { ExecStart: logs("each") }));
    const Install = { WantedBy: "sleep.target" };
    const { warnings } = await store.apply("json", unit("Service", "each@a", { Install }));
    await store.close();
    expect(await logged("each")).toEqual([]);
    expect(warnings).toEqual([expect.stringContaining("enabled, but not started")]);
    expect(await machine.show("sleep.target", "Wants")).toContain("each@a.service");
  });

  test.for([
    ["stops-last", "shutdown.target", { ExecStop: "/bin/true" }],
    ["also-at-boot", "sleep.target multi-user.target", {}],
    ["rescuer", "rescue.target", {}],
    ["builder", "initrd-builder.target", {}],
    ["rebooter", "reboot.service", {}],
    ["updater", "system-update-daily.target", {}],
  ] as const)("is not %s, which is started and restarted", async ([name, targets, more]) => {
    const store = await open();
    for (const line of ["first", "second"]) {
      const Service = { RemainAfterExit: true, ExecStart: logs(name, line), ...more };
      await store.apply("json", hook(name, targets, Service));
      await jobsDone();
    }
    expect(await logged(name)).toEqual(["first", "second"]);
  });

  test("that an earlier release started, or tried to, is left as it is", async () => {
    const options = { root: machine.root, directory: makeDirectory() };
    const first = await openStore({ ...options, autoReload: false });
    const Service = { RemainAfterExit: true, ExecStop: logs("started", "stopped") };
    await first.apply("json", hook("started", "sleep.target", Service));
    await first.apply("json", hook("refused", "shutdown.target"));
    await first.close();
    await machine.systemctl("daemon-reload");
    await machine.systemctl("start", "started");
    new PendingMarks(machine.path("")).write("refused.service", {
      step: "start",
      isChanged: false,
      refusal: "it needs db.service, which was deleted",
    });

    const store = await openStore(options);
    expect(store.diagnostics()).toMatchObject({ notRun: {}, drift: {} });
    expect(await logged("refused")).toEqual([]);
    const changed = hook("started", "sleep.target", { ...Service, Nice: 1 });
    // It has no advice to restart the hook.
    expect((await store.apply("json", changed)).warnings).toEqual([
      expect.stringContaining("enabled, but not started"),
    ]);
    expect(await logged("started")).toEqual(["ran"]);
  });
});

describe.skipIf(problem !== undefined)("a calendar timer that has elapsed", () => {
  /** Returns a function that applies the timer with more settings. */
  async function elapsedTimer(
    store: StoreBackend,
    name: string,
    job: object = {},
  ): Promise<(Unit: object, Timer?: object) => Promise<unknown>> {
    const Service = { Type: "oneshot", ExecStart: logs(name), ...job };
    await store.apply("json", unit("Service", name, { Service }));
    const schedule = { OnCalendar: "2199-01-01", AccuracySec: "1ms" };
    const apply = (Unit: object, Timer: object = {}): Promise<unknown> =>
      store.apply(
        "json",
        unit("Timer", name, { Unit: { ...Unit }, Timer: { ...schedule, ...Timer }, ...enabled }),
      );
    await apply({});
    await machine.expectActive(`${name}.timer`);
    // A time after the timer's start elapses, even if systemd learns of it too late.
    const soon = new Date(Date.now() + 1).toISOString().replace("T", " ").replace("Z", " UTC");
    fs.mkdirSync(machine.path(`${name}.timer.d`));
    fs.writeFileSync(machine.path(`${name}.timer.d/soon.conf`), `[Timer]\nOnCalendar=${soon}\n`);
    await machine.systemctl("daemon-reload");
    await expect.poll(() => logged(name)).toEqual(["ran"]);
    return apply;
  }

  async function expectNextIn(name: string, year: string): Promise<void> {
    await jobsDone();
    await expect.poll(() => machine.show(name, "NextElapseUSecRealtime")).toContain(year);
  }

  test("gets a new schedule and new dependencies without running its job", async () => {
    const store = await open();
    const apply = await elapsedTimer(store, "nightly");
    await store.apply("json", unit("Service", "helper", sleeps));
    await apply({ Wants: "helper.service" }, { OnCalendar: "2198-01-01" });
    await expectNextIn("nightly.timer", "2198");
    const Timer = { OnCalendar: "2197-01-01" };
    await store.apply("json", unit("DropIn", "nightly.timer.more", { Timer }));
    await expectNextIn("nightly.timer", "2197");
    expect(await logged("nightly")).toEqual(["ran"]);
    expect(await stateOf("helper")).toBe("active");
  });

  test("keeps its schedule if it gets another service while the first is active", async () => {
    const store = await open();
    const apply = await elapsedTimer(store, "switched", { RemainAfterExit: true });
    const Service = { Type: "oneshot", ExecStart: "/bin/true" };
    await store.apply("json", unit("Service", "successor", { Service }));
    await apply({}, { Unit: "successor.service" });
    await machine.systemctl("stop", "switched.service");
    await expectNextIn("switched.timer", "2199");
  });

  test.for(["Condition", "Assert"])("stops if its new %s is false", async (check) => {
    const apply = await elapsedTimer(await open(), `with-${check}`);
    await apply({ [`${check}PathExists`]: "/none" });
    await jobsDone();
    expect(await stateOf(`with-${check}.timer`)).toBe("inactive");
  });

  test("gets a stamp file when it becomes persistent", async () => {
    const apply = await elapsedTimer(await open(), "stamped");
    await apply({}, { Persistent: true });
    await jobsDone();
    const stamps = fs.readdirSync(join(machine.root, "var/lib/systemd/timers"));
    expect(stamps).toContain("stamp-stamped.timer");
  });

  test("counts a new OnActiveSec from the change", async () => {
    const apply = await elapsedTimer(await open(), "counting");
    const before = await machine.show("counting.timer", "InvocationID");
    await apply({}, { OnActiveSec: "1d" });
    await jobsDone();
    expect(await machine.show("counting.timer", "InvocationID")).not.toBe(before);
  });
});

describe.skipIf(problem !== undefined)("a drop-in for another owner's socket", () => {
  const connects = async (port: number): Promise<boolean> =>
    (await machine.run("bash", "-c", `: </dev/tcp/127.0.0.1/${port}`)).code === 0;

  async function startSocket(name: string, port: number): Promise<void> {
    fs.writeFileSync(machine.path(`${name}.service`), "[Service]\nExecStart=/bin/sleep infinity\n");
    await startForeign(`${name}.socket`, `[Socket]\nListenStream=127.0.0.1:${port}\n`);
  }

  test("warns that it may listen nowhere, and the advice makes it listen", async () => {
    await startSocket("login", 7101);
    await machine.systemctl("start", "login.service");
    const Socket = { ListenStream: ["", "127.0.0.1:7102"] };
    const store = await open();
    const { warnings } = await store.apply("json", unit("DropIn", "login.socket.port", { Socket }));
    expect(await connects(7102)).toBe(false);
    expect(warnings).toEqual([
      expect.stringMatching(/login.socket may listen nowhere.*stop its service first/),
      expect.stringContaining("systemctl restart login.socket"),
    ]);
    await machine.systemctl("stop", "login.service");
    await machine.systemctl("restart", "login.socket");
    expect(await connects(7102)).toBe(true);
  });

  test("leaves it its working address if the added one is taken", async () => {
    await startSocket("taken", 7103);
    await startSocket("working", 7104);
    const Socket = { ListenStream: "127.0.0.1:7103" };
    await (await open()).apply("json", unit("DropIn", "working.socket.port", { Socket }));
    await jobsDone();
    expect(await connects(7104)).toBe(true);
  });
});

describe.skipIf(problem !== undefined)("the start limit", () => {
  const Unit = { StartLimitBurst: 2, StartLimitIntervalSec: "1d" };

  test.for([
    ["running", { RemainAfterExit: true }],
    ["completed", {}],
  ] as const)("is not used up by changes of a %s service", async ([name, more]) => {
    const store = await open();
    const versions = ["1", "2", "3", "4"];
    for (const version of versions) {
      const Service = { Type: "oneshot", ExecStart: logs(name, version), ...more };
      const Install = { WantedBy: "testbed.target" };
      await store.apply("json", unit("Service", name, { Unit, Service, Install }));
      await jobsDone();
      // From now on the target keeps the unit loaded, and with it the count of its starts.
      if (version === "1") await machine.systemctl("daemon-reload");
    }
    expect(await logged(name)).toEqual(versions);
  });

  test("still ends a crash loop that a change begins", async () => {
    const store = await open();
    await store.apply("json", unit("Service", "looping", { Unit, ...sleeps, ...enabled }));
    await machine.expectActive("looping");
    const Service = { ExecStart: logs("looping"), Restart: "always", RestartSec: 0 };
    await store.apply("json", unit("Service", "looping", { Unit, Service, ...enabled }));
    await expect.poll(() => stateOf("looping")).toBe("failed");
    expect(await logged("looping")).toEqual(["ran", "ran"]);
  });
});
