/** A Pod removes only its own containers. */

import { describe, expect, test } from "vitest";
import { eventually, image, PodHost, refOf, runtimes, shell } from "./pod-support.ts";
import { lookForSystemd } from "./support.ts";

const problem = await lookForSystemd(true);
const sleeps = { containers: [shell("exec sleep 999")] };

describe.skipIf(problem !== undefined).each(runtimes)("with %s, a Pod", (runtime) => {
  const host = new PodHost(problem, runtime);
  const untilBlocked = (name: string): Promise<void> =>
    eventually(async () => expect((await host.status(name)).message).toContain("another owner"));

  test("waits while another owner has its names, and its delete leaves them", async () => {
    const sandbox =
      runtime === "podman"
        ? "podman pod create --name=default_first"
        : `docker create --name=default_first --ipc=shareable ${image}`;
    await host.must(`${sandbox}; ${runtime} create --name=default_second_main ${image}`);
    const theirs = await host.must(`${runtime} ps --all --quiet`);
    const names = ["first", "second"];
    for (const name of names) await host.apply(name, sleeps);
    for (const name of names) await untilBlocked(name);
    for (const name of names) await host.store.delete(refOf(name));
    expect(await host.must(`${runtime} ps --all --quiet`)).toBe(theirs);

    await host.apply("second", { ...sleeps, restartPolicy: "Never" });
    await untilBlocked("second");
    await host.must(`${runtime} rename default_second_main theirs`);
    await host.untilReady("second");
    await host.store.delete(refOf("second"));
  });

  test.for(["labelled", "unlabelled"])("replaces what a crash left of it: %s", async (name) => {
    // The wrapper starts containers as earlier releases did, and then removes none.
    const wrapper = `/usr/local/bin/${runtime}`;
    await host.must(`mkdir -p /usr/local/bin; cat >${wrapper} <<'END'
#!/bin/sh
case " $* " in *" rm "*) test -e /run/crash && exit ;; esac
for word; do
  shift
  case $word in --label=*unlabelled) ;; *) set -- "$@" "$word" ;; esac
done
exec /usr/bin/${runtime} "$@"
END
chmod +x ${wrapper}`);
    await host.apply(name, sleeps);
    await host.untilReady(name);
    if (name === "unlabelled")
      await host.must("rm /var/lib/engenho/pods/default_unlabelled.service/_state/labelled");
    await host.must(`touch /run/crash; systemctl stop default_${name}; rm /run/crash ${wrapper}`);
    const containers = `${runtime} ps --all --quiet --filter name=default_${name}`;
    expect((await host.must(containers)).split("\n")).toHaveLength(2);

    await host.must(`systemctl start default_${name}`);
    await host.untilReady(name);
    await host.store.delete(refOf(name));
    expect(await host.must(containers)).toBe("");
  });
});
