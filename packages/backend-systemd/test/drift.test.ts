/** What happens to the changes that an administrator makes outside the store. */

import fs from "node:fs";
import { join } from "node:path";
import { createInMemoryBackend } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { useMachine } from "./machine.ts";
import {
  daemon,
  enabled,
  makeDirectory,
  openStore,
  problem,
  service,
  sleeps,
  unit,
} from "./support.ts";

const machine = useMachine();

function edit(name: string, from: string | RegExp, to: string): void {
  const path = machine.path(name);
  fs.writeFileSync(path, fs.readFileSync(path, "utf8").replace(from, to));
}

/** Returns the options of a closed store in which each unit has been changed as its name says. */
async function driftedStore(unitPrefix: string) {
  const options = { root: machine.root, directory: makeDirectory(), unitPrefix };
  const file = (name: string): string => `${unitPrefix}${name}.service`;
  const names = ["disabled", "edited", "masked", "missing", "replaced", "stopped"];
  const store = await openStore(options);
  for (const name of names) await store.apply("json", daemon(name));
  // This changes the record's revision, and leaves the file as it is.
  const labelled = Buffer.from(daemon("edited")).toString().replace('"name"', '"labels":{},"name"');
  await store.apply("json", Buffer.from(labelled));
  await store.close();

  await machine.systemctl("disable", "--now", file("disabled"));
  await machine.systemctl("stop", file("stopped"));
  edit(file("edited"), "infinity", "77777");
  edit(file("replaced"), /^#.*/, "");
  for (const name of ["masked", "missing"]) fs.rmSync(machine.path(file(name)));
  await machine.systemctl("mask", file("masked"));
  await machine.systemctl("restart", file("edited"));
  return options;
}

/** Every file with its mtime, and every invocation of a unit. */
async function machineState(directory: string, prefix: string): Promise<unknown> {
  const places = [directory, machine.path(""), join(machine.root, "run/systemd/system")];
  const files = places.flatMap((place) =>
    ["", ...fs.readdirSync(place, { recursive: true, encoding: "utf8" })].map((path) => [
      path,
      fs.lstatSync(join(place, path)).mtimeMs,
    ]),
  );
  return { files, units: await machine.systemctl("show", "-p", "InvocationID", `${prefix}*`) };
}

describe.skipIf(problem !== undefined)("a read-only store", () => {
  test("reports drift, and changes nothing", async () => {
    const options = await driftedStore("r-");
    fs.rmSync(join(options.directory, service("stopped").kind, "stopped"));
    const before = await machineState(options.directory, "r-");
    const store = await openStore({ ...options, readOnly: true });
    expect(store.diagnostics()["drift"]).toEqual({
      "r-disabled.service": expect.stringContaining("disabled"),
      "r-edited.service": expect.stringContaining("edited"),
      "r-masked.service": expect.stringContaining("masked"),
      "r-missing.service": expect.stringContaining("missing"),
      "r-replaced.service": expect.stringContaining("replaced"),
      "r-stopped.service": expect.stringContaining("delete was interrupted"),
    });
    const edited = { ready: false, reason: expect.stringContaining("edited") };
    expect(await store.live?.(service("edited"))).toMatchObject(edited);
    const refused = { code: "unsupported", outcome: "none" };
    for (const name of ["disabled", "new"])
      await expect(store.apply("json", daemon(name))).rejects.toMatchObject(refused);
    await expect(store.delete(service("edited"))).rejects.toMatchObject(refused);
    await store.snapshot();
    await store.close();
    expect(await machineState(options.directory, "r-")).toEqual(before);
  });

  test("is empty if it does not exist, and is not created", async () => {
    const directory = join(makeDirectory(), "none");
    const store = await openStore({ root: machine.root, directory, readOnly: true });
    expect(store.resourceCount()).toBe(0);
    expect(fs.existsSync(directory)).toBe(false);
  });

  test("checks a restore for its dry run, and writes nothing", async () => {
    await using source = await createInMemoryBackend();
    const Service = { ...sleeps.Service, Restart: "Always" };
    await source.apply("json", unit("Service", "previewed", { Service }));
    const snapshot = await source.snapshot();
    const store = await openStore({ root: machine.root, readOnly: true });
    const files = () => machine.run("ls", "-AR", "/etc/systemd/system", "/run/systemd/system");
    const before = await files();
    const warning = expect.stringContaining("spec.Service.Restart");
    expect(await store.validateRestore?.(snapshot)).toEqual([warning]);
    await expect(store.restore(snapshot)).rejects.toMatchObject({ code: "unsupported" });
    expect(await files()).toEqual(before);
  });

  test("is shared with other readers, but not with a writer", async () => {
    const options = { root: machine.root, directory: makeDirectory() };
    const reading = { ...options, readOnly: true };
    const writer = await openStore(options);
    await expect(openStore(reading)).rejects.toMatchObject({ code: "locked" });
    await writer.close();
    await Promise.all([openStore(reading), openStore(reading)]);
    await expect(openStore(options)).rejects.toMatchObject({ code: "locked" });
  });
});

describe.skipIf(problem !== undefined)("a writable store", () => {
  test("undoes a change only when that unit is applied, and says so", async () => {
    const options = await driftedStore("w-");
    const invocations = () =>
      machine.systemctl("show", "-p", "InvocationID", "w-edited", "w-missing");
    const before = await invocations();
    const store = await openStore({ ...options, adopt: true });
    await store.apply("json", daemon("unrelated"));
    expect(Object.keys(store.diagnostics()["drift"] as object).toSorted()).toEqual(
      ["disabled", "edited", "masked", "replaced"].map((name) => `w-${name}.service`),
    );
    expect(await invocations()).toBe(before);
    expect(await machine.show("w-edited", "ExecStart")).toContain("77777");
    for (const name of ["w-disabled", "w-stopped"])
      expect(await machine.show(name, "ActiveState")).toBe("inactive");

    for (const name of ["disabled", "edited", "masked", "replaced"]) {
      const { warnings } = await store.apply("json", daemon(name));
      expect(warnings).toEqual([expect.stringContaining(`been ${name}`)]);
      await machine.expectActive(`w-${name}`);
    }
    expect(store.diagnostics()["drift"]).toEqual({});
    await expect.poll(invocations).not.toBe(before);
    expect(await machine.show("w-edited", "ExecStart")).toContain("infinity");
  });

  test("keeps an edit of a file from the first release, which has no checksum", async () => {
    const options = { root: machine.root, directory: makeDirectory() };
    const first = await openStore(options);
    for (const name of ["old", "old-edited"]) await first.apply("json", daemon(name));
    await first.close();
    for (const name of ["old", "old-edited"])
      edit(`${name}.service`, / \w+ \(changes/, " (changes");
    edit("old-edited.service", "infinity", "77777");
    const second = await openStore(options);
    expect(second.diagnostics()["drift"]).toEqual({
      "old-edited.service": expect.stringContaining("edited"),
    });
    expect(fs.readFileSync(machine.path("old-edited.service"), "utf8")).toContain("77777");
  });

  test("whose records are lost takes its units back with adopt, without a restart", async () => {
    const lost = await openStore({ root: machine.root });
    await lost.apply("json", daemon("found"));
    await machine.expectActive("found");
    const before = await machine.show("found", "InvocationID");
    const store = await openStore({ root: machine.root, adopt: true });
    await store.apply("json", daemon("found"));
    expect(await machine.show("found", "InvocationID")).toBe(before);
    await store.delete(service("found"));
    expect(await machine.show("found", "LoadState")).toBe("not-found");
  });
});

describe.skipIf(problem !== undefined)("a unit that is not active", () => {
  const job = (ExecStart: string) => ({ Service: { Type: "oneshot", ExecStart } });

  test.for([
    ["idle", job("/bin/true"), null, "idle"],
    ["done", { ...job("/bin/true"), ...enabled }, null, "completed"],
    ["busy", { ...job("/bin/sleep 1d"), ...enabled }, null, "running"],
    [
      "skipped",
      { Unit: { ConditionPathExists: "/none" }, ...sleeps, ...enabled },
      null,
      "inactive, and has conditions",
    ],
    ["each@", sleeps, null, "template"],
    ["broken", { ...job("/bin/false"), ...enabled }, false, "it is failed: exit-code 1"],
    ["quits", { Service: { ExecStart: "/bin/true" }, ...enabled }, false, "it is inactive"],
  ] as const)("is a problem only if it should be: %s", async ([name, spec, ready, reason]) => {
    const store = await openStore({ root: machine.root });
    const { ref } = await store.apply("json", unit("Service", name, spec));
    await expect.poll(() => store.live?.(ref)).toMatchObject({ ready, reason });
  });

  test("is a problem if its timer's last run of it failed", async () => {
    const store = await openStore({ root: machine.root });
    const { ref } = await store.apply("json", unit("Service", "nightly", job("/bin/false")));
    const Timer = { OnActiveSec: 0, AccuracySec: "1ms" };
    await store.apply("json", unit("Timer", "nightly", { Timer, ...enabled }));
    await expect.poll(() => store.live?.(ref)).toMatchObject({ ready: false });
  });
});
