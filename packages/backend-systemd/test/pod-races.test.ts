/** Holds a Pod's script at one step, so that a stop or an exit meets it there. */

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { PodDirectory } from "../src/pods/pod-directory.ts";
import { PodHost, refOf, shell } from "./pod-support.ts";
import { lookForSystemd } from "./support.ts";

const problem = await lookForSystemd(true);
const host = new PodHost(problem);

/** While `/run/hold-volume-create` exists, `podman volume create` does its work and then waits. */
const heldPodman = `#!/bin/sh
/usr/bin/podman "$@" || exit
while test -e "/run/hold-$1-$2"; do echo held >"/run/held-$1-$2"; sleep 0.1; done
`;

describe.skipIf(problem !== undefined)("a Pod", () => {
  beforeAll(() => {
    const programs = join(host.machine.root, "usr/local/bin");
    mkdirSync(programs, { recursive: true });
    writeFileSync(join(programs, "podman"), heldPodman, { mode: 0o755 });
  });

  test("can write to a claim whose creation another Pod's delete interrupted", async () => {
    const writer = shell("echo written >/data/x; cat /data/x", {
      volumeMounts: [{ name: "a", mountPath: "/data" }],
      securityContext: { runAsUser: 1_000 },
    });
    const volumes = [{ name: "a", persistentVolumeClaim: { claimName: "data" } }];
    await host.sh("touch /run/hold-volume-create");
    await host.apply("first", { volumes, containers: [writer] });
    await expect.poll(() => host.sh("cat /run/held-volume-create")).toBe("held\n");
    await host.store.delete(refOf("first"));
    await host.sh("rm /run/hold-volume-create");
    expect(await host.output("second", { volumes, containers: [writer] })).toBe("written\n");
  });

  test("survives an image change whose restart arrives after its run has begun", async () => {
    await host.sh("touch /run/hold-image-inspect");
    await host.apply("never", { restartPolicy: "Never", containers: [shell("sleep 1000")] });
    await expect.poll(() => host.sh("cat /run/held-image-inspect")).toBe("held\n");
    // These are the store's two steps for an image change, with the start between them.
    await new PodDirectory(host.machine.root, "default_never").markNewImage("main");
    await host.sh("rm /run/hold-image-inspect");
    await host.untilReady("never");
    await host.sh("systemctl restart default_never_main");
    expect((await host.status("never")).phase).toBe("Running");
    expect((await host.container("never"))?.restartCount).toBe(1);

    await host.sh("systemctl stop default_never_main");
    expect((await host.status("never")).phase).toBe("Failed");
  });

  test("has its whole log once its container has ended, although the journal lags", async () => {
    const script = "trap 'echo last; exit 0' USR1; echo up; while true; do sleep 0.1; done";
    await host.apply("logging", { restartPolicy: "Never", containers: [shell(script)] });
    await expect.poll(() => host.logs("logging")).toBe("up\n");
    await host.untilReady("logging");
    const hasEnded = async () => (await host.container("logging"))?.state.terminated !== undefined;
    const isSyncing = async () => /^journalctl$/m.test(await host.sh("cat /proc/*/comm"));
    await host.sh(
      "systemctl kill -s STOP systemd-journald; podman kill -s USR1 default_logging_main",
    );
    await expect.poll(async () => (await hasEnded()) || (await isSyncing())).toBe(true);
    if (!(await hasEnded())) await host.sh("systemctl kill -s CONT systemd-journald");
    await expect.poll(hasEnded).toBe(true);
    expect(await host.logs("logging")).toBe("up\nlast\n");
  });
});
