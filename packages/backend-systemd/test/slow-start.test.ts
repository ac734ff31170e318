/** Pods that are deleted when their container already runs, but its unit is still starting. */

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { startSystemd } from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import { createSupervisedBackend } from "../src/index.ts";
import { image, manifest, readLogs, refOf, shell } from "./pod-support.ts";
import { lookForSystemd } from "./support.ts";

const problem = await lookForSystemd(true);

// Only the host's release has docker, so a second run would add nothing.
const runtimes = process.env["ENGENHO_SYSTEMD"] === "current" ? ["podman"] : ["podman", "docker"];

/** Like a runtime on a busy host, this returns long after it has started a Pod's container. */
const slowRuntime = `#!/bin/sh
"/usr/bin/\${0##*/}" "$@" || exit
case $1 in run | start) ;; *) exit 0 ;; esac
case $* in *_main*) while test -e /run/hold; do sleep 0.1; done ;; esac
`;

describe.skipIf(problem !== undefined).each(runtimes)("with a slow %s", (runtime) => {
  test("a delete gives a running container its grace period, and a finished one its result", async () => {
    await using machine = await startSystemd({ [runtime]: true });
    const programs = join(machine.root, "usr/local/bin");
    mkdirSync(programs, { recursive: true });
    writeFileSync(join(programs, runtime), slowRuntime, { mode: 0o755 });
    await using store = await createSupervisedBackend({
      root: machine.root,
      stopTimeoutMs: 60_000,
      ...(runtime === "docker" && { runtime, pauseImage: image }),
    });
    const sh = async (command: string) => (await machine.run("sh", "-c", command)).output;
    const stateOf = (name: string) => sh(`systemctl is-active default_${name}_main`);
    const apply = (name: string, script: string, metadata = {}) => {
      const containers = [shell(script)];
      const spec = { restartPolicy: "Never", terminationGracePeriodSeconds: 600, containers };
      return store.apply("json", manifest("Pod", name, { spec }, metadata));
    };

    await sh("touch /run/hold");
    await apply("stubborn", "trap 'echo term' TERM; echo up; while true; do sleep 0.1; done");
    await apply("quick", "true");
    const stubborn = refOf("stubborn");
    await expect.poll(() => readLogs(store, stubborn)).toBe("up\n");
    await expect
      .poll(() => sh(`${runtime} inspect -f '{{.State.Status}}' default_quick_main`))
      .toMatch(/exited|stopped/);
    expect([await stateOf("stubborn"), await stateOf("quick")]).toEqual(
      Array(2).fill("activating\n"),
    );

    await expect(store.delete(stubborn, { wait: false })).rejects.toMatchObject({
      outcome: "pending",
    });
    // The finalizer keeps the status.
    await apply("quick", "true", {
      finalizers: ["a/b"],
      deletionTimestamp: "2026-01-01T00:00:00Z",
    });
    for (const name of ["stubborn", "quick"])
      await expect.poll(() => stateOf(name)).not.toBe("activating\n");
    await sh("rm /run/hold");

    await expect.poll(() => readLogs(store, stubborn)).toBe("up\nterm\n");
    await expect
      .poll(() => store.live?.(refOf("quick")))
      .toMatchObject({ object: { status: { phase: "Succeeded" } } });
    await store.delete(stubborn, { gracePeriodSeconds: 1 });
    expect(await sh(`${runtime} ps -a; systemctl list-units --all`)).not.toContain("stubborn");
  });
});
