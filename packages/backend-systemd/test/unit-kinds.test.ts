/** Plain unit files, templates, mounts, slices and drop-ins. */

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { useMachine } from "./machine.ts";
import {
  daemon,
  enabled,
  makeDirectory,
  openStore,
  plainUnit,
  problem,
  service,
  sleeps,
  unit,
} from "./support.ts";

const machine = useMachine();

const filesOf = (stem: string): readonly string[] =>
  readdirSync(machine.path(""), { recursive: true, encoding: "utf8" }).filter((path) =>
    path.includes(stem),
  );

/** The environment that the unit's process really has. */
async function environmentOf(name: string): Promise<readonly string[]> {
  const pid = await machine.show(name, "MainPID");
  return (await machine.run("cat", `/proc/${pid}/environ`)).output.split("\0");
}

describe.skipIf(problem !== undefined)("a service", () => {
  test("from a plain file is installed as it is", async () => {
    const store = await openStore({ root: machine.root });
    const text =
      "; note\r\n[Service]\r\nExecStart = /bin/sleep \\\r\n  infinity\r\n[X-Tool]\r\nA=b\r\n" +
      "[Install]\r\nWantedBy=gone.target\r\nWantedBy=\r\nWantedBy=basic.target \\\r\n testbed.target\r\n";
    const { warnings } = await store.apply("json", plainUnit("Service", "plain", text));
    expect(warnings).toBeUndefined();
    await machine.expectActive("plain");
    const written = readFileSync(machine.path("plain.service"), "utf8");
    expect(written.slice(written.indexOf("\n") + 1)).toBe(text);
    const links = ["basic", "testbed"].map((target) => `${target}.target.wants/plain.service`);
    expect(filesOf("plain").toSorted()).toEqual([...links, "plain.service"].toSorted());

    const before = await machine.show("plain", "InvocationID");
    await store.apply("json", plainUnit("Service", "plain", written));
    expect(readFileSync(machine.path("plain.service"), "utf8")).toBe(written);
    expect(await machine.show("plain", "InvocationID")).toBe(before);
  });

  test("with a bus name can be changed", async () => {
    const store = await openStore({ root: machine.root });
    for (const argument of ["1d", "2d"]) {
      const Service = {
        Type: "exec",
        BusName: "org.example.A",
        ExecStart: `/bin/sleep ${argument}`,
      };
      await store.apply("json", unit("Service", "named", { Service, ...enabled }));
      await machine.expectActive("named");
    }
    expect(await machine.show("named", "ExecStart")).toContain("2d");
  });

  test("with Also leaves the other unit as it is, and says so", async () => {
    const other = await openStore({ root: machine.root });
    await other.apply("json", daemon("companion"));
    const store = await openStore({ root: machine.root });
    const Install = { ...enabled.Install, Also: "companion.service" };
    const { ref, warnings } = await store.apply(
      "json",
      unit("Service", "main", { ...sleeps, Install }),
    );
    expect(warnings).toEqual([expect.stringContaining("companion.service")]);
    await store.delete(ref);
    expect(await machine.systemctl("is-enabled", "companion")).toBe("enabled");
  });
});

