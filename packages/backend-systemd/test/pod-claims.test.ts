/** The claims of a Pod keep their data: in a prune, on a device, and with a subPath. */

import { describe, expect, test } from "vitest";
import { eventually, PodHost, refOf, runtimes, shell } from "./pod-support.ts";
import { lookForSystemd } from "./support.ts";

const problem = await lookForSystemd(true);

function withClaim(claimName: string, script: string, mount: object = { subPath: "db" }) {
  const volumeMounts = [{ name: "data", mountPath: "/data", ...mount }];
  return {
    volumes: [{ name: "data", persistentVolumeClaim: { claimName } }],
    containers: [shell(script, { volumeMounts })],
  };
}

describe.skipIf(problem !== undefined).each(runtimes)("with %s", (runtime) => {
  const host = new PodHost(problem, runtime);
  const must = (command: string): Promise<string> => host.must(command);
  const directoryOf = (claim: string): Promise<string> =>
    must(`${runtime} volume inspect --format '{{.Mountpoint}}' default_${claim}`);

  test("a claim survives every prune while its Pod runs, and can be removed afterwards", async () => {
    await host.apply("db", withClaim("rows", "echo kept >/data/row; ls /; exec sleep 999"));
    await host.apply("crashing", withClaim("whole", "echo kept >/data/row; exit 1", {}));
    await host.untilReady("db");
    await eventually(async () =>
      expect((await host.container("crashing"))?.state.waiting?.reason).toBe("CrashLoopBackOff"),
    );
    const [rows, whole] = [await directoryOf("rows"), await directoryOf("whole")];

    const prunes = ["container prune", "volume prune", "system prune --volumes"];
    for (const prune of runtime === "podman" ? ["pod prune", ...prunes] : prunes)
      await must(`${runtime} ${prune} --force`);
    expect(await must(`cat ${rows}/db/row ${whole}/row`)).toBe("kept\nkept");
    // The container sees only its subPath.
    expect(await host.exec("db", "grep /_data /proc/self/mountinfo | cut -d' ' -f5")).toBe(
      "/data\n",
    );

    for (const name of ["db", "crashing"]) await host.store.delete(refOf(name));
    expect(await must(`stat -c '%u:%g %a' ${rows} ${whole}`)).toBe("0:0 777\n0:0 777");
    expect(await must(`${runtime} ps --all --quiet`)).toBe("");
    await must(`${runtime} volume rm default_rows default_whole`);
  });

  const prune = (): Promise<string> => must(`${runtime} volume prune --force`);
  const writes = "echo kept >/data/row; exec sleep 999";

  test("a claim survives a prune while its Pod is stopped, finished or being replaced", async () => {
    await host.output("done", withClaim("done", "echo kept >/data/row"));
    for (const name of ["stopped", "changed"]) await host.apply(name, withClaim(name, writes));
    const names = ["done", "stopped", "changed"];
    for (const name of names.slice(1)) await host.untilReady(name);
    const rows = (await Promise.all(names.map(directoryOf))).map((path) => `${path}/db/row`);
    await eventually(async () => void (await must(`cat ${rows.join(" ")}`)));
    await must("systemctl stop default_stopped default_done");
    const { volumes, containers } = withClaim("changed", writes);
    const missing = { name: "settings", configMap: { name: "missing" } };
    await host.apply("changed", { containers, volumes: [...volumes, missing] });

    await prune();
    if (runtime === "podman") await must("podman system prune --volumes --force");
    expect(await must(`cat ${rows.join(" ")}`)).toBe("kept\nkept\nkept");
    for (const name of names) await host.store.delete(refOf(name));
    await prune();
    expect(await must(`${runtime} ps --all --quiet; ${runtime} volume ls --quiet`)).toBe("");
  });

  test("an open protects the claim of a Pod without a holder, and restarts nothing", async () => {
    await host.apply("old", withClaim("old", writes));
    await host.untilReady("old");
    const row = `${await directoryOf("old")}/db/row`;
    const run = (): Promise<string> => must("systemctl show -p InvocationID default_old_main");
    const before = await run();
    const removeHolder = `${runtime === "podman" ? "podman pod" : "docker"} rm default_old__claims`;
    // This is how an earlier release left the Pod.
    await must(`${removeHolder}; rm /var/lib/engenho/held-claims/default_old`);
    await host.open();
    await must(removeHolder);
    await host.open(true);
    expect(await must(`${runtime} ps --all --quiet --filter name=__claims`)).toBe("");
    await host.open();
    expect(await run()).toBe(before);
    await must("systemctl stop default_old");
    await prune();
    expect(await must(`cat ${row}`)).toBe("kept");

    // A spec without the claim frees it.
    await host.apply("old", { containers: [shell("exec sleep 999")] });
    await must(`${runtime} volume rm default_old`);
    await host.store.delete(refOf("old"));
  });

  async function createOnDevice(claim: string): Promise<string> {
    const options = `-o type=none -o o=bind -o device=/srv/${claim}`;
    await must(`mkdir -p /srv/${claim}; ${runtime} volume create ${options} default_${claim}`);
    return await directoryOf(claim);
  }

  test("a subPath of a volume on a device is written to the device", async () => {
    const directory = await createOnDevice("disk");
    const securityContext = { runAsUser: 7, fsGroup: 8 };
    await host.output("writer", { ...withClaim("disk", "echo new >/data/row"), securityContext });
    await host.store.delete(refOf("writer"));
    expect(await must("cat /srv/disk/db/row")).toBe("new");
    expect(await must(`ls -A ${directory}; ${runtime} ps --all --quiet`)).toBe("");
  });

  test.for([
    ["part", { subPath: "db" }, "cat /data/*"],
    ["all", {}, "cat /data/db/*"],
  ] as const)(
    "files below a device's mount point are moved before a start, and replace none: %s",
    async ([claim, mount, script]) => {
      const directory = await createOnDevice(claim);
      await must(`mkdir ${directory}/db /srv/${claim}/db`);
      await must(`echo earlier >${directory}/db/row; echo device >/srv/${claim}/db/row`);
      await host.apply(claim, { ...withClaim(claim, script, mount), restartPolicy: "Never" });
      let command = "";
      await eventually(async () => {
        const { message = "" } = (await host.container(claim))?.state.waiting ?? {};
        expect(message).toContain("move-hidden-files");
        command = message.slice(message.indexOf("bash "));
      });
      expect(await must(`! ${command}`)).toContain("already has db/row");
      expect(await must(`ls /srv/${claim}/db; cat /srv/${claim}/db/row`)).toBe("row\ndevice");
      await must(`mv /srv/${claim}/db/row /srv/${claim}/db/row.old`);
      await must(command);
      await eventually(async () => expect((await host.status(claim)).phase).toBe("Succeeded"));
      expect(await host.logs(claim, { follow: true })).toBe("earlier\ndevice\n");
      await host.store.delete(refOf(claim));
      expect(await must(`ls -A ${directory}; ${runtime} volume rm default_${claim} >&2`)).toBe("");
    },
  );

  test.for(["directory", "file"])(
    "a subPath that becomes a link while its container starts stays in the volume: %s",
    async (name) => {
      await must(`${runtime} volume create default_${name}`);
      const directory = await directoryOf(name);
      await must(`mkdir -p ${directory}/db /srv/decoy /usr/local/bin
echo inside >${directory}/db/row; echo outside >/srv/decoy/row`);
      // The wrapper does what another container of the volume could do at that moment.
      const wrapper = `/usr/local/bin/${runtime}`;
      await must(`cat >${wrapper} <<'END'
#!/bin/sh
case "$*" in *--name=default_${name}_main*) cd ${directory}; mv db moved; ln -s /srv/decoy db; cd / ;; esac
exec /usr/bin/${runtime} "$@"
END
chmod +x ${wrapper}`);
      const mount = name === "file" ? { subPath: "db/row", mountPath: "/data/row" } : undefined;
      const output = await host.output(name, withClaim(name, "cat /data/row", mount));
      expect(output).toBe("inside\n");
      await host.store.delete(refOf(name));
      await must(`rm ${wrapper}; test -L ${directory}/db`);
      expect(await must(`ls /run/engenho/sub-paths; cat ${directory}/moved/row`)).toBe("inside");
    },
  );

  if (runtime === "docker") return;

  test("podman's commands work on the pod of a Pod with a claim", async () => {
    await host.apply("whole", withClaim("part", "exec sleep 999"));
    await host.untilReady("whole");
    await must("podman pod start default_whole; podman kube generate default_whole");
    expect(await must("podman pod inspect --format '{{.State}}' default_whole")).toBe("Running");
    await host.store.delete(refOf("whole"));
  });

  test("a delete during the first start leaves no pod", async () => {
    await must(`mkdir -p /usr/local/bin; cat >/usr/local/bin/podman <<'END'
#!/bin/sh
/usr/bin/podman "$@" || exit
case "$*" in "pod create"*__claims*) touch /run/held; sleep 999 ;; esac
END
chmod +x /usr/local/bin/podman`);
    await host.apply("cut", withClaim("cut", "exec sleep 999"));
    await eventually(async () => void (await must("test -e /run/held")));
    await host.store.delete(refOf("cut"));
    await must("rm /usr/local/bin/podman; podman volume rm default_cut");
    expect(await must("podman pod ps --quiet")).toBe("");
  });

  test("a delete while podman starts the pod leaves no pod and no mount", async () => {
    // podman mounts the pod's shared memory before it records that it has done so. Its removal then
    // unmounts and deletes at once. With many mounts, the delete always comes too soon.
    await must(`mkdir -p /usr/local/bin; cat >/usr/local/bin/podman <<'END'
#!/bin/sh
[ "$1 $2" = "pod start" ] || exec /usr/bin/podman "$@"
directory=$(/usr/bin/podman container inspect --format '{{.StaticDir}}' "$3__infra")
for _ in $(seq 50); do mount -t tmpfs shm "$directory/shm"; done
touch /run/mounted; sleep 999
END
chmod +x /usr/local/bin/podman`);
    await host.apply("early", { containers: [shell("exec sleep 999")] });
    await eventually(async () => void (await must("test -e /run/mounted")));
    expect(await must("rm /usr/local/bin/podman; cat /proc/mounts")).toContain("/userdata/shm");
    await host.store.delete(refOf("early"));
    expect(await must("podman pod ps --quiet")).toBe("");
    expect(await must("cat /proc/mounts")).not.toContain("/userdata/shm");
  });
});
