/** What `engenho apply` and kubectl may do to a Pod that systemd runs. */

import { kubectl, serverForTests, systemdProblem } from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import { PodHost } from "./pod-host.ts";

const client = await serverForTests(kubectl);
const problem = await systemdProblem({ podman: true });
if (problem !== undefined && process.env["CI"] === "true") throw new Error(problem);
if (problem !== undefined) console.warn(`testbed: SKIPPED systemd: ${problem}`);

const image = "localhost/busybox:1";
const apply = "engenho apply --store systemd:pods -f";

/** Each run adds a line to the file with the Pod's name in /srv/runs. */
function pod(name: string, script: string, spec: object = {}, labels: object = {}): string {
  const command = ["sh", "-c", `echo >>/runs/${name}; ${script}`];
  const volumeMounts = [{ name: "runs", mountPath: "/runs" }];
  return JSON.stringify({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name, labels },
    spec: {
      terminationGracePeriodSeconds: 0,
      volumes: [{ name: "runs", hostPath: { path: "/srv/runs" } }],
      containers: [{ name: "main", image, command, volumeMounts }],
      ...spec,
    },
  });
}

const boot = (): Promise<PodHost> => PodHost.boot(client === undefined ? [] : [client]);

function untilRuns(host: PodHost, name: string, count: number): Promise<string> {
  return host.shows(`wc -l </srv/runs/${name}`, new RegExp(`^${count}$`));
}

describe.skipIf(!client || problem !== undefined)("a Pod", { timeout: 600_000 }, () => {
  test("that was disabled runs after engenho apply, and not after another client's write", async () => {
    const host = await boot();
    await host.write("/tmp/web.json", pod("web", "exec sleep 999"));
    await host.write("/tmp/labelled.json", pod("web", "exec sleep 999", {}, { a: "b" }));
    await host.run(`${apply} /tmp/web.json`);
    await untilRuns(host, "web", 1);

    await host.run("systemctl disable --now default_web");
    expect(await host.run(`${apply} /tmp/web.json`)).toMatch(/it is disabled.*web unchanged/s);
    await untilRuns(host, "web", 2);
    await host.run("systemctl disable --now default_web");
    expect(await host.run(`${apply} /tmp/labelled.json`)).toMatch(/it is disabled.*configured/s);
    await untilRuns(host, "web", 3);
    expect(await host.run(`${apply} /tmp/labelled.json`)).toBe("pod/web unchanged");

    await host.run("systemctl disable --now default_web");
    await host.serve();
    await host.run("kubectl label pod web c=d; kubectl apply --server-side -f /tmp/labelled.json");
    expect((await host.attempt("systemctl is-enabled default_web")).output).toBe("disabled");
    await untilRuns(host, "web", 3);
  });

  test("that was exported after its end runs again only if it is changed or replaced", async () => {
    const host = await boot();
    const once = { restartPolicy: "Never" };
    await host.write("/tmp/good.json", pod("good", "true", once));
    await host.write("/tmp/bad.json", pod("bad", "false", once));
    await host.run(`${apply} /tmp/good.json,/tmp/bad.json`);
    const get = "engenho get --store systemd:pods pods";
    const phases = `${get} -o yaml | grep 'phase:' | xargs`;
    await host.shows(phases, /^phase: Failed phase: Succeeded$/);
    await host.run(`${get} -o yaml >/tmp/export.yaml; ${get} good -o yaml >/tmp/good.yaml`);
    await host.run("engenho delete --store systemd:pods pods good bad");

    expect((await host.run(`${apply} /tmp/export.yaml`)).match(/does not run/g)).toHaveLength(2);
    // A boot starts every enabled unit.
    await host.run(`${apply} /tmp/good.json; systemctl start default_good default_bad`);
    expect(await host.run(phases)).toBe("phase: Failed phase: Succeeded");
    expect(await host.run("systemctl list-jobs --no-legend; cat /srv/runs/* | wc -l")).toBe("2");

    await host.write("/tmp/bad.json", pod("bad", "true", once));
    await host.run(`${apply} /tmp/bad.json`);
    await untilRuns(host, "bad", 2);
    await host.run(`engenho delete --store systemd:pods pods good; ${apply} /tmp/good.json`);
    await untilRuns(host, "good", 2);
    await host.serve();
    await host.run("kubectl replace --force -f /tmp/good.yaml");
    await untilRuns(host, "good", 3);
  });

  test("is not replaced by a patch that would empty its emptyDir or repeat its work", async () => {
    const host = await boot();
    const volumes = [{ name: "runs", hostPath: { path: "/srv/runs" } }, { name: "scratch" }];
    const pods = [
      pod("cache", "exec sleep 999", { volumes }),
      pod("plain", "exec sleep 999"),
      pod("job", "true", { restartPolicy: "Never" }),
    ];
    await host.write("/tmp/pods.json", pods.join("\n"));
    await host.run("podman tag localhost/busybox:1 localhost/busybox:2");
    await host.serve();
    await host.run("kubectl create -f /tmp/pods.json");
    await host.shows("kubectl get pods --no-headers | xargs", /Running.*Completed.*Running/);

    const change = [{ op: "add", path: "/spec/containers/0/env", value: [{ name: "A" }] }];
    const patch = (name: string): string =>
      `kubectl patch pod ${name} --type=json -p '${JSON.stringify(change)}'`;
    const setImage = (name: string): string =>
      `kubectl set image pod/${name} main=localhost/busybox:2`;
    for (const command of [patch("cache"), patch("job"), setImage("job")])
      expect(await host.attempt(command), command).toEqual({
        code: 1,
        output: expect.stringContaining("kubectl replace --force"),
      });
    expect(await host.run("cat /srv/runs/* | wc -l")).toBe("3");

    await host.run(`kubectl label pods --all a=b; ${setImage("cache")} && ${patch("plain")}`);
    await untilRuns(host, "cache", 2);
    await untilRuns(host, "plain", 2);
    await untilRuns(host, "job", 1);
    await host.run("systemctl stop serve");
    await host.write("/tmp/cache.json", pod("cache", "exec sleep 998", { volumes }));
    await host.run(`${apply} /tmp/cache.json`);
    await untilRuns(host, "cache", 3);
  });
});
