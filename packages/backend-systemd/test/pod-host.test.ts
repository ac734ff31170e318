/** Pods across reboots, and beside an administrator who changes their units. */

import { describe, expect, test } from "vitest";
import { eventually, PodHost, refOf, shell } from "./pod-support.ts";
import { lookForSystemd } from "./support.ts";

const problem = await lookForSystemd(true);
const host = new PodHost(problem);

describe.skipIf(problem !== undefined)("a Pod", () => {
  test("keeps its emptyDir across a reboot, and does not run again if it has finished or must never restart", async () => {
    const volumes = [{ name: "e" }];
    const volumeMounts = [{ name: "e", mountPath: "/e" }];
    const counts = (script: string) => [shell(`echo run >>/e/runs; ${script}`, { volumeMounts })];
    await host.apply("server", { volumes, containers: counts("exec sleep 999") });
    await host.apply("cut", {
      volumes,
      restartPolicy: "Never",
      containers: counts("exec sleep 999"),
    });
    await host.output("job", { volumes, restartPolicy: "OnFailure", containers: counts("true") });
    const runs = () =>
      host.sh("cd /var/lib/engenho/pods; wc -l */_volumes/e/runs | awk '{ printf $1 }'");
    await eventually(async () => expect(await runs()).toBe("1113"));

    await host.store.close();
    await host.machine.reboot();
    // The test machine does not boot into multi-user.target by itself.
    await host.machine.run("systemctl", "start", "multi-user.target");
    await eventually(async () => expect(await runs()).toBe("1124"));
    await host.open();
    await host.untilReady("server");
    expect(await host.container("server")).toMatchObject({
      restartCount: 1,
      lastState: { terminated: { reason: "Unknown" } },
    });
    expect(await host.status("job")).toMatchObject({ phase: "Succeeded" });
    expect(await host.status("cut")).toMatchObject({ phase: "Failed" });
    expect(await host.sh("podman pod ps --format '{{.Name}}'")).toBe("default_server\n");
  });

  test("starts while systemd keeps reloading, as it does for every delete", async () => {
    await host.sh(
      "systemd-run --unit=reloads sh -c 'while true; do systemctl daemon-reload; done'",
    );
    const names = Array.from({ length: 6 }, (_, index) => `reloaded-${index}`);
    const spec = { restartPolicy: "Never", containers: [shell("sleep 1; echo done")] };
    try {
      expect(await Promise.all(names.map((name) => host.output(name, spec)))).toEqual(
        names.map(() => "done\n"),
      );
    } finally {
      await host.sh("systemctl stop reloads");
    }
  });

  test("stays as an administrator left it until it is applied again", async () => {
    const spec = { containers: [shell("exec sleep 999")] };
    await host.apply("paused", spec);
    await host.untilReady("paused");
    await host.sh(
      "systemctl disable --now default_paused; echo Nice=5 >>/etc/systemd/system/default_paused_main.service",
    );
    const state = () =>
      host.sh(
        "systemctl is-active default_paused; systemctl is-enabled default_paused; grep -c Nice /etc/systemd/system/default_paused_main.service",
      );
    const drift = {
      "default_paused.service": "it is disabled",
      "default_paused_main.service": "its file was edited",
    };

    await host.status("paused");
    expect(host.store.diagnostics()["drift"]).toEqual(drift);
    for (const readOnly of [true, false]) {
      await host.open(readOnly);
      expect(host.store.diagnostics()["drift"]).toEqual(drift);
      expect(await host.store.live?.(refOf("paused"))).toMatchObject({
        ready: false,
        reason: expect.stringContaining("Stopped"),
      });
      expect(await state()).toBe("inactive\ndisabled\n1\n");
    }
    await host.sh("rm /etc/systemd/system/default_paused.service");
    const labelled = { labels: { a: "b" } };
    await host.apply("paused", spec, labelled);
    expect(await state()).toBe("inactive\ndisabled\n1\n");

    expect((await host.apply("paused", spec, labelled)).warnings).toHaveLength(2);
    await host.untilReady("paused");
    expect(await state()).toBe("active\nenabled\n0\n");
  });
});
