/** Probes behave as a kubelet's do. */

import { describe, expect, test } from "vitest";
import { eventually, PodHost, shell } from "./pod-support.ts";
import { lookForSystemd } from "./support.ts";

const problem = await lookForSystemd(true);
const host = new PodHost(problem);

const often = { periodSeconds: 1, failureThreshold: 1 };
/** For probes that must not fail because the machine is busy. */
const patient = { ...often, timeoutSeconds: 60 };
const exec = (...command: string[]) => ({ exec: { command } });

const untilRestarted = (name: string) =>
  eventually(async () => expect((await host.container(name))?.restartCount).toBeGreaterThan(0));
const untilNotReady = (name: string) =>
  eventually(async () =>
    expect(await host.container(name)).toMatchObject({ ready: false, state: { running: {} } }),
  );

describe.skipIf(problem !== undefined).concurrent("a probe", () => {
  test("that times out has failed, and its process is killed", async () => {
    const readinessProbe = { ...exec("sh", "-c", "echo >>/tmp/calls; exec sleep 999"), ...often };
    await host.apply("slow", {
      containers: [shell("sleep 998", { livenessProbe: { ...exec("sleep", "999"), ...often } })],
    });
    await host.apply("leaky", { containers: [shell("sleep 998", { readinessProbe })] });
    await untilRestarted("slow");
    await eventually(async () =>
      expect(Number(await host.exec("leaky", "wc -l </tmp/calls"))).toBeGreaterThan(2),
    );
    expect(Number(await host.exec("leaky", "ps | grep -c '[s]leep 99[9]'"))).toBeLessThan(2);
  });

  test("of one word runs without a shell", async () => {
    const container = shell("rm /bin/sh; exec sleep 999", {
      readinessProbe: { ...exec("/bin/true"), ...patient, successThreshold: 3 },
    });
    await host.apply("bare", { containers: [container] });
    await host.untilReady("bare");
    expect(await host.container("bare")).toMatchObject({ restartCount: 0 });
  });

  test("waits for its initial delay, and stops the container with SIGTERM and a grace period", async () => {
    const script = "trap 'sleep 1; echo finished; exit 0' TERM; while true; do sleep 0.1; done";
    const livenessProbe = {
      ...exec("sh", "-c", "date +%s >/dev/termination-log; false"),
      ...patient,
      initialDelaySeconds: 10,
    };
    const spec = { restartPolicy: "OnFailure", terminationGracePeriodSeconds: 60 };
    await host.apply("delayed", { ...spec, containers: [shell(script, { livenessProbe })] });
    // It restarts although it exits with 0, because it was unhealthy.
    await untilRestarted("delayed");
    const ended = (await host.container("delayed"))?.lastState.terminated;
    expect(ended).toMatchObject({ exitCode: 0 });
    const probedAfterSeconds = Number(ended?.message) - Date.parse(ended?.startedAt ?? "") / 1_000;
    expect(probedAfterSeconds).toBeGreaterThanOrEqual(10);
    expect(await host.logs("delayed", { previous: true })).toBe("finished\n");
  });

  test("by HTTP decides readiness by the status code, and restarts nothing", async () => {
    const readinessProbe = { httpGet: { port: "web", path: "/is ready" }, ...patient };
    const fields = { readinessProbe, ports: [{ name: "web", containerPort: 81 }] };
    await host.apply("http", { containers: [shell("exec httpd -f -p 81 -h /tmp", fields)] });
    await untilNotReady("http");
    await host.exec("http", "echo >'/tmp/is ready'");
    await host.untilReady("http");
    await host.exec("http", "rm '/tmp/is ready'");
    await untilNotReady("http");
    const status = await host.status("http");
    expect(status.message).toBe("main: the readiness probe failed: HTTP status 404");
    expect(status.conditions).toContainEqual(
      expect.objectContaining({ type: "Ready", status: "False" }),
    );
    expect(status).toMatchObject({ phase: "Running", containerStatuses: [{ restartCount: 0 }] });
  });

  test("by HTTP follows redirects, except to another host", async () => {
    const redirect = String.raw`#!/bin/sh
printf 'Status: 302 Found\r\nlocation: %s\r\n\r\n' "$(sed "s/HOST/$HTTP_HOST/" /tmp/to)"`;
    const script = `cd /tmp; mkdir cgi-bin; echo "$0" >cgi-bin/go; chmod +x cgi-bin/go
      echo /missing >to; echo >found
      until [ -e listen ]; do sleep 0.1; done; exec httpd -f -p 81`;
    const readinessProbe = { httpGet: { port: 81, path: "/cgi-bin/go" }, ...patient };
    await host.apply("moved", {
      containers: [shell(script, { args: [redirect], readinessProbe })],
    });
    const expectFailure = (reason: string): Promise<void> =>
      eventually(async () => expect((await host.status("moved")).message).toContain(reason));
    await expectFailure("no connection");
    await host.exec("moved", "touch /tmp/listen");
    await expectFailure("HTTP status 404");
    for (const [good, bad, reason] of [
      ["../found?a=b#c", "go", "stopped after 10 redirects"],
      ["http://HOST/found", "//HOST/missing", "HTTP status 404"],
      // Nothing listens there, in the machine's own network.
      ["http://127.0.0.1:1/", "./../missing", "HTTP status 404"],
    ] as const) {
      await host.exec("moved", `echo '${good}' >/tmp/next; mv /tmp/next /tmp/to`);
      await host.untilReady("moved");
      await host.exec("moved", `echo '${bad}' >/tmp/next; mv /tmp/next /tmp/to`);
      await expectFailure(reason);
    }
  });

  test("by HTTP sends its headers", async () => {
    const httpHeaders = [
      { name: "X-Token", value: "a 'b' $c" },
      { name: "Host", value: "shop.example" },
    ];
    const readinessProbe = { httpGet: { port: 80, httpHeaders }, ...patient };
    await host.apply("headers", {
      containers: [shell("sleep 999 | nc -l -p 80; sleep 999", { readinessProbe })],
    });
    await eventually(async () => {
      expect(await host.logs("headers")).toMatch(
        /^GET \/ HTTP\/1.1\r\n.*X-Token: a 'b' \$c\r\nHost: shop.example\r\n/s,
      );
    });
  });

  test("by HTTPS accepts a self-signed certificate", async () => {
    await host.sh(
      "cd /tmp && openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=a -keyout key -out cert && systemd-run openssl s_server -accept 127.0.0.1:8443 -www -key /tmp/key -cert /tmp/cert",
    );
    const readinessProbe = {
      httpGet: { host: "127.0.0.1", port: 8_443, scheme: "HTTPS" },
      ...patient,
    };
    await host.apply("https", { containers: [shell("sleep 999", { readinessProbe })] });
    await host.untilReady("https");
    expect(await host.container("https")).toMatchObject({ ready: true });
  });

  test("by TCP restarts a container that no longer listens, but only after its startup probe", async () => {
    const probes = {
      startupProbe: { tcpSocket: { port: 80 }, ...patient, failureThreshold: 600 },
      livenessProbe: { tcpSocket: { port: 80 }, ...patient },
    };
    await host.apply("tcp", { containers: [shell("sleep 3; httpd; sleep 999", probes)] });
    await host.untilReady("tcp");
    expect(await host.container("tcp")).toMatchObject({ restartCount: 0, started: true });
    await host.exec("tcp", "kill $(pidof httpd)");
    await untilRestarted("tcp");
    const message = "the liveness probe failed: cannot connect to port 80";
    expect(await host.container("tcp")).toMatchObject({ lastState: { terminated: { message } } });
    await host.untilReady("tcp");
  });
});
