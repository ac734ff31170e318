/** A delete stops the units that need the deleted one, and no others. */

import fs from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { encodeSnapshot, type StoreBackend } from "@engenho/sdk";
import { describe, expect, test, vi } from "vitest";
import { Manager } from "../src/manager.ts";
import {
  countReloads,
  early,
  enabled,
  jobsDone,
  logged,
  machine,
  open,
  startForeign,
  stateOf,
  stays,
} from "./effects.ts";
import { makeDirectory, openStore, plainUnit, problem, service, sleeps, unit } from "./support.ts";

describe.skipIf(problem !== undefined)("a delete", () => {
  test("first stops the units in RequiredBy, such as the user of a mount", async () => {
    const store = await open();
    const Mount = { What: "tmpfs", Type: "tmpfs", Where: "/srv/db" };
    const Install = { RequiredBy: "db.service" };
    const { ref } = await store.apply("json", unit("Mount", "srv-db", { Mount, Install }));
    await machine.expectActive("srv-db.mount");
    await startForeign(
      "db.service",
      "[Unit]\nAfter=srv-db.mount\n[Service]\nType=exec\nExecStart=/bin/sleep infinity\n",
    );
    await store.delete(ref);
    expect(await stateOf("db")).toBe("inactive");
  });

  test("stops a service with UpheldBy for good", async () => {
    await startForeign("keeper.target", "[Unit]\n");
    const store = await open();
    // Older versions of systemd ignore this link, and know the setting only in a plain file.
    const text = "[Service]\nExecStart=/bin/sleep infinity\n[Install]\nUpheldBy=keeper.target\n";
    const { ref } = await store.apply("json", plainUnit("Service", "upheld", text));
    await machine.expectActive("upheld");
    await machine.systemctl("daemon-reload");
    await store.delete(ref);
    await jobsDone();
    expect(await stateOf("upheld")).toBe("inactive");
  });

  test("spares the children of a service with KillMode=process that starts again", async () => {
    const store = await open();
    const ExecStart = "/bin/sh -c 'sleep infinity & echo $$! >>/run/logins; exec sleep infinity'";
    const Service = { ExecStart, KillMode: "process" };
    const { ref } = await store.apply("json", unit("Service", "logins", { Service, ...enabled }));
    await expect.poll(() => logged("logins")).toHaveLength(1);
    // This call comes between the stop and the removal of the file, where a socket may start it.
    vi.spyOn(Manager.prototype, "resetFailed").mockImplementationOnce(async () => {
      await machine.systemctl("start", "logins");
      await expect.poll(() => logged("logins")).toHaveLength(2);
    });
    await store.delete(ref);
    const children = await logged("logins");
    expect(children).toHaveLength(2);
    for (const pid of children) expect(fs.existsSync(join(machine.root, "proc", pid))).toBe(true);
  });

  test("that keeps failing names the cause in its timeout", async () => {
    const store = await openStore({ root: machine.root, stopTimeoutMs: 2_000 });
    const { ref } = await store.apply("json", unit("Service", "pinned", sleeps));
    // The store cannot remove a directory in the place of its mark.
    const path = machine.path(".engenho-pending/pinned.service");
    fs.mkdirSync(path, { recursive: true });
    await expect(store.delete(ref)).rejects.toMatchObject({
      code: "timeout",
      message: expect.stringMatching(/keeps trying: .*directory/),
    });
    fs.rmdirSync(path);
    await expect.poll(() => fs.existsSync(machine.path("pinned.service"))).toBe(false);
  });

  /** Applies a unit that the other one requires, and returns the runs that a delete must spare. */
  async function requireEarly(store: StoreBackend, name: string, by: string): Promise<string> {
    const spec = { Unit: early, Service: stays, Install: { RequiredBy: by } };
    await store.apply("json", unit("Service", name, spec));
    await machine.expectActive(name);
    await machine.systemctl("daemon-reload");
    return await systemRuns();
  }

  async function systemRuns(): Promise<string> {
    await jobsDone();
    const names = ["sysinit.target", "basic.target", "dbus.service"];
    return await machine.systemctl("show", "--property=ActiveState,InvocationID", ...names);
  }

  test.for(["sysinit", "basic"])("leaves %s.target running", async (target) => {
    const store = await open();
    const before = await requireEarly(store, `for-${target}`, `${target}.target`);
    await store.delete(service(`for-${target}`));
    expect(await systemRuns()).toBe(before);
    expect(await stateOf(`for-${target}`)).toBe("inactive");
  });

  test("leaves other services running if a completed oneshot would pass the stop on", async () => {
    // Beyond an inactive unit, systemd keeps the stops of units that depend on each other.
    const runs = "[Service]\nExecStart=/bin/sleep infinity\n";
    await startForeign("sidecar.service", `[Unit]\nPartOf=main.service\n${runs}`);
    await startForeign("main.service", `[Unit]\nRequires=sidecar.service\n${runs}`);
    const store = await open();
    const Service = { Type: "oneshot", ExecStart: "/bin/true" };
    const Install = { RequiredBy: "sysinit.target" };
    await store.apply("json", unit("Service", "between", { Unit: early, Service, Install }));
    const before = await requireEarly(store, "indirect", "between.service");
    expect(await stateOf("between")).toBe("inactive");
    await store.delete(service("indirect"));
    expect(await systemRuns()).toBe(before);
    expect(await stateOf("main")).toBe("active");
  });

  test("leaves sysinit.target running if it was interrupted after removing the links", async () => {
    const options = { root: machine.root, directory: makeDirectory() };
    const first = await openStore(options);
    const before = await requireEarly(first, "cut", "sysinit.target");
    await first.close();
    fs.rmSync(join(options.directory, service("").kind, "cut"));
    fs.rmSync(machine.path("sysinit.target.requires/cut.service"));
    await openStore(options);
    await expect.poll(() => machine.show("cut", "LoadState")).toBe("not-found");
    expect(await systemRuns()).toBe(before);
  });
});

