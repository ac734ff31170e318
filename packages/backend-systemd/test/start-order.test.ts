/** Units run after they are applied, in whatever order and by whichever handles. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { Manager } from "../src/manager.ts";
import { useMachine } from "./machine.ts";
import { daemon, enabled, makeDirectory, openStore, problem, sleeps, unit } from "./support.ts";

const machine = useMachine();

/** The unit that comes too early, and the one that it needs. */
const pairs: readonly (readonly [type: string, name: string, spec: object, needed: string])[] = [
  ["Timer", "t", { Timer: { OnActiveSec: "1d" } }, "t"],
  ["Timer", "other", { Timer: { OnActiveSec: "1d", Unit: "job.service" } }, "job"],
  ["Path", "p", { Path: { PathExists: "/none" } }, "p"],
  ["Socket", "s", { Socket: { ListenStream: "/run/s.sock" } }, "s"],
  ["Socket", "each", { Socket: { ListenStream: "/run/each.sock", Accept: true } }, "each@"],
  ["Service", "a", { Unit: { Requires: "b.service" }, ...sleeps }, "b"],
  ["Service", "bound", { Unit: { BindsTo: "base.service" }, ...sleeps }, "base"],
  ["Service", "of@one", {}, "of@"],
];

const connect = (port: number) => machine.run("bash", "-c", `: </dev/tcp/127.0.0.1/${port}`);

const listening = (name: string, port: number, install: object = enabled): Uint8Array =>
  unit("Socket", name, { Socket: { ListenStream: `127.0.0.1:${port}` }, ...install });

describe.skipIf(problem !== undefined)("a unit that needs another", () => {
  test.for(pairs)("starts when that is applied, by a later handle: %s %s", async (pair) => {
    const [type, name, spec, needed] = pair;
    const options = { root: machine.root, directory: makeDirectory() };
    const file = `${name}.${type.toLowerCase()}`;
    const first = await openStore(options);
    const { warnings } = await first.apply("json", unit(type, name, { ...spec, ...enabled }));
    expect(warnings).toEqual([expect.stringContaining(needed)]);
    await first.close();

    const reader = await openStore({ ...options, readOnly: true });
    expect(reader.diagnostics()["notRun"]).toEqual({ [file]: expect.stringContaining(needed) });
    await reader.close();

    const second = await openStore(options);
    await second.apply("json", unit("Service", needed, sleeps));
    await machine.expectActive(file);
    expect(second.diagnostics()["notRun"]).toEqual({});
  });

  test("starts at the end of a chain, and when all are applied at once", async () => {
    const store = await openStore({ root: machine.root });
    const link = (stem: string, index: number): Uint8Array => {
      const Unit = index < 3 ? { Requires: `${stem}${index + 1}.service` } : {};
      return unit("Service", `${stem}${index}`, { Unit, ...sleeps, ...(index === 0 && enabled) });
    };
    for (const index of [0, 1, 2, 3]) await store.apply("json", link("chain", index));
    await Promise.all([0, 1, 2, 3].map((index) => store.apply("json", link("burst", index))));
    await machine.expectActive("chain0", "chain3", "burst0", "burst3");
    expect(store.diagnostics()["notRun"]).toEqual({});
  });

  test("pulls in a unit that it wants and that is applied later", async () => {
    const store = await openStore({ root: machine.root });
    await store.apply(
      "json",
      unit("Target", "app", { Unit: { Wants: "part.service" }, ...enabled }),
    );
    await machine.expectActive("app.target");
    await store.apply("json", unit("Service", "part", sleeps));
    await machine.expectActive("part");
    expect(await machine.show("part", "UnitFileState")).toBe("static");
  });

  test("starts when that has failed and is fixed, by a change or by a drop-in", async () => {
    const store = await openStore({ root: machine.root });
    const setup = (name: string, ExecStart: string): Uint8Array =>
      unit("Service", name, {
        Service: { Type: "oneshot", RemainAfterExit: true, ExecStart },
        ...enabled,
      });
    const fixes = {
      changed: setup("changed", "/bin/true"),
      tuned: unit("DropIn", "tuned.service.fix", { Service: { ExecStart: ["", "/bin/true"] } }),
    };
    for (const [name, fix] of Object.entries(fixes)) {
      await store.apply("json", setup(name, "/bin/false"));
      const Unit = { Requires: `${name}.service`, After: `${name}.service` };
      const { ref } = await store.apply(
        "json",
        unit("Service", `on-${name}`, { Unit, ...sleeps, ...enabled }),
      );
      const reason = `it needs ${name}.service, which has failed`;
      await expect.poll(() => store.live?.(ref)).toMatchObject({ ready: false, reason });
      await store.apply("json", fix);
      await machine.expectActive(name, `on-${name}`);
    }
  });

  test("runs again when that is deleted and applied again", async () => {
    const store = await openStore({ root: machine.root });
    const { ref } = await store.apply("json", unit("Service", "back", sleeps));
    await store.apply(
      "json",
      unit("Timer", "back", {
        Timer: { OnActiveSec: 0, AccuracySec: "1ms", OnUnitInactiveSec: "1d" },
        ...enabled,
      }),
    );
    await machine.expectActive("back.service");
    await store.delete(ref);
    await expect.poll(() => machine.show("back.timer", "ActiveState")).toBe("failed");
    await store.apply("json", unit("Service", "back", sleeps));
    await machine.expectActive("back.timer");
  });

  test("is listed when a delete of that stops it, and starts when that is back", async () => {
    const options = { root: machine.root, directory: makeDirectory() };
    const first = await openStore(options);
    const { ref } = await first.apply("json", daemon("zdb"));
    const needs = { app: "zdb", front: "app", paused: "zdb" };
    for (const [name, needed] of Object.entries(needs)) {
      const Unit = { Requires: `${needed}.service` };
      await first.apply("json", unit("Service", name, { Unit, ...sleeps, ...enabled }));
    }
    await machine.expectActive("app", "front", "paused");
    await machine.systemctl("stop", "paused");
    await first.delete(ref);
    const reason = expect.stringContaining("zdb.service");
    expect(first.diagnostics()["notRun"]).toEqual({
      "app.service": reason,
      "front.service": reason,
    });
    await first.close();

    const second = await openStore(options);
    await second.apply("json", daemon("zdb"));
    await machine.expectActive("app", "front");
    expect(await machine.show("paused", "ActiveState")).toBe("inactive");
    expect(second.diagnostics()["notRun"]).toEqual({});
  });

  test("stays stopped if it was disabled while it waited", async () => {
    const store = await openStore({ root: machine.root });
    await store.apply("json", unit("Timer", "off", { Timer: { OnActiveSec: "1d" }, ...enabled }));
    await machine.systemctl("disable", "off.timer");
    await store.apply("json", unit("Service", "off", sleeps));
    expect(await machine.show("off.timer", "ActiveState")).toBe("inactive");
  });
});

