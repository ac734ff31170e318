/** Pods that are stopped when their container already runs, but its unit is still starting. */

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

/** Starts a Pod's container, and then does not return until `/run/hold` is removed. */
const slowRuntime = `#!/bin/sh
"/usr/bin/\${0##*/}" "$@" || exit
case $1 in run | start) ;; *) exit 0 ;; esac
case $* in *_main*) while test -e /run/hold; do sleep 0.1; done ;; esac
`;

describe.skipIf(problem !== undefined).each(runtimes)("with a slow %s", (runtime) => {
  test("a stop gives a running container its grace period, and a finished one its result", async () => {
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
    const untilState = (name: string, state: string) =>
      expect.poll(() => sh(`systemctl is-active default_${name}_main`)).toBe(`${state}\n`);
    const untilLogged = (name: string, text: string) =>
      expect.poll(() => readLogs(store, refOf(name))).toBe(text);

    await sh("touch /run/hold");
    const loop = "trap 'echo term' TERM; echo up; while true; do sleep 0.1; done";
    for (const [name, script] of Object.entries({ stubborn: loop, hung: loop, quick: "true" })) {
      const containers = [shell(script)];
      const spec = { restartPolicy: "Never", terminationGracePeriodSeconds: 600, containers };
      await store.apply("json", manifest("Pod", name, { spec }));
    }
    for (const name of ["stubborn", "hung"]) {
      await untilLogged(name, "up\n");
      await untilState(name, "activating");
      await expect(store.delete(refOf(name), { wait: false })).rejects.toMatchObject({
        outcome: "pending",
      });
      await untilState(name, "deactivating");
    }
    await expect
      .poll(() => sh(`${runtime} inspect -f '{{.State.Status}}' default_quick_main`))
      .toMatch(/exited|stopped/);
    await untilState("quick", "activating");
    // Stop the sandbox, as a shutdown does.
    await sh("systemctl stop --no-block default_quick");
    await untilState("quick", "deactivating");

    // A second delete does not have to wait for the runtime.
    await store.delete(refOf("hung"), { gracePeriodSeconds: 0 });
    await sh("rm /run/hold");
    await untilLogged("stubborn", "up\nterm\n");
    await expect
      .poll(() => store.live?.(refOf("quick")))
      .toMatchObject({ object: { status: { phase: "Succeeded" } } });
    await store.delete(refOf("stubborn"), { gracePeriodSeconds: 1 });
    expect(await sh(`${runtime} ps -a; systemctl list-units --all`)).not.toMatch(/stubborn|hung/);
  });
});
