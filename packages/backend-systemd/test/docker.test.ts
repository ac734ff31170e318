/** Pods that systemd runs through docker. */

import { startSystemd } from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import { createSupervisedBackend } from "../src/index.ts";
import { answerAsDocker29 } from "./docker-29.ts";
import { manifest as manifestOf, readLogs, shell } from "./pod-support.ts";
import { lookForSystemd, makeDirectory } from "./support.ts";
import { login, pages, web } from "./web-pod.ts";

const problem = await lookForSystemd(true);
const webRef = { kind: "Pod", namespace: "shop", name: "web" };

describe.skipIf(problem !== undefined)("with docker, a pod", () => {
  const docker = { runtime: "docker", pauseImage: "localhost/busybox:1" } as const;

  test("responds, restarts after kills and a docker restart, and leaves nothing after a delete", async () => {
    await using own = await startSystemd({ docker: true });
    const run = async (command: string) => (await own.run("sh", "-c", command)).output;
    await answerAsDocker29(own.root);
    const userOfImage =
      "docker image inspect --format '{{.Id}} {{.Config.User}}' localhost/busybox:1";
    expect(await run(`${userOfImage} 2>&1`)).toContain('no entry for key "User"');
    await using store = await createSupervisedBackend({
      ...docker,
      root: own.root,
      stopTimeoutMs: 60_000,
    });
    const unlimited = web.replace(/ +resources:.*\n/, "");
    await expect(store.apply("yaml", Buffer.from(web))).rejects.toThrow("limits needs podman");
    for (const manifest of [pages, login]) await store.apply("json", Buffer.from(manifest));
    await store.apply("yaml", Buffer.from(unlimited));

    const server = () => run("docker ps --quiet --filter name=shop_web_server");
    const answers = async (): Promise<void> => {
      await expect
        .poll(() => run("timeout 10 busybox wget -qO- http://127.0.0.1:8080/"))
        .toBe('welcome\n100% "sure" $HOME\n');
      await expect.poll(() => run("docker ps --quiet | wc -l")).toBe("3\n");
    };
    await answers();
    await expect.poll(() => run("journalctl -u shop_web_worker")).toContain("has 14 letters");
    expect(await run("systemctl show 'shop_web*'; cat /proc/[0-9]*/cmdline")).not.toContain(
      "hunter2",
    );
    for (const blow of [
      "docker kill shop_web_server",
      "docker kill shop_web",
      "systemctl restart docker",
    ]) {
      const before = await server();
      await run(blow);
      await expect.poll(async () => (await server()) || before, { message: blow }).not.toBe(before);
      await answers();
    }
    await expect.poll(() => store.live?.(webRef)).toMatchObject({ ready: true });
    await expect
      .poll(() => readLogs(store, webRef, { container: "worker" }))
      .toBe("the password has 14 letters\n");
    await store.delete(webRef);

    const text = "a\n\n<3>b\n  c  \n";
    const livenessProbe = { exec: { command: ["true"] }, timeoutSeconds: 60, failureThreshold: 1 };
    const readinessProbe = livenessProbe;
    const printer = shell('printf %s "$0"; exec sleep 999', {
      args: [text],
      livenessProbe,
      readinessProbe,
      envFrom: [{ configMapRef: { name: "settings", optional: true } }],
    });
    const spec = { terminationGracePeriodSeconds: 0, containers: [printer] };
    const { ref } = await store.apply("json", manifestOf("Pod", "printer", { spec }));
    const status = { containerStatuses: [{ ready: true, restartCount: 0 }] };
    await expect.poll(() => store.live?.(ref)).toMatchObject({ object: { status } });
    await expect.poll(() => readLogs(store, ref)).toBe(text);

    await store.apply("json", manifestOf("ConfigMap", "settings", { data: { a: "first" } }));
    await store.close();

    // A colleague leaves out the runtime, in a store whose release has not recorded it.
    await run("rm /var/lib/engenho/supervised/_runtime");
    await expect(
      createSupervisedBackend({ root: own.root, runtime: "podman" }),
    ).rejects.toMatchObject({ code: "conflict" });
    await using other = await createSupervisedBackend({ root: own.root, stopTimeoutMs: 60_000 });
    expect(other.diagnostics()["notRun"]).toEqual({});
    const settings = "cat /var/lib/engenho/pods/default_printer.service/_run/container-main.conf";
    expect(await run(settings)).toContain("a=first");
    await other.delete({ ...ref, kind: "ConfigMap", name: "settings" });
    expect(await run(settings)).not.toContain("a=first");
    await other.delete(ref);
    expect(await run("docker ps -aq; docker volume ls -q; ls /var/lib/engenho/pods")).toBe("");
  });

  test("is refused in a store with podman's claims, until its record is removed", async () => {
    await using own = await startSystemd();
    const options = { root: own.root, autoReload: false };
    /** Applies and deletes a Pod, and returns the runtime that it had. */
    const runtimeOf = async (requested: object, volumes: readonly object[] = []) => {
      await using store = await createSupervisedBackend({ ...options, ...requested });
      const spec = { volumes, containers: [shell("true")] };
      const { ref } = await store.apply("json", manifestOf("Pod", "a", { spec }));
      const { output } = await own.run("cat", "/etc/systemd/system/default_a.service");
      await store.delete(ref);
      return output.includes("docker.service") ? "docker" : "podman";
    };
    expect(await runtimeOf(docker)).toBe("docker");
    expect(await runtimeOf({})).toBe("docker");
    const claim = { name: "data", persistentVolumeClaim: { claimName: "data" } };
    expect(await runtimeOf({ runtime: "podman" }, [claim])).toBe("podman");
    await expect(runtimeOf(docker)).rejects.toMatchObject({ code: "conflict" });
    await own.run("rm", "/var/lib/engenho/supervised/_runtime");
    expect(await runtimeOf(docker)).toBe("docker");
  });

  test("requires pauseImage, and an unknown runtime is refused", async () => {
    const open = (runtime: string) =>
      createSupervisedBackend({ root: makeDirectory(), runtime: runtime as never });
    await expect(open("docker")).rejects.toThrow("docker needs pauseImage");
    await expect(open("lxc")).rejects.toThrow("runtime must be");
  });
});