const runs = "[Service]\nType=exec\nExecStart=/bin/sleep infinity\n";
const completes = { Type: "oneshot", ExecStart: "/bin/true" };
const fails = { Type: "oneshot", ExecStart: "/bin/false" };

/** Applies services, each with its `RequiredBy`, and lets systemd see their links. */
async function applyRequired(
  store: StoreBackend,
  ...rows: readonly (readonly [name: string, Service: object, RequiredBy: string])[]
): Promise<void> {
  for (const [name, Service, RequiredBy] of rows)
    await store.apply(
      "json",
      unit("Service", name, { Service: { ...Service }, Install: { RequiredBy } }),
    );
  await jobsDone();
  await machine.systemctl("daemon-reload");
}

/** The units that each warning of the work names as stopped. */
async function namedBy(work: () => Promise<unknown>): Promise<readonly string[]> {
  const emit = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
  await work();
  for (const [, options] of emit.mock.calls)
    expect(options).toEqual({ code: "ENGENHO_STOPPED_UNITS" });
  const named = emit.mock.calls.map(([message]) => `${message}`.split(": ").at(-1) ?? "");
  emit.mockRestore();
  return named.toSorted();
}

async function settledStateOf(name: string): Promise<string> {
  await jobsDone();
  return await stateOf(name);
}

describe.skipIf(problem !== undefined)("the delete of a unit that is not running", () => {
  test.for([
    ["completed", completes, "dead"],
    ["failed", fails, "failed"],
    [
      "retrying",
      { ExecStart: "/bin/false", Restart: "on-failure", RestartSec: "1d" },
      "auto-restart",
    ],
  ] as const)("stops nothing in its RequiredBy: %s", async ([name, Service, state]) => {
    await startForeign(`${name}-user.service`, runs);
    const before = await machine.show(`${name}-user`, "InvocationID");
    const store = await open();
    await applyRequired(store, [name, Service, `${name}-user.service`]);
    await expect.poll(() => machine.show(name, "SubState")).toBe(state);
    expect(await namedBy(() => store.delete(service(name)))).toEqual([]);
    expect(await settledStateOf(`${name}-user`)).toBe("active");
    expect(await machine.show(`${name}-user`, "InvocationID")).toBe(before);
    expect(await machine.show(name, "LoadState")).toBe("not-found");
  });

  test("stops and names a unit that requires it in its own text", async () => {
    const store = await open();
    await store.apply("json", unit("Service", "setup", { Service: completes }));
    await startForeign("needy.service", `[Unit]\nRequires=setup.service\n${runs}`);
    await jobsDone();
    expect(await namedBy(() => store.delete(service("setup")))).toEqual(["needy.service"]);
    expect(await settledStateOf("needy")).toBe("inactive");
  });

  test("costs one reload if nothing requires it", async () => {
    const store = await open();
    await store.apply("json", unit("Service", "lone", { Service: fails, ...enabled }));
    expect(await settledStateOf("lone")).toBe("failed");
    expect(await countReloads(() => store.delete(service("lone")))).toBe(1);
  });

  test("spares only its own users if a restore also deletes an active unit", async () => {
    for (const name of ["login", "sync"]) await startForeign(`${name}.service`, runs);
    const store = await open();
    await applyRequired(
      store,
      ["a-keys", completes, "login.service"],
      ["b-tunnel", sleeps.Service, "sync.service"],
    );
    // The other delete is ready to reload while the tunnel has lost its link, and has no stop job.
    const { queueStop } = Manager.prototype;
    vi.spyOn(Manager.prototype, "queueStop").mockImplementation(async function (
      this: Manager,
      name,
    ) {
      if (name === "b-tunnel.service")
        await Promise.race([this.reload(), sleep(300)]).then(() => sleep(100));
      return await queueStop.call(this, name);
    });
    expect(await namedBy(() => store.restore(encodeSnapshot([])))).toEqual(["sync.service"]);
    expect(await settledStateOf("sync")).toBe("inactive");
    expect(await stateOf("login")).toBe("active");
  });

  test("spares only its own users if an open finishes it with that of an active unit", async () => {
    for (const name of ["shell", "mirror"]) await startForeign(`${name}.service`, runs);
    const options = { root: machine.root, directory: makeDirectory() };
    const first = await openStore(options);
    await applyRequired(
      first,
      ["check", fails, "shell.service"],
      ["link", stays, "mirror.service"],
    );
    await first.close();
    for (const name of ["check", "link"])
      fs.rmSync(join(options.directory, service("").kind, name));
    expect(await namedBy(() => openStore(options))).toEqual(["mirror.service"]);
    expect(await settledStateOf("mirror")).toBe("inactive");
    expect(await stateOf("shell")).toBe("active");
  });

  test("spares its users if another instance of its template is running", async () => {
    for (const name of ["idle", "busy"]) await startForeign(`${name}-user.service`, runs);
    const store = await open();
    const Service = { ExecStart: "/bin/sleep infinity" };
    await store.apply("json", unit("Service", "pool@", { Service }));
    for (const name of ["idle", "busy"])
      await machine.systemctl("add-requires", `${name}-user.service`, `pool@${name}.service`);
    await machine.systemctl("start", "pool@busy");
    expect(await namedBy(() => store.delete(service("pool@")))).toEqual(["busy-user.service"]);
    expect(await settledStateOf("idle-user")).toBe("active");
    expect(await stateOf("busy-user")).toBe("inactive");
  });
});

