/** Where podman's defaults differ from a kubelet's, a Pod gets the kubelet's. */

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, test } from "vitest";
import { eventually, PodHost, shell } from "./pod-support.ts";
import { lookForSystemd } from "./support.ts";

const problem = await lookForSystemd(true);
const host = new PodHost(problem);

/** Creates an image in which `/origin` has the image's name. */
async function createImage(name: string): Promise<void> {
  const script = `place=$(mktemp -d); cd $place; mkdir bin; cp /bin/busybox bin/cat
    echo ${name} >origin; tar -c . | podman import - ${name}`;
  expect(await host.machine.run("sh", "-ec", script)).toMatchObject({ code: 0 });
}

function printsOrigin(name: string, imagePullPolicy = "Never") {
  return {
    containers: [{ name: "main", image: name, imagePullPolicy, command: ["/bin/cat", "/origin"] }],
  };
}

function untilWaiting(name: string, waiting: object): Promise<void> {
  return eventually(async () =>
    expect(await host.container(name)).toMatchObject({ state: { waiting } }),
  );
}

describe.skipIf(problem !== undefined).concurrent("a container", () => {
  test("with a read-only root shares a writable /dev/shm with its Pod", async () => {
    const securityContext = { readOnlyRootFilesystem: true, runAsUser: 1_000 };
    const output = await host.output("shared", {
      initContainers: [
        shell("echo first >/dev/shm/a", { name: "writable" }),
        shell("echo second >/dev/shm/b", { name: "sealed", securityContext }),
      ],
      containers: [shell("echo third >/dev/shm/c; cat /dev/shm/*", { securityContext })],
    });
    expect(output).toBe("first\nsecond\nthird\n");
  });

  test("with a read-only root can have a volume at /dev/shm", async () => {
    const container = shell("touch /dev/shm/a; stat -f -c %b /dev/shm", {
      securityContext: { readOnlyRootFilesystem: true },
      volumeMounts: [{ name: "m", mountPath: "/dev/shm/" }],
    });
    const volumes = [{ name: "m", emptyDir: { medium: "Memory", sizeLimit: "1Mi" } }];
    expect(await host.output("own-shm", { volumes, containers: [container] })).toBe("256\n");
  });

  test("can listen on port 80 and send pings without being root", async () => {
    const script = "httpd -p 80 && echo listening; cat /proc/sys/net/ipv4/ping_group_range";
    const spec = { securityContext: { runAsUser: 1_000 }, containers: [shell(script)] };
    expect(await host.output("low-port", spec)).toBe("listening\n0\t2147483647\n");
  });

  test("has no limit on processes, and has only the store's own volumes relabelled for SELinux", async () => {
    await host.put("ConfigMap", "labelled", { data: { a: "1" } });
    const volumes = [
      { name: "files", configMap: { name: "labelled" } },
      { name: "empty" },
      { name: "memory", emptyDir: { medium: "Memory" } },
      { name: "claim", persistentVolumeClaim: { claimName: "labelled" } },
      { name: "host", hostPath: { path: "/srv" } },
    ];
    const volumeMounts = volumes.flatMap(({ name }) => [
      { name, mountPath: `/${name}` },
      { name, mountPath: `/${name}-part`, subPath: "a" },
    ]);
    const containers = [shell("exec sleep 999", { volumeMounts })];
    await host.apply("labelled", { volumes, containers });
    await host.untilReady("labelled");

    // The test machine has no SELinux, and may lack the pids controller, so this reads what podman
    // was given.
    const [{ Config }] = JSON.parse(await host.sh("podman inspect default_labelled_main"));
    const words: readonly string[] = Config.CreateCommand;
    const relabelled = words.flatMap((word) => /^--volume=.*:(.*):(.*,)?z$/i.exec(word)?.[1] ?? []);
    expect(relabelled).toEqual([
      ...["/files", "/empty", "/memory"].flatMap((path) => [path, `${path}-part`]),
      "/dev/termination-log",
    ]);
    expect(words).toContainEqual(expect.stringMatching(/^--pids-limit=(-1|0)$/));
    const limit = await host.sh("systemctl show -p TasksMax default_labelled_main");
    expect(limit).toBe("TasksMax=infinity\n");
  });
});

