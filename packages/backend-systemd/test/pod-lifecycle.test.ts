/** When a Pod's containers start, restart and stop, and what its status and logs say about it. */

import { setImmediate } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import { eventually, image, manifest, PodHost, refOf, shell } from "./pod-support.ts";
import { lookForSystemd } from "./support.ts";

const problem = await lookForSystemd(true);
const host = new PodHost(problem);

const sleeper = shell("exec sleep 999");
const mounted = (name: string) => ({ volumeMounts: [{ name, mountPath: `/${name}` }] });
const untilPhase = (name: string, phase: string) =>
  eventually(async () => expect(await host.status(name)).toMatchObject({ phase }));
const untilWaiting = (name: string, waiting: object) =>
  eventually(async () => expect(await host.container(name)).toMatchObject({ state: { waiting } }));
const unitsOf = (name: string) =>
  host.sh(`systemctl list-units -q 'default_${name}.*' 'default_${name}_*'`);

describe.skipIf(problem !== undefined).concurrent("a Pod", () => {
  test("gets a longer grace period from a delete than its unit's own time limit allows", async () => {
    const script =
      "trap 'sleep 32; echo finished >/srv/patient; exit' TERM; echo up; while true; do sleep 0.1; done";
    await host.apply("patient", {
      volumes: [{ name: "srv", hostPath: { path: "/srv" } }],
      containers: [shell(script, mounted("srv"))],
    });
    await eventually(async () => expect(await host.logs("patient")).toBe("up\n"));
    await host.store.delete(refOf("patient"), { gracePeriodSeconds: 600 });
    expect(await host.sh("cat /srv/patient")).toBe("finished\n");
    expect(await host.sh("ls /etc/systemd/system")).not.toContain("patient");
  });

  test("keeps running when its Secret is deleted and its label, status, defaults and key order change", async () => {
    await host.put("Secret", "s", { stringData: { a: "1" } });
    const volumes = [{ name: "s", secret: { secretName: "s" } }];
    const container = { ...sleeper, ...mounted("s") };
    await host.apply("labelled", { volumes, containers: [container] });
    await host.untilReady("labelled");
    const before = await host.containerId("labelled");

    await host.store.delete(refOf("s", "Secret"));
    const spec = {
      containers: [
        { terminationMessagePolicy: "File", imagePullPolicy: "IfNotPresent", ...container },
      ],
      volumes: [{ name: "s", secret: { secretName: "s", defaultMode: 420 } }],
      dnsPolicy: "ClusterFirst",
      tolerations: [{ operator: "Exists" }],
      terminationGracePeriodSeconds: 0,
    };
    await host.store.apply(
      "json",
      manifest("Pod", "labelled", { spec, status: { phase: "Failed" } }, { labels: { a: "b" } }),
    );
    expect(await host.containerId("labelled")).toBe(before);
    expect(await host.exec("labelled", "cat /s/a")).toBe("1");
    expect(await host.status("labelled")).toMatchObject({ phase: "Running" });
  });

  test("restarts only the container whose image changes", async () => {
    await host.sh(`podman tag ${image} localhost/busybox:2`);
    const containers = (second: string) => [sleeper, { ...sleeper, name: "second", image: second }];
    await host.apply("swapped", { restartPolicy: "Never", containers: containers(image) });
    await host.untilReady("swapped");
    const before = await host.containerId("swapped");
    await host.apply("swapped", {
      restartPolicy: "Never",
      containers: containers("localhost/busybox:2"),
    });
    const containerStatuses = [{ restartCount: 0 }, { restartCount: 1, ready: true }];
    await eventually(async () =>
      expect(await host.status("swapped")).toMatchObject({ containerStatuses }),
    );
    expect(await host.sh("podman inspect -f '{{.ImageName}}' default_swapped_second")).toBe(
      "localhost/busybox:2\n",
    );
    expect(await host.containerId("swapped")).toBe(before);
  });

  test("has files that follow their ConfigMaps, and only its next start waits for a missing variable", async () => {
    await host.put("ConfigMap", "follow", { data: { word: "one", file: "1" } });
    await host.put("ConfigMap", "extra", { data: { a: "1" } });
    const env = [{ name: "WORD", valueFrom: { configMapKeyRef: { name: "follow", key: "word" } } }];
    const volumeMounts = [
      { name: "c", mountPath: "/c" },
      { name: "o", mountPath: "/c/o" },
    ];
    await host.apply("follow", {
      volumes: [
        { name: "c", configMap: { name: "follow" } },
        { name: "o", configMap: { name: "extra", optional: true } },
      ],
      containers: [shell('echo "$WORD"; exec sleep 999', { env, volumeMounts })],
    });
    await host.untilReady("follow");
    await host.put("ConfigMap", "follow", { data: { file: "2" } });
    expect(await host.exec("follow", "cat /c/file /c/o/a; ls /c")).toBe("21file\no\n");
    await host.store.delete(refOf("extra", "ConfigMap"));
    expect(await host.exec("follow", "ls /c/o; echo end")).toBe("end\n");

    await host.sh("podman kill default_follow_main");
    await untilWaiting("follow", {
      reason: "CreateContainerConfigError",
      message: "it waits for word in ConfigMap follow",
    });
    await host.put("ConfigMap", "follow", { data: { word: "two\nlines" } });
    await eventually(async () => expect(await host.logs("follow")).toBe("two\nlines\n"));
  });

  test("runs only the init container that failed again, which can have limits", async () => {
    const counts = (name: string, script: string) =>
      shell(`echo ${name} >>/e/runs; ${script}`, {
        name,
        ...mounted("e"),
        resources: { limits: { memory: "64Mi" } },
      });
    const output = await host.output("inits", {
      restartPolicy: "OnFailure",
      volumes: [{ name: "e" }],
      initContainers: [
        counts("first", "true"),
        counts("second", "test -e /e/tried || { touch /e/tried; exit 1; }"),
      ],
      containers: [shell("cat /e/runs", mounted("e"))],
    });
    expect(output).toBe("first\nsecond\nsecond\n");
    await untilPhase("inits", "Succeeded");
    expect(await host.store.live?.(refOf("inits"))).toMatchObject({
      ready: null,
      reason: "completed",
    });
    // A finished Pod leaves nothing running.
    await eventually(async () => expect(await unitsOf("inits")).toBe(""));
    expect(await host.sh("podman pod ps")).not.toContain("default_inits");
  });

  test("with restartPolicy: Never fails when its init container does", async () => {
    await host.apply("once", {
      restartPolicy: "Never",
      initContainers: [shell("exit 3", { name: "init" })],
      containers: [sleeper],
    });
    await untilPhase("once", "Failed");
    await eventually(async () =>
      expect(await host.sh("systemctl is-active default_once")).toBe("inactive\n"),
    );
    expect(await host.status("once")).toMatchObject({
      initContainerStatuses: [
        { restartCount: 0, state: { terminated: { exitCode: 3, reason: "Error" } } },
      ],
      containerStatuses: [{ state: { waiting: { reason: "PodInitializing" } } }],
    });
    await expect(host.logs("once")).rejects.toMatchObject({ code: "invalid_reference" });
  });

  test("backs off from a container that keeps failing, and reports its message", async () => {
    await host.apply("crashing", {
      containers: [shell("echo out; printf why >/dev/termination-log; exit 7")],
    });
    await untilWaiting("crashing", {
      reason: "CrashLoopBackOff",
      message: expect.stringContaining("back-off 20s"),
    });
    expect(await host.status("crashing")).toMatchObject({
      phase: "Running",
      containerStatuses: [
        {
          ready: false,
          restartCount: 2,
          lastState: { terminated: { exitCode: 7, message: "why" } },
        },
      ],
    });
    expect(await host.logs("crashing")).toBe("out\n");
  });

  test("reports a missing image and a missing program", async () => {
    await host.apply("no-image", { containers: [{ name: "main", image: "localhost/none:1" }] });
    await host.apply("no-program", {
      restartPolicy: "Never",
      containers: [{ name: "main", image, command: ["/none"] }],
    });
    await untilWaiting("no-image", {
      reason: "ImagePullBackOff",
      message: expect.stringContaining("none:1"),
    });
    expect(await host.status("no-image")).toMatchObject({ phase: "Pending" });
    await untilPhase("no-program", "Failed");
    const terminated = {
      exitCode: 128,
      reason: "StartError",
      message: expect.stringContaining("/none"),
    };
    expect(await host.container("no-program")).toMatchObject({ state: { terminated } });
    await host.store.delete(refOf("no-image"));
    expect(await unitsOf("no-image")).toBe("");
  });

  test("has logs that can be tailed, and followed until the container ends", async () => {
    const script =
      "seq 3; head -c 20000 /dev/zero | tr '\\0' y; echo; until test -e /tmp/go; do sleep 0.1; done; printf end";
    await host.apply("talker", {
      restartPolicy: "Never",
      containers: [shell(script), shell("echo other", { name: "other" })],
    });
    const long = `${"y".repeat(20_000)}\n`;
    const main = { container: "main" };
    await eventually(async () => expect(await host.logs("talker", main)).toBe(`1\n2\n3\n${long}`));
    expect(await host.logs("talker", { ...main, tail: 2 })).toBe(`3\n${long}`);
    expect(await host.logs("talker", { ...main, tail: 0 })).toBe("");
    expect(await host.logs("talker", { ...main, tail: 1, timestamps: true })).toMatch(
      /^20[\d-]+T[\d:]+\.\d{9}Z y+\n$/,
    );
    expect(await host.logs("talker", { ...main, since: new Date(Date.now() + 60_000) })).toBe("");
    await expect(host.logs("talker")).rejects.toThrow("choose one of main, other");

    const chunks: Uint8Array[] = [];
    for await (const chunk of (await host.store.logs?.(refOf("talker"), {
      ...main,
      follow: true,
      tail: 1,
    })) ?? []) {
      if (chunks.push(chunk) === 1) await host.exec("talker", "touch /tmp/go");
    }
    expect(Buffer.concat(chunks).toString()).toBe(`${long}end`);
  });

  const stubborn = shell("trap 'echo term' TERM; echo up; while true; do sleep 0.1; done");
  const untilLogged = (name: string, text: string) =>
    eventually(async () => expect(await host.logs(name)).toBe(text));

  test("is terminating during its grace period, which a second delete can end", async () => {
    await host.apply("stubborn", {
      terminationGracePeriodSeconds: 600,
      containers: [stubborn],
    });
    await untilLogged("stubborn", "up\n");
    await expect(host.store.delete(refOf("stubborn"), { wait: false })).rejects.toMatchObject({
      outcome: "pending",
    });
    await untilLogged("stubborn", "up\nterm\n");
    expect((await host.store.live?.(refOf("stubborn")))?.object).toMatchObject({
      metadata: { deletionGracePeriodSeconds: 600 },
      status: { phase: "Running" },
    });
    await host.store.delete(refOf("stubborn"), { gracePeriodSeconds: 1 });
    expect(
      await host.sh("podman ps -a; systemctl list-units --all; ls /etc/systemd/system"),
    ).not.toContain("stubborn");
  });

  test("can be deleted sooner while a new image waits for the old container to stop", async () => {
    await host.sh(`podman tag ${image} localhost/busybox:3`);
    const spec = { terminationGracePeriodSeconds: 600, containers: [stubborn] };
    await host.apply("outgoing", spec);
    await untilLogged("outgoing", "up\n");
    await host.apply("outgoing", {
      ...spec,
      containers: [{ ...stubborn, image: "localhost/busybox:3" }],
    });
    await untilLogged("outgoing", "up\nterm\n");
    await host.store.delete(refOf("outgoing"), { gracePeriodSeconds: 1 });
    expect(await unitsOf("outgoing")).toBe("");
  });

  test("stops sooner when its grace period is shortened while a finalizer keeps it", async () => {
    const spec = { terminationGracePeriodSeconds: 600, containers: [stubborn] };
    const marked = { finalizers: ["a/b"], deletionTimestamp: "2026-01-01T00:00:00Z" };
    await host.apply("hurried", spec);
    await untilLogged("hurried", "up\n");
    await host.apply("hurried", spec, { ...marked, deletionGracePeriodSeconds: 600 });
    await untilLogged("hurried", "up\nterm\n");
    await host.apply("hurried", spec, { ...marked, deletionGracePeriodSeconds: 1 });
    await untilPhase("hurried", "Failed");
    expect(await host.container("hurried")).toMatchObject({
      state: { terminated: { exitCode: 137 } },
    });
  });

  const obedient = shell("trap 'exit 0' TERM; echo up; while true; do sleep 0.1; done");

  test("has not succeeded when a shutdown interrupts a container that exits with 0", async () => {
    for (const [name, restartPolicy] of [
      ["halted", "Never"],
      ["resumed", "OnFailure"],
    ] as const) {
      await host.apply(name, {
        restartPolicy,
        terminationGracePeriodSeconds: 60,
        containers: [obedient],
      });
      await eventually(async () => expect(await host.logs(name)).toBe("up\n"));
      await host.sh(`systemctl stop default_${name}; systemctl start default_${name}`);
    }
    expect(await host.status("halted")).toMatchObject({ phase: "Failed" });
    await host.untilReady("resumed");
  });

  test("has no final phase while a new spec replaces it", async () => {
    const spec = {
      restartPolicy: "Never",
      terminationGracePeriodSeconds: 60,
      containers: [obedient],
    };
    await host.apply("renewed", spec);
    await eventually(async () => expect(await host.logs("renewed")).toBe("up\n"));
    const phases = new Set<string>();
    let isApplied = false;
    const applied = host
      .apply("renewed", { ...spec, hostname: "other" })
      .finally(() => (isApplied = true));
    while (!isApplied) {
      phases.add((await host.status("renewed")).phase);
      await setImmediate();
    }
    await applied;
    expect([...phases].filter((phase) => phase !== "Running")).toEqual(["Pending"]);
  });

  test("keeps its final status until its delete has ended", async () => {
    await host.output("done", { containers: [shell("true")] });
    const phases = new Set<string>();
    const deletion = host.store.delete(refOf("done"));
    const observe = async (): Promise<never> => {
      for (;;) {
        phases.add((await host.status("done")).phase);
        await setImmediate();
      }
    };
    await expect(observe()).rejects.toMatchObject({ code: "not_found" });
    await deletion;
    expect([...phases]).toEqual(["Succeeded"]);
  });

  test("stops when it is marked for deletion, although a finalizer keeps it", async () => {
    await host.apply("kept", { containers: [sleeper] });
    await host.untilReady("kept");
    await host.apply(
      "kept",
      { containers: [sleeper] },
      { finalizers: ["a/b"], deletionTimestamp: "2026-01-01T00:00:00Z" },
    );
    await untilPhase("kept", "Failed");
    expect(await host.container("kept")).toMatchObject({
      state: { terminated: { exitCode: 137 } },
    });
  });
});
