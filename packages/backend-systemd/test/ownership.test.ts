/** A store leaves alone what is not its own, including units that have no file. */

import fs from "node:fs";
import { dirname, join } from "node:path";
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
const conflict = { code: "conflict", outcome: "none" };
const sleeper = "[Service]\nExecStart=/bin/sleep infinity\n";

function write(path: string, text: string): void {
  fs.mkdirSync(dirname(join(machine.root, path)), { recursive: true });
  fs.writeFileSync(join(machine.root, path), text);
}

async function installTemplate(name: string): Promise<void> {
  write(`lib/systemd/system/${name}@.service`, `${sleeper}[Install]\nWantedBy=basic.target\n`);
  await machine.systemctl("daemon-reload");
}

describe.skipIf(problem !== undefined)("a unit without a file is a conflict", () => {
  test("if it was mounted by hand, unless it is adopted", async () => {
    await machine.run("sh", "-c", "mkdir -p /srv/hand; mount -t tmpfs x /srv/hand; : >/srv/hand/a");
    await machine.expectActive("srv-hand.mount");
    const Mount = { What: "tmpfs", Type: "tmpfs", Where: "/srv/hand" };
    const body = unit("Mount", "srv-hand", { Mount, ...enabled });
    const store = await openStore({ root: machine.root });
    await expect(store.apply("json", body)).rejects.toMatchObject(conflict);
    const untyped = await openStore({ root: machine.root, adopt: "false" as never });
    await expect(untyped.apply("json", body)).rejects.toMatchObject(conflict);
    const adopting = await openStore({ root: machine.root, adopt: true });
    await adopting.apply("json", body);
    expect((await machine.run("ls", "/srv/hand")).output).toBe("a\n");
  });

  test("if it is an instance that runs, is enabled or has a drop-in", async () => {
    await installTemplate("pkg");
    await machine.systemctl("start", "pkg@running");
    await machine.systemctl("enable", "pkg@enabled");
    await machine.systemctl("enable", "--runtime", "pkg@runtime");
    write("etc/systemd/system/pkg@edited.service.d/override.conf", "[Service]\nNice=1\n");
    const store = await openStore({ root: machine.root });
    for (const name of ["pkg@running", "pkg@enabled", "pkg@runtime", "pkg@edited"])
      for (const body of [unit("Service", name, enabled), daemon(name)])
        await expect(store.apply("json", body), name).rejects.toMatchObject(conflict);

    await store.apply("json", unit("DropIn", "pkg@new.service.nice", { Service: { Nice: 1 } }));
    await store.apply("json", unit("Service", "pkg@new", enabled));
    await machine.expectActive("pkg@new");
  });

  test("if it is a slice with units of another owner, at any depth", async () => {
    const inSlice = (name: string, Slice: string): Uint8Array =>
      unit("Service", name, { Service: { ...sleeps.Service, Slice }, ...enabled });
    const other = await openStore({ root: machine.root });
    await other.apply("json", inSlice("tenant", "theirs-inner.slice"));
    const store = await openStore({ root: machine.root });
    await store.apply("json", inSlice("member", "ours-inner.slice"));
    await machine.expectActive("tenant", "member");
    for (const name of ["theirs", "theirs-inner", "system"])
      await expect(store.apply("json", unit("Slice", name, {}))).rejects.toMatchObject(conflict);
    await store.apply("json", unit("Slice", "ours", {}));
  });

  test("if it has kept running after its file was removed", async () => {
    write("etc/systemd/system/left.service", sleeper);
    await machine.systemctl("daemon-reload");
    await machine.systemctl("start", "left");
    fs.rmSync(machine.path("left.service"));
    const store = await openStore({ root: machine.root });
    await expect(store.apply("json", daemon("left"))).rejects.toMatchObject(conflict);
  });
});

describe.skipIf(problem !== undefined)("a delete", () => {
  test("of a masked unit removes the store's files, and leaves the mask", async () => {
    await installTemplate("hidden");
    const options = { root: machine.root, directory: makeDirectory() };
    const store = await openStore(options);
    await store.apply("json", unit("Service", "hidden@a", enabled));
    await store.apply("json", daemon("hidden"));
    fs.rmSync(machine.path("hidden.service"));
    await machine.systemctl("mask", "hidden@a", "hidden");
    for (const name of ["hidden@a", "hidden"]) await store.delete(service(name));
    await store.close();
    const paths = fs.readdirSync(machine.path(""), { recursive: true, encoding: "utf8" });
    const left = paths.filter((path) => path.includes("hidden"));
    expect(left.toSorted()).toEqual(["hidden.service", "hidden@a.service"]);
    expect((await openStore({ ...options, readOnly: true })).diagnostics()["drift"]).toEqual({});
  });

  test("keeps the drop-ins of other stores", async () => {
    const store = await openStore({ root: machine.root });
    await store.apply("json", daemon("shared"));
    const other = await openStore({ root: machine.root });
    await other.apply("json", unit("DropIn", "shared.service.nice", { Service: { Nice: 1 } }));
    write("etc/systemd/system/shared.service.d/override.conf", "[Service]\nNice=2\n");
    await machine.systemctl("set-property", "--runtime", "shared", "TasksMax=50");
    await store.delete(service("shared"));
    await store.apply("json", daemon("shared"));
    expect(await machine.show("shared", "DropInPaths")).toBe(
      "/etc/systemd/system/shared.service.d/nice.conf",
    );
  });
});

describe.skipIf(problem !== undefined)("a restart of another owner's units", () => {
  const requiring = (name: string, Requires: string): Uint8Array =>
    unit("Service", name, { Unit: { Requires }, ...sleeps, ...enabled });

  test("for a changed socket is a warning, and a comment causes none", async () => {
    const socket = (line: string): Uint8Array =>
      plainUnit(
        "Socket",
        "api",
        `[Socket]\nListenStream=/run/api.sock\n${line}\n[Install]\nWantedBy=testbed.target\n`,
      );
    const other = await openStore({ root: machine.root });
    await other.apply("json", unit("Service", "api", sleeps));
    const store = await openStore({ root: machine.root });
    await store.apply("json", socket(""));
    await other.apply("json", requiring("caller", "api.service"));
    await machine.expectActive("api.socket", "api.service", "caller");

    const before = await machine.show("api", "InvocationID");
    expect((await store.apply("json", socket("# note"))).warnings).toBeUndefined();
    expect(await machine.show("api", "InvocationID")).toBe(before);
    const named = [expect.stringMatching(/api.service, caller.service$/)];
    expect((await store.apply("json", socket("Backlog=5"))).warnings).toEqual(named);
    await machine.expectActive("api.socket", "api.service", "caller");
    const dropIn = unit("DropIn", "api.socket.more", { Socket: { Backlog: 6 } });
    expect((await store.apply("json", dropIn)).warnings).toEqual(named);
  });

  test("for a changed service that they require is a warning", async () => {
    const store = await openStore({ root: machine.root });
    await store.apply("json", daemon("db"));
    await store.apply("json", requiring("own", "db.service"));
    const other = await openStore({ root: machine.root });
    await other.apply("json", requiring("guest", "db.service"));
    await machine.expectActive("db", "own", "guest");
    const { warnings } = await store.apply("json", daemon("db", "1d"));
    expect(warnings).toEqual([expect.stringMatching(/: guest.service$/)]);
  });
});
