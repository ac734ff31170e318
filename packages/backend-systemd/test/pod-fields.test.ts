/** Each supported field of a Pod takes effect in a real container. */

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { eventually, image, PodHost, refOf, shell } from "./pod-support.ts";
import { lookForSystemd } from "./support.ts";

const problem = await lookForSystemd(true);
const host = new PodHost(problem);

const field = (name: string, fieldPath: string) => ({
  name,
  valueFrom: { fieldRef: { fieldPath } },
});

describe.skipIf(problem !== undefined).concurrent("a container", () => {
  test("can open /dev/stdout and /dev/stderr", async () => {
    const output = await host.output("streams", {
      containers: [shell("echo x >/dev/stdout; echo y >/dev/stderr")],
    });
    expect(output.split("\n").toSorted()).toEqual(["", "x", "y"]);
    expect(await host.sh("journalctl -u default_streams_main -o cat")).toMatch(/^x$/m);
  });

  test("receives its arguments and variables unchanged", async () => {
    const signs = [..."\\\"'$`%{}()#;@:!+-=[]*~ \t\n\r\u0001\u007fnHux41ü🚀"];
    const words = await fc.sample(fc.string({ unit: fc.constantFrom(...signs), maxLength: 12 }), {
      numRuns: 300,
    });
    const escaped = words.map((word) => word.replaceAll("$", "$$$$"));
    const script = `for word; do printf %s "$word" | base64; echo; done; for i in $(seq 0 299); do eval 'printf %s "$V'$i'"' | base64; echo; done`;
    const container = shell(script.replaceAll("$", "$$$$"), {
      args: ["sh", ...escaped],
      env: escaped.map((value, index) => ({ name: `V${index}`, value })),
    });
    const output = await host.output("words", { containers: [container] });
    const encoded = words.map((word) =>
      word === "" ? "\n" : `${Buffer.from(word).toString("base64")}\n\n`,
    );
    expect(output).toBe([...encoded, ...encoded].join(""));
  });

  test("gets variables from envFrom, with a prefix, line breaks and overrides, and can use them in arguments", async () => {
    await host.put("ConfigMap", "settings", {
      data: { A: "1", B: "2", "game.properties": "x=1\ny=2" },
    });
    await host.put("Secret", "keys", { stringData: { KEY: "first\nsecond" } });
    const container = {
      name: "main",
      image,
      command: [
        "awk",
        "BEGIN { for (i = 2; i < ARGC; i++) print ENVIRON[ARGV[i]]; print ARGV[1] }",
      ],
      args: ["$(A)-$(B)-$(UNKNOWN)", "A", "B", "game.properties", "S_KEY"],
      envFrom: [
        { configMapRef: { name: "settings" } },
        { secretRef: { name: "keys" }, prefix: "S_" },
        { configMapRef: { name: "absent", optional: true } },
      ],
      env: [{ name: "B", value: "own$(A)" }],
    };
    expect(await host.output("imports", { containers: [container] })).toBe(
      "1\nown1\nx=1\ny=2\nfirst\nsecond\n1-own1-$(UNKNOWN)\n",
    );
  });

  test("gets the Pod's fields and resources as variables", async () => {
    const env = [
      field("NAME", "metadata.name"),
      field("SPACE", "metadata.namespace"),
      field("ID", "metadata.uid"),
      field("APP", "metadata.labels['app']"),
      field("NOTE", "metadata.annotations['a/b']"),
      field("NODE", "spec.nodeName"),
      field("ACCOUNT", "spec.serviceAccountName"),
      field("POD_IP", "status.podIP"),
      field("HOST_IP", "status.hostIP"),
      { name: "CPU", valueFrom: { resourceFieldRef: { resource: "limits.cpu", divisor: "1m" } } },
      {
        name: "MEMORY",
        valueFrom: { resourceFieldRef: { resource: "requests.memory", divisor: "1Mi" } },
      },
    ];
    const script =
      "echo $NAME $SPACE $ID $APP $NOTE $NODE $ACCOUNT $CPU $MEMORY; echo $POD_IP $(POD_IP) $HOST_IP; hostname -i";
    const resources = { limits: { cpu: ".7" }, requests: { memory: "32Mi" } };
    const output = await host.output(
      "fields",
      { serviceAccountName: "robot", containers: [shell(script, { env, resources })] },
      { uid: "u-1", labels: { app: "web" }, annotations: { "a/b": "hello" } },
    );
    const { podIP, hostIP } = await host.status("fields");
    expect(podIP).toMatch(/^10\.88\./);
    expect(output).toBe(
      `fields default u-1 web hello node-1 robot 700 32\n${podIP} ${podIP} ${hostIP}\n${podIP}\n`,
    );
  });

  test("sees items, modes, projected and downward volumes, sub-paths and nested mounts", async () => {
    await host.put("ConfigMap", "files", { data: { a: "A", b: "B" } });
    await host.put("Secret", "files", { stringData: { s: "S" } });
    const volumes = [
      { name: "all", configMap: { name: "files" } },
      {
        name: "some",
        secret: {
          secretName: "files",
          defaultMode: 0o400,
          items: [{ key: "s", path: "deep/one" }],
        },
      },
      {
        name: "own",
        downwardAPI: { items: [{ path: "labels", fieldRef: { fieldPath: "metadata.labels" } }] },
      },
      {
        name: "mixed",
        projected: {
          sources: [
            { configMap: { name: "files", items: [{ key: "b", path: "b2", mode: 0o755 }] } },
            { secret: { name: "files" } },
            {
              downwardAPI: { items: [{ path: "name", fieldRef: { fieldPath: "metadata.name" } }] },
            },
          ],
        },
      },
    ];
    const volumeMounts = [
      { name: "some", mountPath: "/c/sub/" },
      { name: "all", mountPath: "/c" },
      { name: "mixed", mountPath: "/c/file", subPath: "s" },
      { name: "all", mountPath: "/etc/b.conf", subPath: "b" },
      { name: "own", mountPath: "/own" },
      { name: "mixed", mountPath: "/mixed" },
    ];
    const script =
      "cat /c/a /c/sub/deep/one /c/file /etc/b.conf /mixed/*; echo; stat -c %a /c/a /c/sub/deep/one /mixed/b2; cat /own/labels";
    const spec = { volumes, containers: [shell(script, { volumeMounts })] };
    const output = await host.output("files", spec, { labels: { b: "2", a: "1" } });
    expect(output).toBe('ASSBBfilesS\n644\n400\n755\na="1"\nb="2"');
  });

  test("starts in a working directory and with host paths that do not exist yet", async () => {
    const volumes = [
      { name: "plain", hostPath: { path: "/srv/plain" } },
      { name: "made", hostPath: { path: "/srv/made/here", type: "DirectoryOrCreate" } },
      { name: "file", hostPath: { path: "/tmp/file", type: "FileOrCreate" } },
    ];
    const volumeMounts = [
      { name: "plain", mountPath: "/plain", subPathExpr: "$(NAME)/logs" },
      { name: "made", mountPath: "/made" },
      { name: "file", mountPath: "/file" },
    ];
    const fields = { workingDir: "/app/new", volumeMounts, env: [field("NAME", "metadata.name")] };
    const container = shell("pwd; ls -A; echo 1 >/plain/x; echo 2 >/made/x; echo 3 >/file", fields);
    expect(await host.output("paths", { volumes, containers: [container] })).toBe("/app/new\n");
    expect(await host.sh("cat /srv/plain/paths/logs/x /srv/made/here/x /tmp/file")).toBe(
      "1\n2\n3\n",
    );
  });

  test("waits until its hostPath has the required type", async () => {
    const volumes = [{ name: "a", hostPath: { path: "/srv/required", type: "Directory" } }];
    await host.apply("typed", {
      volumes,
      containers: [shell("sleep 999", { volumeMounts: [{ name: "a", mountPath: "/a" }] })],
    });
    const message = "hostPath type check failed: /srv/required is not a Directory";
    await eventually(async () =>
      expect(await host.container("typed")).toMatchObject({ state: { waiting: { message } } }),
    );
    await host.sh("mkdir -p /srv/required");
    await host.untilReady("typed");
  });

  test("does not start with a subPath that a link leads out of its volume", async () => {
    const mount = { name: "a", mountPath: "/a" };
    await host.apply("linked", {
      volumes: [{ name: "a" }],
      initContainers: [shell("ln -s /etc /a/out", { name: "init", volumeMounts: [mount] })],
      containers: [shell("true", { volumeMounts: [{ ...mount, subPath: "out" }] })],
    });
    const message = "the path out is a link that leaves its volume";
    await eventually(async () =>
      expect(await host.container("linked")).toMatchObject({ state: { waiting: { message } } }),
    );
  });

  test("shares an emptyDir in memory, of limited size, with an init container", async () => {
    const volumeMounts = [{ name: "a", mountPath: "/a" }];
    const output = await host.output("memory", {
      volumes: [{ name: "a", emptyDir: { medium: "Memory", sizeLimit: "1Mi" } }],
      initContainers: [shell("echo hello >/a/x", { name: "init", volumeMounts })],
      containers: [shell("cat /a/x; grep ' /a ' /proc/mounts", { volumeMounts })],
    });
    expect(output).toMatch(/^hello\ntmpfs \/a tmpfs .*size=1024k/);
    await host.store.delete(refOf("memory"));
    expect(await host.sh("cat /proc/mounts; ls /var/lib/engenho/pods")).not.toContain(
      "default_memory",
    );
  });

  test("finds the data of a claim that a deleted Pod wrote", async () => {
    const claim = (readOnly: boolean) => [
      { name: "a", persistentVolumeClaim: { claimName: "data", readOnly } },
    ];
    const mount = { name: "a", mountPath: "/etc/data" };
    const writer = shell("mkdir /etc/data/sub; echo kept >/etc/data/sub/x", {
      volumeMounts: [mount],
      securityContext: { runAsUser: 1_000 },
    });
    await host.output("writer", { volumes: claim(false), containers: [writer] });
    await host.store.delete(refOf("writer"));
    const reader = shell("cat /etc/data/x; touch /etc/data/y 2>&1 || true", {
      volumeMounts: [{ ...mount, subPath: "sub" }],
    });
    expect(await host.output("reader", { volumes: claim(true), containers: [reader] })).toMatch(
      /^kept\n.*Read-only/,
    );
    expect(await host.sh("podman volume ls -q")).toContain("default_data\n");
  });

  test("can write to a new claim where its image has a directory, and to the parents of a subPath", async () => {
    const volumeMounts = [
      { name: "a", mountPath: "/tmp" },
      { name: "e", mountPath: "/e" },
      { name: "e", mountPath: "/sub", subPath: "a/b" },
    ];
    const output = await host.output("database", {
      securityContext: { runAsUser: 1_000, runAsGroup: 1_000, fsGroup: 2_000 },
      volumes: [{ name: "a", persistentVolumeClaim: { claimName: "database" } }, { name: "e" }],
      containers: [shell("touch /tmp/x /e/a/x && stat -c %g /tmp/x", { volumeMounts })],
    });
    expect(output).toBe("2000\n");
  });

  test("loses no output in a burst", async () => {
    await host.output("burst", { containers: [shell("seq 70000")] });
    await eventually(async () => expect(await host.logs("burst", { tail: 1 })).toBe("70000\n"));
  });

  test("runs with the Pod's user, groups and sysctls, unless it has its own", async () => {
    await host.put("Secret", "grouped", { stringData: { s: "S" } });
    const securityContext = {
      runAsUser: 1_000,
      runAsGroup: 3_000,
      runAsNonRoot: true,
      fsGroup: 2_000,
      supplementalGroups: [4_000],
      seccompProfile: { type: "Unconfined" },
      sysctls: [{ name: "net/ipv4/ip_unprivileged_port_start", value: "80" }],
    };
    const script =
      "id -u; id -G; cat /s/s; echo; touch /e/x; stat -c %g /e/x; cat /proc/sys/net/ipv4/ip_unprivileged_port_start; grep Seccomp: /proc/self/status";
    const volumeMounts = ["s", "e"].map((name) => ({ name, mountPath: `/${name}` }));
    const output = await host.output("secure", {
      securityContext,
      volumes: [
        { name: "s", secret: { secretName: "grouped", defaultMode: 0o400 } },
        { name: "e" },
      ],
      containers: [shell(script, { volumeMounts, securityContext: { runAsUser: 1_001 } })],
    });
    expect(output).toBe("1001\n3000 2000 4000\nS\n2000\n80\nSeccomp:\t0\n");
  });

  test("with runAsNonRoot does not start as root", async () => {
    await host.apply("rooted", {
      securityContext: { runAsNonRoot: true },
      containers: [shell("true")],
    });
    const waiting = {
      reason: "CreateContainerConfigError",
      message: expect.stringContaining("runAsNonRoot"),
    };
    await eventually(async () =>
      expect(await host.container("rooted")).toMatchObject({ state: { waiting } }),
    );
  });

  test("with readOnlyRootFilesystem can write nowhere, and with memory: 0 has no limit", async () => {
    const fields = {
      securityContext: { readOnlyRootFilesystem: true },
      resources: { limits: { memory: 0, cpu: "1500m" } },
    };
    const container = shell(
      "for path in /x /run/x /tmp/x; do touch $path 2>/dev/null && echo $path; done; true",
      fields,
    );
    expect(await host.output("sealed", { containers: [container] })).toBe("");
    const limits = await host.sh(
      "systemctl show -p MemoryMax,CPUQuotaPerSecUSec default_sealed_main",
    );
    expect(limits).toBe("CPUQuotaPerSecUSec=1.500000s\nMemoryMax=infinity\n");
  });

  test("can be privileged, and use the host's network and processes", async () => {
    const script =
      "readlink /proc/self/ns/net; cat /proc/1/comm; hostname; mount -t tmpfs none /tmp && echo mounted";
    const container = shell(script, {
      securityContext: { privileged: true },
      ports: [{ containerPort: 81, hostPort: 81 }],
    });
    const output = await host.output("hosted", {
      hostNetwork: true,
      hostPID: true,
      containers: [container],
    });
    expect(output).toBe(`${await host.sh("readlink /proc/self/ns/net")}systemd\nnode-1\nmounted\n`);
  });

  test("keeps its stdin open, and has a terminal", async () => {
    const container = shell("test -t 0 && echo terminal; timeout 1 cat; echo $?", {
      stdin: true,
      tty: true,
      name: "main",
    });
    expect(await host.output("typing", { containers: [container] })).toMatch(
      /^terminal\r\n(.*\n)?143\r\n$/s,
    );
  });

  test("is reachable at its hostPort, and a second Pod with that port says why it waits", async () => {
    const ports = [{ containerPort: 80, hostPort: 8_085, hostIP: "127.0.0.1" }];
    const spec = {
      containers: [shell("echo hi >/tmp/index.html; exec httpd -f -h /tmp", { ports })],
    };
    await host.apply("port", spec);
    // podman reserves the port before it forwards it. A connection in between is never answered.
    await eventually(async () =>
      expect(await host.sh("timeout 10 busybox wget -qO- http://127.0.0.1:8085/")).toBe("hi\n"),
    );
    await host.apply("port-too", spec);
    const waiting = { message: expect.stringContaining("8085") };
    await eventually(async () =>
      expect(await host.container("port-too")).toMatchObject({ state: { waiting } }),
    );
    await host.store.delete(refOf("port"));
    await host.untilReady("port-too");
  });
});