describe.skipIf(problem !== undefined)("the delete of an active unit", () => {
  test("names the other owners' units that it stops, also through a unit of the store", async () => {
    for (const name of ["near", "far"]) await startForeign(`${name}.service`, runs);
    fs.writeFileSync(machine.path("off.service"), runs);
    const store = await open();
    await applyRequired(
      store,
      ["vpn", stays, "near.service off.service middle.service"],
      ["middle", sleeps.Service, "far.service"],
    );
    expect(await namedBy(() => store.delete(service("vpn")))).toEqual([
      "far.service, near.service",
    ]);
    expect(await settledStateOf("near")).toBe("inactive");
    expect(await stateOf("far")).toBe("inactive");
  });

  test("names them although it times out", async () => {
    await startForeign("slow-user.service", runs);
    const store = await openStore({ root: machine.root, stopTimeoutMs: 1 });
    await applyRequired(store, [
      "slow",
      { ...stays, ExecStop: "/bin/sleep 0.2" },
      "slow-user.service",
    ]);
    const named = await namedBy(async () => {
      await expect(store.delete(service("slow"))).rejects.toMatchObject({ code: "timeout" });
      await expect.poll(() => fs.existsSync(machine.path("slow.service"))).toBe(false);
    });
    expect(named).toEqual(["slow-user.service"]);
  });

  test("names no target, and no unit or instance that the same restore deletes", async () => {
    await startForeign("group.target", "[Unit]\n");
    fs.writeFileSync(machine.path("theirs@.service"), runs);
    const store = await open();
    await store.apply("json", unit("Service", "theirs@a", enabled));
    await store.apply("json", unit("Service", "ours", { ...sleeps, ...enabled }));
    await applyRequired(store, ["base", stays, "group.target theirs@a.service ours.service"]);
    const whole = await store.snapshot();
    expect(await namedBy(() => store.delete(service("base")))).toEqual([]);
    expect(await settledStateOf("theirs@a")).toBe("inactive");

    await store.restore(whole);
    await machine.systemctl("daemon-reload");
    await machine.systemctl("start", "group.target", "theirs@a", "ours");
    expect(await namedBy(() => store.restore(encodeSnapshot([])))).toEqual([]);
  });

  test("does not name a slice that systemd has created", async () => {
    const store = await open();
    const { ref } = await store.apply("json", unit("Slice", "batch", { Slice: {} }));
    const Service = { ...sleeps.Service, Slice: "batch-low.slice" };
    await store.apply("json", unit("Service", "low", { Service, ...enabled }));
    await machine.expectActive("low");
    expect(await namedBy(() => store.delete(ref))).toEqual([]);
    expect(await settledStateOf("batch-low.slice")).toBe("inactive");
  });

  test("names a unit that is starting, and none that is stopping anyway or is spared", async () => {
    const waits = "/bin/sh -c 'until test -e /run/go-on; do sleep 0.05; done'";
    await startForeign("leaving.service", `${runs}ExecStop=${waits}\n`);
    for (const name of ["arriving", "spared"])
      fs.writeFileSync(machine.path(`${name}.service`), `${runs}ExecStartPre=${waits}\n`);
    const store = await open();
    await applyRequired(
      store,
      ["shared", stays, "leaving.service arriving.service"],
      ["over", completes, "spared.service"],
    );
    await machine.systemctl("stop", "--no-block", "leaving");
    await machine.systemctl("start", "--no-block", "arriving", "spared");
    await expect.poll(() => stateOf("spared")).toBe("activating");
    await expect.poll(() => stateOf("over")).toBe("inactive");
    expect(await namedBy(() => store.delete(service("shared")))).toEqual(["arriving.service"]);
    expect(await namedBy(() => store.delete(service("over")))).toEqual([]);
    await machine.run("touch", "/run/go-on");
    expect(await settledStateOf("spared")).toBe("active");
  });
});
