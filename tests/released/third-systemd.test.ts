/** The units and Pods that the third release stored open whole, and keep running. */

import * as fs from "node:fs";
import { join } from "node:path";
import { createSupervisedBackend, createSystemdBackend } from "@engenho/backend-systemd";
import { decodeSnapshot, type StoreBackend } from "@engenho/sdk";
import { startSystemd, systemdProblem } from "@engenho/testbed";
import { expect, test } from "vitest";
import { expectSnapshot, writeFiles } from "./recorded-data.ts";

const problem = await systemdProblem({ podman: true });
if (problem !== undefined && process.env["CI"] === "true") throw new Error(problem);
if (problem !== undefined) console.warn(`testbed: SKIPPED systemd: ${problem}`);

const { files, units, pods } = JSON.parse(
  fs.readFileSync(join(import.meta.dirname, "003-1e87bca0/systemd/data.json"), "utf8"),
);

const enabled = ["limited", "plain", "worker@mail", "report.timer", "default_web"];
const running = [...enabled, "default_web_main", "default_web_main_probes"];
const podOf = (name: string) => ({ kind: "Pod", namespace: "default", name });
const patiently = { timeout: 120_000, interval: 250 };

async function applyAllAgain(store: StoreBackend): Promise<void> {
  for (const { ref } of decodeSnapshot(await store.snapshot())) {
    const { body } = await store.get(ref, "json");
    expect(await store.apply("json", body)).toMatchObject({ operation: "unchanged" });
  }
}

test.skipIf(problem !== undefined)(
  "units and Pods on systemd open, and are applied again, without a restart",
  { timeout: 400_000 },
  async () => {
    await using machine = await startSystemd({ podman: true });
    const { root } = machine;
    const sh = async (script: string) => (await machine.run("sh", "-c", script)).output;
    writeFiles(files, root);
    // The release's own units and script start everything, as after a reboot.
    await sh(`systemctl daemon-reload; systemctl start default_job ${enabled.join(" ")}`);
    await expect
      .poll(() => sh(`systemctl is-active ${running.join(" ")}`), patiently)
      .toBe("active\n".repeat(running.length));
    const runs = () =>
      sh(`systemctl show -p Id,InvocationID ${running.join(" ")}; podman ps --quiet --no-trunc`);
    const unitFiles = () => sh("cd /etc/systemd/system; cksum *.service *.timer */*.conf");
    const [runsBefore, filesBefore] = [await runs(), await unitFiles()];

    await using unitStore = await createSystemdBackend({ root });
    await using podStore = await createSupervisedBackend({ root });
    await expectSnapshot(unitStore, Buffer.from(units, "base64"));
    await expectSnapshot(podStore, Buffer.from(pods, "base64"));
    await expect
      .poll(() => podStore.live?.(podOf("web")), patiently)
      .toMatchObject({ ready: true });
    const succeeded = { object: { status: { phase: "Succeeded" } } };
    expect(await podStore.live?.(podOf("job"))).toMatchObject(succeeded);
    for (const store of [unitStore, podStore]) expect(store.diagnostics()["drift"]).toEqual({});
    expect([await runs(), await unitFiles()]).toEqual([runsBefore, filesBefore]);

    // The release's mark still says that this unit waits for another.
    const waiting = { "waiting.service": expect.stringContaining("later.service") };
    expect(unitStore.diagnostics()["notRun"]).toEqual(waiting);
    const later = {
      apiVersion: "systemd.engenho.dev/v1",
      kind: "Service",
      metadata: { name: "later" },
      spec: { Service: { ExecStart: "/bin/sleep infinity" } },
    };
    await unitStore.apply("json", Buffer.from(JSON.stringify(later)));
    await expect.poll(() => sh("systemctl is-active waiting"), patiently).toBe("active\n");
    expect(await sh("ls -A /etc/systemd/system")).not.toContain(".waiting.service.pending");

    // An apply gives the Pod today's units.
    for (const store of [unitStore, podStore]) await applyAllAgain(store);
    expect(await sh("systemctl show -p TasksMax default_web_main")).toBe("TasksMax=infinity\n");
    expect(await runs()).toBe(runsBefore);
    expect(await podStore.live?.(podOf("job"))).toMatchObject(succeeded);

    // Today's script starts the container in the release's sandbox.
    await sh("systemctl restart default_web_main");
    const script = "touch /dev/shm/a && cat /pages/index.html";
    expect(await sh(`podman exec default_web_main sh -c '${script}'`)).toBe("welcome");
    expect(await runs()).not.toBe(runsBefore);
  },
);