describe.skipIf(problem !== undefined)("applying again", () => {
  test("starts an enabled unit that is not running", async () => {
    const store = await openStore({ root: machine.root });
    await store.apply("json", daemon("stopped"));
    await machine.systemctl("stop", "stopped");
    expect(await store.apply("json", daemon("stopped"))).toMatchObject({ operation: "unchanged" });
    await machine.expectActive("stopped");
  });

  test("does not repeat a one-shot service that has completed", async () => {
    const store = await openStore({ root: machine.root });
    const Service = { Type: "oneshot", ExecStart: "/bin/sh -c 'echo ran >>/run/once'" };
    for (let round = 0; round < 2; round++) {
      const { ref } = await store.apply("json", unit("Service", "once", { Service, ...enabled }));
      await expect.poll(() => store.live?.(ref)).toMatchObject({ reason: "completed" });
    }
    expect(readFileSync(join(machine.root, "run/once"), "utf8")).toBe("ran\n");
  });
});

describe.skipIf(problem !== undefined)("a socket", () => {
  test("listens at its new address although its service is running", async () => {
    const store = await openStore({ root: machine.root });
    await store.apply("json", unit("Service", "moved", sleeps));
    await store.apply("json", listening("moved", 7001));
    await machine.expectActive("moved.socket");
    await connect(7001);
    await machine.expectActive("moved.service");
    const client = { Unit: { Requires: "moved.service" }, ...sleeps, ...enabled };
    await store.apply("json", unit("Service", "client", client));

    await store.apply("json", listening("moved", 7002));
    await machine.expectActive("moved.socket", "moved.service", "client.service");
    expect(await connect(7002)).toMatchObject({ code: 0 });
    expect(await connect(7001)).toMatchObject({ code: 1 });
  });

  test.for([
    ["after", "late", 7003],
    ["before", "early", 7004],
  ] as const)("is passed to an enabled service that it comes %s", async ([order, name, port]) => {
    const store = await openStore({ root: machine.root });
    const ExecStart = `/bin/sh -c 'echo $$LISTEN_FDS >/run/${name}; exec sleep infinity'`;
    const both = [
      unit("Service", name, { Service: { ExecStart }, ...enabled }),
      listening(name, port),
    ];
    for (const body of order === "after" ? both : both.toReversed())
      await store.apply("json", body);
    await machine.expectActive(`${name}.socket`, `${name}.service`);
    await expect.poll(async () => (await machine.run("cat", `/run/${name}`)).output).toBe("1\n");
  });

  test("without Install is restarted too if it is listening", async () => {
    const store = await openStore({ root: machine.root });
    await store.apply("json", listening("pulled", 7005, {}));
    const needs = { Unit: { Requires: "pulled.socket" }, ...sleeps, ...enabled };
    await store.apply("json", unit("Service", "pulled", needs));
    await machine.expectActive("pulled.socket", "pulled.service");
    await store.apply("json", listening("pulled", 7006, {}));
    await machine.expectActive("pulled.socket", "pulled.service");
    expect(await connect(7006)).toMatchObject({ code: 0 });
  });

  test("does not stop a service of another owner to start", async () => {
    const other = await openStore({ root: machine.root });
    await other.apply("json", daemon("theirs"));
    await machine.expectActive("theirs");
    const before = await machine.show("theirs", "InvocationID");
    const store = await openStore({ root: machine.root });
    const { warnings } = await store.apply("json", listening("theirs", 7007));
    expect(warnings).toEqual([expect.stringContaining("theirs.service is running")]);
    expect(await machine.show("theirs", "InvocationID")).toBe(before);
  });

  test("and its service run again after a crash between their stop and start", async () => {
    const options = { root: machine.root, directory: makeDirectory() };
    const first = await openStore(options);
    await first.apply("json", listening("cut", 7008));
    await first.apply("json", daemon("cut"));
    await machine.expectActive("cut.socket", "cut.service");
    onTestFinished(() => void vi.restoreAllMocks());
    vi.spyOn(Manager.prototype, "start").mockRejectedValueOnce(new Error("killed"));
    await expect(first.apply("json", listening("cut", 7009))).rejects.toMatchObject({
      outcome: "unknown",
    });
    await first.close();
    await openStore(options);
    await machine.expectActive("cut.socket", "cut.service");
    expect(await connect(7009)).toMatchObject({ code: 0 });
  });
});