describe.skipIf(problem !== undefined)("a template", () => {
  const template = (name: string, version: string, Install: object = enabled.Install): Uint8Array =>
    unit("Service", name, {
      Service: { ...sleeps.Service, Environment: `V=%i-${version}` },
      Install: { ...Install },
    });

  test("runs as its instances, which follow its changes and stop when it is deleted", async () => {
    const store = await openStore({ root: machine.root });
    await store.apply("json", template("worker@", "1"));
    await store.apply("json", unit("Service", "worker@a", enabled));
    await store.apply(
      "json",
      unit("Service", "worker@b", { Service: { Environment: "B=own" }, ...enabled }),
    );
    await machine.expectActive("worker@a", "worker@b");
    expect(await environmentOf("worker@b")).toEqual(expect.arrayContaining(["V=b-1", "B=own"]));
    expect(await machine.systemctl("is-enabled", "worker@a")).toBe("enabled");

    await machine.systemctl("start", "worker@manual");
    const { warnings } = await store.apply("json", template("worker@", "2"));
    expect(warnings).toEqual([expect.stringMatching(/restart worker@manual.service$/)]);
    await expect.poll(() => environmentOf("worker@a")).toContain("V=a-2");

    await store.delete(service("worker@a"));
    expect(await machine.show("worker@a", "ActiveState")).toBe("inactive");
    expect(await machine.show("worker@b", "ActiveState")).toBe("active");
    await store.delete(service("worker@"));
    expect(await machine.show("worker@manual", "ActiveState")).toBe("inactive");
    await store.delete(service("worker@b"));
    expect(filesOf("worker")).toEqual([]);
  });

  test("has instances that warn if they lack Install", async () => {
    const store = await openStore({ root: machine.root });
    await store.apply("json", template("lazy@", "1"));
    const { warnings } = await store.apply("json", unit("Service", "lazy@a", {}));
    expect(warnings).toEqual([expect.stringContaining("spec.Install")]);
  });

  test("has instances that are not taken from an administrator", async () => {
    const store = await openStore({ root: machine.root });
    await store.apply("json", template("shared@", "1"));
    await machine.systemctl("enable", "shared@theirs");
    const taken = store.apply("json", unit("Service", "shared@theirs", enabled));
    await expect(taken).rejects.toMatchObject({ code: "conflict" });
    const { ref } = await store.apply("json", unit("Service", "shared@ours", enabled));
    writeFileSync(machine.path("shared@ours.service"), "[Service]\nExecStart=/bin/true\n");
    expect(await store.live?.(ref)).toMatchObject({ reason: expect.stringContaining("replaced") });
  });

  test("starts its default instance", async () => {
    const store = await openStore({ root: machine.root });
    const Install = { ...enabled.Install, DefaultInstance: "first" };
    await store.apply("json", template("default@", "1", Install));
    await machine.expectActive("default@first");
    await store.apply("json", template("default@", "2", Install));
    await expect.poll(() => environmentOf("default@first")).toContain("V=first-2");
    await store.delete(service("default@"));
    expect(filesOf("default@")).toEqual([]);
  });

  test("serves the connections of a socket with Accept", async () => {
    const store = await openStore({ root: machine.root });
    const Socket = { ListenStream: "127.0.0.1:7010", Accept: true };
    await store.apply("json", unit("Socket", "greet", { Socket, ...enabled }));
    const Service = { ExecStart: "/bin/echo hello", StandardOutput: "socket" };
    await store.apply("json", unit("Service", "greet@", { Service }));
    await machine.expectActive("greet.socket");
    expect((await machine.run("bash", "-c", "cat </dev/tcp/127.0.0.1/7010")).output).toBe(
      "hello\n",
    );
  });

  test("may use its instance as a path, but must be loadable", async () => {
    const store = await openStore({ root: machine.root });
    await store.apply(
      "json",
      unit("Service", "in@", { Service: { ...sleeps.Service, WorkingDirectory: "%I" } }),
    );
    const refused = { code: "invalid_manifest", field: "spec" };
    await expect(
      store.apply("json", unit("Service", "empty@", { Service: {} })),
    ).rejects.toMatchObject(refused);
  });

  test("of a package can have instances, and is left in place", async () => {
    const packaged = join(machine.root, "lib/systemd/system/packaged@.service");
    writeFileSync(packaged, "[Service]\nExecStart=/bin/sleep infinity\n");
    const options = { root: machine.root, directory: makeDirectory() };
    const store = await openStore(options);
    await store.apply("json", unit("Service", "packaged@a", enabled));
    await machine.expectActive("packaged@a");
    await store.close();
    // A crash has left the instance of a deleted resource.
    rmSync(join(options.directory, service("").kind, "packaged@a"));
    await openStore(options);
    expect(await machine.show("packaged@a", "ActiveState")).toBe("inactive");
    expect(await machine.show("packaged@a", "LoadState")).toBe("loaded");
    expect(filesOf("packaged")).toEqual([]);
  });
});

describe.skipIf(problem !== undefined)("a mount", () => {
  const tmpfs = (Where: string, size: string) => ({
    Mount: { What: "tmpfs", Type: "tmpfs", Where, Options: `size=${size}` },
  });
  const sizeOf = async (path: string): Promise<string> =>
    (await machine.run("findmnt", "--noheadings", "--output=SIZE", path)).output.trim();

  test("is mounted, changed and unmounted, under the name of its path", async () => {
    const store = await openStore({ root: machine.root, unitPrefix: "lab-" });
    const mount = (name: string, size: string) =>
      store.apply("json", unit("Mount", name, { ...tmpfs("/srv/my-data", size), ...enabled }));
    const name = "srv-my\\x2ddata";
    await expect(mount("data", "1M")).rejects.toMatchObject({
      field: "spec.Mount.Where",
      message: expect.stringContaining(name),
    });
    const { ref } = await mount(name, "1M");
    await expect.poll(() => sizeOf("/srv/my-data")).toBe("1M");
    await mount(name, "2M");
    await expect.poll(() => sizeOf("/srv/my-data")).toBe("2M");
    await store.delete(ref);
    expect(await sizeOf("/srv/my-data")).toBe("");
  });

  test("can have an automount", async () => {
    const store = await openStore({ root: machine.root });
    await store.apply("json", unit("Automount", "srv-auto", { Automount: { Where: "/srv/auto" } }));
    await store.apply("json", unit("Mount", "srv-auto", tmpfs("/srv/auto", "1M")));
    expect(await machine.show("srv-auto.automount", "LoadState")).toBe("loaded");
    expect(await machine.show("srv-auto.automount", "Triggers")).toBe("srv-auto.mount");
  });
});