describe.skipIf(problem !== undefined).concurrent("an image", () => {
  test("with a short name is Docker Hub's, and never another publisher's", async () => {
    await createImage("quay.io/someone/redis:7");
    await createImage("docker.io/bitnami/redis:7");
    await host.apply("short", { restartPolicy: "Never", ...printsOrigin("redis:7") });
    await host.apply("owner", { restartPolicy: "Never", ...printsOrigin("someone/redis:7") });
    for (const name of ["short", "owner"])
      await untilWaiting(name, { reason: "ErrImageNeverPull" });
    await createImage("docker.io/library/redis:7");
    expect(await host.output("short", printsOrigin("redis:7"))).toBe("docker.io/library/redis:7\n");
  });

  test("can be a local build, by its short name or its ID", async () => {
    await createImage("localhost/built:1");
    const id = await host.sh("podman image inspect --format '{{.ID}}' localhost/built:1");
    expect(await host.output("built", printsOrigin("built:1"))).toBe("localhost/built:1\n");
    expect(await host.output("id", printsOrigin(`sha256:${id.trim()}`))).toBe(
      "localhost/built:1\n",
    );
  });

  test("is pulled with the login that the refusal of imagePullSecrets recommends", async () => {
    const name = await startPrivateRegistry();
    const spec = printsOrigin(name, "Always");
    const refusal = await host
      .apply("private", { ...spec, imagePullSecrets: [{ name: "login" }] })
      .then(String, String);
    await host.apply("denied", spec);
    await untilWaiting("denied", { message: expect.stringMatching(/authentication|unauthorized/) });

    const [, login] = /run (podman login .*) REGISTRY/.exec(refusal) ?? [];
    // As in a root session, where a plain login goes to this directory.
    const session = "mkdir -p /run/user/0; export XDG_RUNTIME_DIR=/run/user/0";
    const script = `${session}; ${login} -u user -p secret localhost:5000; rm -r /run/user/0`;
    expect(await host.machine.run("sh", "-ec", script)).toMatchObject({ code: 0 });
    expect(await host.output("private", spec)).toBe("localhost/private:1\n");
  });
});

/** Serves one image as static files, behind a password. Returns the image's name. */
async function startPrivateRegistry(): Promise<string> {
  await createImage("localhost/private:1");
  const write = (path: string, content: string | Uint8Array): void => {
    mkdirSync(dirname(join(host.machine.root, path)), { recursive: true });
    writeFileSync(join(host.machine.root, path), content);
  };
  await host.sh("podman push localhost/private:1 oci:/tmp/layout; podman rmi localhost/private:1");
  const read = (path: string): Buffer => readFileSync(join(host.machine.root, "tmp/layout", path));
  const [{ digest }] = JSON.parse(read("index.json").toString()).manifests;
  const blob = (id: string): Buffer => read(`blobs/${id.replace(":", "/")}`);
  const { config, layers } = JSON.parse(blob(digest).toString());
  for (const part of [config, ...layers])
    write(`tmp/registry/v2/private/blobs/${part.digest}`, blob(part.digest));
  // httpd takes the content type from the extension, so the tag has one.
  write("tmp/registry/v2/private/manifests/1.oci", blob(digest));
  write("tmp/registry/v2/index.html", "{}");
  write("tmp/httpd.conf", "/:user:secret\n.oci:application/vnd.oci.image.manifest.v1+json\n");
  write(
    "etc/containers/registries.conf.d/private.conf",
    '[[registry]]\nlocation = "localhost:5000"\ninsecure = true\n',
  );
  await host.sh(
    "systemd-run --service-type=forking busybox httpd -p 127.0.0.1:5000 -h /tmp/registry -c /tmp/httpd.conf",
  );
  return "localhost:5000/private:1.oci";
}
