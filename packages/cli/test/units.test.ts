/**
 * The command on a real systemd. It runs inside the machine, where `systemd:` is that machine's
 * systemd.
 */

import fs from "node:fs";
import { dirname, join } from "node:path";
import {
  binFlags,
  engenhoBin,
  startSystemd,
  type SystemdMachine,
  systemdProblem,
} from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, test } from "vitest";

const problem = await systemdProblem();
if (problem !== undefined && process.env["CI"] === "true") throw new Error(problem);
if (problem !== undefined) console.warn(`testbed: SKIPPED systemd: ${problem}`);

const repository = join(import.meta.dirname, "../../..");
let machine: SystemdMachine;

beforeAll(async () => {
  if (problem === undefined)
    machine = await startSystemd({ shared: [repository, dirname(process.execPath)] });
});
afterAll(() => machine?.close());

function engenho(...words: readonly string[]) {
  const command = [process.execPath, ...binFlags, engenhoBin];
  // Many users hide Node's own warnings, which must not hide the command's.
  const variables = ["ENGENHO_STORE=systemd:", "NODE_NO_WARNINGS=1"];
  return machine.run("env", "--chdir=/tmp", ...variables, ...command, ...words);
}

function writeFiles(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    const path = join(machine.root, "tmp", name);
    fs.mkdirSync(dirname(path), { recursive: true });
    fs.writeFileSync(path, text);
  }
}

const show = async (unit: string, property: string): Promise<string> =>
  (await machine.run("systemctl", "show", "--value", `--property=${property}`, unit)).output.trim();

const install = "[Install]\nWantedBy=multi-user.target\n";
const sleeps = "[Service]\nExecStart=/bin/sleep infinity\n";
/** Its start ends only when the program runs, so that an apply sees a failure on any machine. */
const execs = `${sleeps}Type=exec\n`;

