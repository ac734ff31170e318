/** Pods that systemd runs through podman, without an orchestrator. */

import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ResourceRef, StoreBackend } from "@engenho/sdk";
import { startSystemd, type SystemdMachine } from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { createSupervisedBackend } from "../src/index.ts";
import { lookForSystemd, makeDirectory } from "./support.ts";
import { login, pages, web } from "./web-pod.ts";

const problem = await lookForSystemd(true);
let machine: SystemdMachine;

beforeAll(async () => {
  if (problem === undefined) machine = await startSystemd({ podman: true });
});
afterAll(() => machine?.close());

async function openStore(directory = makeDirectory()): Promise<StoreBackend> {
  const options = { root: machine.root, directory, stopTimeoutMs: 60_000 };
  const store = await createSupervisedBackend(options);
  onTestFinished(() => store.close());
  return store;
}

const encode = (text: string): Uint8Array => new TextEncoder().encode(text);
const pod = (name: string): ResourceRef => ({ kind: "Pod", namespace: "shop", name });
const inside = async (command: string): Promise<string> =>
  (await machine.run("sh", "-c", command)).output;

describe.skipIf(problem !== undefined)("a pod", () => {
  test("waits for its ConfigMap and Secret, responds, restarts after kills, and leaves nothing after a delete", async () => {
    const store = await openStore();
    await store.apply("yaml", encode(web));
    expect(store.diagnostics()["notRun"]).toEqual({
      "shop_web.service": "it waits for ConfigMap pages",
    });
    expect(await store.live?.(pod("web"))).toMatchObject({
      reason: "it waits for ConfigMap pages",
    });
    await store.apply("json", encode(pages));
    await store.apply("json", encode(login));
    await expect.poll(() => store.live?.(pod("web"))).toMatchObject({ ready: true, reason: null });
    await expect
      .poll(() => inside("timeout 10 busybox wget -qO- http://127.0.0.1:8080/"))
      .toBe('welcome\n100% "sure" $HOME\n');
    await expect
      .poll(async () => (await store.live?.(pod("web")))?.object["shop_web_worker"])
      .toMatchObject({ log: expect.arrayContaining(["the password has 14 letters"]) });
    // Kill the container's first process, and then the monitor process that supervises it.
    const victims = {
      shop_web_server: "podman inspect -f '{{.State.Pid}}' shop_web_server",
      shop_web_worker: "cat $(podman inspect -f '{{.ConmonPidFile}}' shop_web_worker)",
    };
    for (const [name, pid] of Object.entries(victims)) {
      const id = (): Promise<string> => inside(`podman inspect -f '{{.Id}}' ${name} 2>/dev/null`);
      await expect.poll(id).toMatch(/^[0-9a-f]{64}\n$/);
      const before = await id();
      await inside(`kill -9 $(${pid})`);
      await expect.poll(id).not.toBe(before);
      await expect.poll(id).toMatch(/^[0-9a-f]{64}\n$/);
    }
    await expect.poll(() => store.live?.(pod("web"))).toMatchObject({ ready: true });
    // Only root can read the secret: it appears in no unit file and in no argument.
    expect(await inside("systemctl show 'shop_web*'; cat /proc/[0-9]*/cmdline")).not.toContain(
      "hunter2",
    );

    await store.delete(pod("web"));
    expect(await inside("podman ps -aq; podman pod ps -q; podman volume ls -q")).toBe("");
    expect(
      await inside("systemctl list-units --all 'shop_web*' -q; ls /var/lib/engenho/pods"),
    ).toBe("");
  });

  test("can be changed, restarts when its sandbox is killed, and reads a new ConfigMap at its next start", async () => {
    const store = await openStore();
    const show = async (name: string): Promise<string> =>
      await inside(`podman logs ${name} 2>&1; journalctl -u ${name}.service -o cat -n 20`);
    const words = (text: string): Uint8Array =>
      encode(`{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"words","namespace":"shop"},
        "data":{"word":"${text}"}}`);
    const speaker = (command: string): Uint8Array =>
      encode(`
apiVersion: v1
kind: Pod
metadata: { name: speaker, namespace: shop }
spec:
  terminationGracePeriodSeconds: 0
  containers:
    - name: one
      image: localhost/busybox:1
      command: [sh, -c, "${command}; exec sleep 1000"]
      env: [{ name: WORD, valueFrom: { configMapKeyRef: { name: words, key: word } } }]
`);
    await store.apply("json", words("first"));
    await store.apply("yaml", speaker("echo said $WORD"));
    await expect.poll(() => show("shop_speaker_one")).toContain("said first");
    await store.apply("json", words("second"));
    expect(await show("shop_speaker_one")).not.toContain("said second");
    await inside("kill -9 $(cat /run/shop_speaker.pid)");
    await expect.poll(() => show("shop_speaker_one")).toContain("said second");
    await store.apply("yaml", speaker("echo cried $WORD"));
    await expect.poll(() => show("shop_speaker_one")).toContain("cried second");
    await store.delete(pod("speaker"));
    expect(await inside("podman ps -aq")).toBe("");
  });

  test("runs after a reboot that keeps only records and unit files", async () => {
    const directory = makeDirectory();
    const first = await openStore(directory);
    for (const manifest of [pages, login]) await first.apply("json", encode(manifest));
    await first.apply("yaml", encode(web));
    await first.close();
    // A power loss can remove a unit file that was just written.
    rmSync(join(machine.root, "etc/systemd/system/shop_web_worker.service"));
    await machine.reboot();
    // Before the reboot, the Pod's units would still be writing to this directory.
    rmSync(join(machine.root, "var/lib/engenho/pods"), { recursive: true });
    // The boot's start fails without the script. The drop-in holds it until the store is open.
    const dropIns = join(machine.root, "run/systemd/system/shop_web.service.d");
    mkdirSync(dropIns, { recursive: true });
    writeFileSync(
      join(dropIns, "hold.conf"),
      "[Service]\nTimeoutStopSec=120\nExecStopPost=\n" +
        "ExecStopPost=sh -c 'until test -e /run/opened; do sleep 0.1; done'\n",
    );
    // The test machine does not boot into multi-user.target by itself.
    await inside("systemctl daemon-reload; systemctl start --no-block multi-user.target");
    await expect.poll(() => inside("systemctl show -P SubState shop_web")).toBe("stop-post\n");
    const second = await openStore(directory);
    await inside("touch /run/opened");
    await expect.poll(() => second.live?.(pod("web"))).toMatchObject({ ready: true });
    // Without a readiness probe, the server may not listen yet.
    await expect
      .poll(() => inside("timeout 10 busybox wget -qO- http://127.0.0.1:8080/"))
      .toContain("welcome");
    await second.delete(pod("web"));
  });
});