describe.skipIf(problem !== undefined)("a slice", () => {
  test("gets new limits without a restart of its units", async () => {
    const store = await openStore({ root: machine.root });
    const slice = (TasksMax: number) => unit("Slice", "batch", { Slice: { TasksMax }, ...enabled });
    await store.apply("json", slice(50));
    const Service = { ...sleeps.Service, Slice: "batch.slice" };
    await store.apply("json", unit("Service", "sliced", { Service, ...enabled }));
    await machine.expectActive("sliced");
    const before = await machine.show("sliced", "InvocationID");
    await store.apply("json", slice(60));
    expect(await machine.show("batch.slice", "TasksMax")).toBe("60");
    expect(await machine.show("sliced", "InvocationID")).toBe(before);
  });
});

describe.skipIf(problem !== undefined)("a drop-in", () => {
  const dropIn = (name: string, Service: Record<string, unknown>) =>
    unit("DropIn", name, { Service });

  test("restarts the store's unit when it is applied and deleted, and outlives that unit", async () => {
    const store = await openStore({ root: machine.root });
    await store.apply("json", daemon("tuned"));
    const { ref } = await store.apply("json", dropIn("tuned.service.env", { Environment: "A=1" }));
    await expect.poll(() => environmentOf("tuned")).toContain("A=1");
    await store.delete(service("tuned"));
    await store.apply("json", daemon("tuned"));
    await expect.poll(() => environmentOf("tuned")).toContain("A=1");
    await store.delete(ref);
    await expect.poll(() => environmentOf("tuned")).not.toContain("A=1");
    expect(filesOf("tuned.service.d")).toEqual([]);
  });

  test("does not restart another owner's unit, or replace another owner's drop-in", async () => {
    const other = await openStore({ root: machine.root });
    await other.apply("json", daemon("vendor"));
    await machine.expectActive("vendor");
    mkdirSync(machine.path("vendor.service.d"));
    writeFileSync(machine.path("vendor.service.d/override.conf"), "[Service]\nNice=1\n");
    const store = await openStore({ root: machine.root });
    const { warnings } = await store.apply(
      "json",
      dropIn("vendor.service.env", { Environment: "A=1" }),
    );
    expect(warnings).toEqual([expect.stringContaining("systemctl restart vendor.service")]);
    expect(await machine.show("vendor", "Environment")).toBe("A=1");
    expect(await environmentOf("vendor")).not.toContain("A=1");
    await expect(store.apply("json", dropIn("vendor.service.override", {}))).rejects.toMatchObject({
      code: "conflict",
    });
  });

  test("quotes a unit's name in the command that it suggests", async () => {
    const name = String.raw`my\x2dapp`;
    await (await openStore({ root: machine.root })).apply("json", daemon(name));
    await machine.expectActive(name);
    const store = await openStore({ root: machine.root });
    const body = dropIn(`${name}.service.env`, { Environment: "A=1" });
    const { warnings } = await store.apply("json", body);
    expect(warnings).toEqual([expect.stringContaining(`systemctl restart '${name}.service'`)]);
  });

  test("can complete a unit that cannot be loaded alone, also in a restore", async () => {
    const store = await openStore({ root: machine.root });
    await store.apply("json", dropIn("partial.service.run", sleeps.Service));
    await store.apply(
      "json",
      unit("Service", "partial", { Service: { User: "root" }, ...enabled }),
    );
    await machine.expectActive("partial");
    const snapshot = await store.snapshot();
    await store.delete(service("partial"));
    await store.delete({ kind: "DropIn.systemd.engenho.dev", name: "partial.service.run" });
    await store.restore(snapshot);
    await machine.expectActive("partial");
    expect(await machine.show("partial", "User")).toBe("root");
  });

  test("can rely on another drop-in", async () => {
    const store = await openStore({ root: machine.root });
    await store.apply("json", unit("Service", "steps", { Service: { ExecStart: "/bin/true" } }));
    await store.apply("json", dropIn("steps.service.a", { Type: "oneshot" }));
    await store.apply("json", dropIn("steps.service.b", { ExecStart: "/bin/true" }));
    expect(await machine.show("steps", "LoadState")).toBe("loaded");
  });

  test("is refused if its name fits two units, unless the longer one exists", async () => {
    const store = await openStore({ root: machine.root });
    await expect(
      store.apply("json", unit("DropIn", "web.service.wait.socket.first", { Unit: {} })),
    ).rejects.toMatchObject({ field: "metadata.name" });
    await store.apply("json", daemon("org.path"));
    await store.apply("json", dropIn("org.path.service.nice", { Nice: 1 }));
    expect(await machine.show("org.path.service", "Nice")).toBe("1");
  });

  test("is refused if its unit could no longer be loaded", async () => {
    const store = await openStore({ root: machine.root });
    await store.apply("json", daemon("intact"));
    const second = store.apply("json", dropIn("intact.service.run", { ExecStart: "/bin/true" }));
    await expect(second).rejects.toMatchObject({ code: "invalid_manifest" });
    await store.apply("json", dropIn("intact.service.run", { ExecStart: ["", "/bin/sleep 1d"] }));
  });
});