describe.skipIf(problem !== undefined)("units", () => {
  test("in plain files run after one apply, in any order, and doctor accepts the idle ones", async () => {
    writeFiles({
      "app/a.timer": `[Timer]\nOnActiveSec=1d\nUnit=job.service\n${install}`,
      "app/b.service": `[Unit]\nRequires=c.service\n${sleeps}${install}Also=z.socket\n`,
      "app/d.service": `${sleeps}ExecStartPre=/bin/sh -c 'nice >>/run/d.nice'\n${install}`,
      "app/d.service.d/nice.conf": "[Service]\nNice=3\n",
      "app/c.service": sleeps,
      "app/job.service": "[Service]\nType=oneshot\nExecStart=/bin/true\n",
      "app/z.socket": `[Socket]\nListenStream=/run/z.sock\nService=c.service\n${install}`,
    });
    fs.symlinkSync("b.service", join(machine.root, "tmp/app/alias.service"));
    expect(await engenho("apply", "-f", "app")).toMatchObject({ code: 0, complaint: "" });
    for (const unit of ["a.timer", "b.service", "c.service", "z.socket"])
      expect(await show(unit, "ActiveState")).toBe("active");
    // It has never run without its drop-in.
    expect((await machine.run("cat", "/run/d.nice")).output).toBe("3\n");
    expect(await engenho("doctor")).toMatchObject({ code: 0 });
    expect(await engenho("delete", "-f", "app")).toMatchObject({ code: 0 });
    expect(await show("b.service", "LoadState")).toBe("not-found");
  });

  test("of other owners are named if a delete or a restore stops them", async () => {
    const oneshot = "[Service]\nType=oneshot\nExecStart=/bin/true\n";
    const required = "[Install]\nRequiredBy=login.service\n";
    writeFiles({
      "keys.service": `${oneshot}${required}`,
      "vpn.service": `${oneshot}RemainAfterExit=yes\n${required}`,
      "kept.target": "[Unit]\n",
    });
    fs.writeFileSync(join(machine.root, "etc/systemd/system/login.service"), sleeps);
    await engenho("apply", "-f", "kept.target");
    await engenho("snapshot", "systemd:", "before-vpn");
    const removing = async (file: string, ...removal: readonly string[]) => {
      expect(await engenho("apply", "-f", file)).toMatchObject({ code: 0 });
      await machine.run("systemctl", "start", "login");
      const { code, complaint } = await engenho(...removal);
      const warnings = complaint.match(/^warning: .*/gm) ?? [];
      return { code, warnings, login: await show("login", "ActiveState") };
    };

    const spared = { code: 0, warnings: [], login: "active" };
    expect(await removing("keys.service", "delete", "-f", "keys.service")).toEqual(spared);
    const warnings = [expect.stringMatching(/vpn.service: .*: login.service$/)];
    const stopped = {
      code: 0,
      warnings,
      login: expect.stringMatching(/^(inactive|deactivating)$/),
    };
    expect(await removing("vpn.service", "delete", "-f", "vpn.service")).toEqual(stopped);
    const restore = ["restore", "systemd:", "before-vpn", "--replace"];
    expect(await removing("vpn.service", ...restore, "--dry-run")).toEqual({
      code: 0,
      warnings: [expect.stringMatching(/vpn: .*: login.service$/)],
      login: "active",
    });
    expect(await removing("vpn.service", ...restore)).toEqual(stopped);
    await engenho("delete", "-f", "kept.target");
  });

  test("change together with their drop-ins, and are deleted before them", async () => {
    writeFiles({ "j/j.service": `[Service]\nExecStart=/bin/true\n` });
    await engenho("apply", "-f", "j");
    writeFiles({
      "j/j.service": `[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n${install}`,
      "j/j.service.d/more.conf": "[Service]\nExecStart=/bin/true\n",
    });
    expect(await engenho("apply", "-f", "j")).toMatchObject({ code: 0, complaint: "" });
    const { output } = await engenho("delete", "-f", "j/j.service.d/more.conf,j/j.service");
    expect(output).toMatch(/^service.* deleted\ndropin.* deleted\n$/);
  });

  test("that do not run make apply fail, with the reason", async () => {
    writeFiles({
      "bad/after.service": `[Unit]\nRequires=setup.service\nAfter=setup.service\n${sleeps}${install}`,
      "bad/alone.timer": `[Timer]\nOnActiveSec=1d\n${install}`,
      "bad/setup.service": `[Service]\nType=oneshot\nExecStart=/bin/false\nRestart=Always\n${install}`,
    });
    const { code, complaint } = await engenho("apply", "-f", "bad");
    expect(code).toBe(1);
    expect(complaint).toMatch(/^bad\/after.service: .*setup.service, which has failed/m);
    expect(complaint).toMatch(/^bad\/alone.timer: .*alone.service.* does not exist/m);
    expect(complaint).toMatch(/^bad\/setup.service: .*exit-code 1/m);
    expect(complaint).toMatch(/^warning: bad\/setup.service: Restart in line 4/m);
    await engenho("delete", "-f", "bad");
  });

  test("that a drop-in or a template breaks make apply fail, unlike those that it leaves alone", async () => {
    const fails = `[Service]\nType=oneshot\nExecStart=/bin/false\n${install}`;
    const nice = "[Service]\nNice=1\n";
    const instance = (name: string): string =>
      JSON.stringify({
        apiVersion: "systemd.engenho.dev/v1",
        kind: "Service",
        metadata: { name },
        spec: { Install: { WantedBy: "multi-user.target" } },
      });
    writeFiles({
      "old/failing.service": execs + install,
      "old/needy.service": execs + install,
      "old/off.service": fails,
      "old/own@.service": execs,
      "old/own@file.service": fails,
      "old/pool@.service": execs,
      "old/a.json": instance("pool@a"),
      "old/b.json": instance("pool@b"),
    });
    expect((await engenho("apply", "-f", "old")).complaint).toContain("2 units stored, but not");
    await machine.run("systemctl", "disable", "off");

    const changes = {
      "new/failing.service.d/nice.conf": nice,
      "new/failing.service.d/user.conf": "[Service]\nUser=nobody-here\n",
      "new/needy.service.d/needs.conf": "[Unit]\nRequires=absent.service\n",
      "new/off.service.d/nice.conf": nice,
      "new/own@.service": execs + nice,
      "new/pool@.service": `${execs}ExecStartPre=/bin/test %i = a\n`,
    };
    writeFiles(changes);
    const { code, complaint } = await engenho("apply", "-f", "new");
    expect(code).toBe(1);
    expect(complaint).toMatch(/^new\/failing.service.d\/user.conf: failing.service: .*217/m);
    expect(complaint).toMatch(/^new\/needy.service.d\/needs.conf: .*refused.*absent.service/m);
    expect(complaint).toMatch(/^new\/pool@.service: pool@b.service: it is failed/m);
    expect(complaint).not.toMatch(/^new\/(off|own)/m);
    expect(complaint).toContain("3 units stored, but not running");
    const dropIns = Object.keys(changes).filter((file) => file.endsWith(".conf"));
    expect(await engenho("delete", "-f", ["old", ...dropIns].join())).toMatchObject({ code: 0 });
  });

  test("that end well and wait for their next run do not make apply fail", async () => {
    const polls = "[Service]\nExecStart=/bin/true\nRestart=always\nRestartSec=1h\n";
    writeFiles({ "polls/poll.service": polls + install });
    await engenho("apply", "-f", "polls");
    await expect.poll(() => show("poll", "SubState")).toBe("auto-restart");
    // The start then ends only after the program has, on any machine.
    const dropIn = "[Service]\nExecStartPost=/bin/sh -c 'while kill -0 $MAINPID; do :; done; :'\n";
    writeFiles({ "polls/poll.service.d/wait.conf": dropIn });
    expect(await engenho("apply", "-f", "polls")).toMatchObject({
      code: 0,
      complaint: expect.stringMatching(/^warning: .*wait.conf: poll.service: it is activating/m),
    });
    await engenho("delete", "-f", "polls");
  });

  test("that lose their RequiredBy first are deleted without stopping that unit", async () => {
    const step = "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n";
    writeFiles({ "login.service": sleeps + install });
    writeFiles({ "keys.service": `${step}[Install]\nRequiredBy=login.service\n` });
    await engenho("apply", "-f", "login.service,keys.service");
    expect(await show("login", "Requires")).toContain("keys.service");
    const pid = await show("login", "MainPID");
    writeFiles({ "keys.service": step });
    await engenho("apply", "-f", "keys.service");
    expect(await engenho("delete", "-f", "keys.service")).toMatchObject({ code: 0 });
    expect(await show("login", "MainPID")).toBe(pid);
    await engenho("delete", "-f", "login.service");
  });

  test("with RefuseManualStop fail their delete while they run, and hold up no other", async () => {
    const refuses = "[Unit]\nRefuseManualStop=yes\n";
    writeFiles({
      "stubborn/a.service": refuses + execs + install,
      "stubborn/idle.service": refuses + execs,
      "stubborn/z.service": execs + install,
    });
    await engenho("apply", "-f", "stubborn");
    const pid = await show("a", "MainPID");
    const { code, output, complaint } = await engenho("delete", "-f", "stubborn");
    expect(code).toBe(1);
    expect(output).toMatch(/^\S+\/idle deleted\n\S+\/z deleted\n$/);
    expect(complaint).toMatch(/a.service runs with RefuseManualStop: apply it .* without/);
    expect([await show("a", "MainPID"), await show("a", "UnitFileState")]).toEqual([
      pid,
      "enabled",
    ]);

    writeFiles({ "a.service": execs + install });
    expect(await engenho("apply", "-f", "a.service")).toMatchObject({ code: 0 });
    expect(await engenho("delete", "-f", "a.service")).toMatchObject({ code: 0 });
    expect(await show("a", "ActiveState")).toBe("inactive");
  });

  test("that are hooks are named once in their warning", async () => {
    writeFiles({ "hook.service": `${sleeps}[Install]\nWantedBy=sleep.target\n` });
    const { complaint } = await engenho("apply", "-f", "hook.service");
    expect(complaint).toMatch(/^warning: hook.service: it is enabled, but not started/);
    await engenho("delete", "-f", "hook.service");
  });

  test("that are busy mounts fail their apply until they can be mounted again", async () => {
    const mount = (source: string): string =>
      `${install}[Mount]\nWhat=/opt/${source}\nOptions=bind\nWhere=/srv/busy\n`;
    const content = async (): Promise<string> => (await machine.run("cat", "/srv/busy/a")).output;
    writeFiles({ "../opt/first/a": "first", "../opt/second/a": "second" });
    writeFiles({ "busy/srv-busy.mount": mount("first") });
    expect(await engenho("apply", "-f", "busy")).toMatchObject({ code: 0, complaint: "" });
    const holder = ["--unit=holder", "--service-type=notify", "--property=NotifyAccess=all"];
    const script = "exec </srv/busy/a; systemd-notify --ready; exec sleep 1d";
    await machine.run("systemd-run", ...holder, "sh", "-c", script);

    const failed = {
      code: 1,
      complaint: expect.stringMatching(/earlier settings, because it could not be unmounted/),
    };
    writeFiles({ "busy/srv-busy.mount": `# A comment needs no unmount.\n${mount("first")}` });
    expect(await engenho("apply", "-f", "busy")).toMatchObject({ code: 0, complaint: "" });
    writeFiles({ "busy/srv-busy.mount.d/what.conf": "[Mount]\nWhat=/opt/second\n" });
    expect(await engenho("apply", "-f", "busy/srv-busy.mount.d/what.conf")).toMatchObject(failed);
    expect(await engenho("apply", "-f", "busy/srv-busy.mount")).toMatchObject(failed);
    expect(await engenho("doctor")).toMatchObject({ code: 3 });
    expect(await content()).toBe("first");

    await machine.run("systemctl", "stop", "holder");
    expect(await engenho("apply", "-f", "busy")).toMatchObject({ code: 0, complaint: "" });
    expect(await content()).toBe("second");
    expect(await engenho("delete", "-f", "busy")).toMatchObject({ code: 0 });
  });

  test("that were disabled stay so when their drop-in is applied, which succeeds", async () => {
    writeFiles({
      "off.service": execs + install,
      "off.service.d/nice.conf": "[Service]\nNice=3\n",
    });
    await engenho("apply", "-f", "off.service");
    await machine.run("systemctl", "disable", "--now", "off");
    expect(await engenho("apply", "-f", "off.service.d/nice.conf")).toMatchObject({ code: 0 });
    expect(await show("off", "ActiveState")).toBe("inactive");
    await engenho("delete", "-f", "off.service,off.service.d/nice.conf");
  });

  test("that were disabled stay so when they are read, and each command reports it", async () => {
    writeFiles({
      "web.service": sleeps + install,
      "cluster.yaml": `faces:
  - name: host
    protocol: systemd
    store: { routes: [{ kinds: [Service.systemd.engenho.dev], store: "systemd:" }], otherwise: "memory:" }`,
    });
    await engenho("apply", "-f", "web.service");
    await machine.run("systemctl", "disable", "--now", "web");
    const file = join(machine.root, "etc/systemd/system/web.service");
    const commands = [
      ["get", "services"],
      ["get", "services.systemd", "--store", "cluster.yaml"],
      ["doctor"],
      ["doctor", "cluster.yaml"],
      ["snapshot", "systemd:", "saved"],
      ["diff", "saved", "systemd:"],
      ["copy", "systemd:", "memory:"],
      ["restore", "systemd:", "saved", "--dry-run"],
    ];
    const report = async (words: readonly string[]): Promise<string> => {
      const { output, complaint } = await engenho(...words);
      return output + complaint;
    };
    expect(await report(["get", "services"])).toContain("web.service: it was disabled");
    // Unlike a disabled unit, a missing file would be restored by a command that writes.
    fs.rmSync(file);
    for (const words of commands)
      expect(await report(words), words.join(" ")).toContain("web.service: its file is missing");
    expect(fs.existsSync(file)).toBe(false);
    expect(await show("web", "ActiveState")).toBe("inactive");
  });

  test("whose records are lost are taken back as the error says", async () => {
    writeFiles({ "kept.service": sleeps + install });
    await engenho("apply", "-f", "kept.service");
    fs.rmSync(join(machine.root, "var/lib/engenho/systemd"), { recursive: true });
    expect((await engenho("apply", "-f", "kept.service")).complaint).toContain("?adopt=true");
    expect(
      await engenho("apply", "-f", "kept.service", "--store", "systemd:?adopt=true"),
    ).toMatchObject({ code: 0 });
  });
});
