/**
 * The systemd backend on a systemd in namespaces, compared with writing unit files and calling
 * systemd directly.
 */

import { randomUUID } from "node:crypto";
import { rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createSupervisedBackend, createSystemdBackend } from "@engenho/backend-systemd";
import { replaceFile } from "@engenho/sdk/files";
import { startSystemd, type SystemdMachine, systemdProblem } from "@engenho/testbed";
import dbus from "dbus-native";
import { callAll } from "@engenho/sdk/internal";
import type { BenchCase, Contestant } from "../src/bench-case.ts";

const problem = await systemdProblem({ podman: true });
if (problem !== undefined) console.warn(`SKIPPED systemd: ${problem}`);

/** Started when the first case needs it. It exits with this process. */
let started: Promise<SystemdMachine> | undefined;
const machine = (): Promise<SystemdMachine> => (started ??= startSystemd());

const content = { ExecStart: "/bin/sleep infinity" };
const unitText = `[Service]\nExecStart=${content.ExecStart}\n[Install]\nWantedBy=multi-user.target\n`;

/** Returns unused unit names. */
const freshNames = (count: number): readonly string[] =>
  Array.from({ length: count }, () => `bench-${randomUUID()}`);

function applying(clients: number, texts: "equal" | "different"): Contestant {
  return {
    name: "systemd backend",
    note: "runs systemd-analyze once for each text, or once for a batch of concurrent applies",
    open: async (operations) => {
      const { root } = await machine();
      const directory = join(tmpdir(), `engenho-${randomUUID()}`);
      const store = await createSystemdBackend({ root, directory });
      let names: readonly string[] = [];
      const apply = (name: string): Promise<unknown> => {
        const Service = texts === "equal" ? content : { ...content, SyslogIdentifier: name };
        const spec = { Service, Install: { WantedBy: "multi-user.target" } };
        const type = { apiVersion: "systemd.engenho.dev/v1", kind: "Service" };
        const manifest = JSON.stringify({ ...type, metadata: { name }, spec });
        return store.apply("json", new TextEncoder().encode(manifest));
      };
      return {
        before: () => void (names = freshNames(operations)),
        run: () => callAll(names, clients, apply),
        after: () => stop(names),
        close: async () => {
          await store.close();
          rmSync(directory, { recursive: true });
        },
      };
    },
  };
}

const starting: Contestant = {
  name: "a durable file and StartUnit",
  note: "does not enable the unit or check it first",
  open: async (operations) => {
    const { root } = await machine();
    const bus = dbus.createClient({ socket: join(root, "run/dbus/system_bus_socket") });
    let names: readonly string[] = [];
    const start = async (name: string): Promise<void> => {
      await replaceFile(unitFile(root, name), Buffer.from(unitText));
      await bus.invoke({
        destination: "org.freedesktop.systemd1",
        path: "/org/freedesktop/systemd1",
        interface: "org.freedesktop.systemd1.Manager",
        member: "StartUnit",
        signature: "ss",
        body: [`${name}.service`, "replace"],
      });
    };
    return {
      before: () => void (names = freshNames(operations)),
      run: () => callAll(names, 1, start),
      after: () => stop(names),
      close: () => bus.connection.end(),
    };
  },
};

const systemctl: Contestant = {
  name: "systemctl start",
  note: "starts all units in one call, with their files already written",
  open: async (operations) => {
    const systemd = await machine();
    let names: readonly string[] = [];
    return {
      async before() {
        names = freshNames(operations);
        for (const name of names)
          await replaceFile(unitFile(systemd.root, name), Buffer.from(unitText));
      },
      run: () => systemd.run("systemctl", "start", ...names),
      after: () => stop(names),
    };
  },
};

/** Both containers of the pod are web servers, so that a client can tell when each is back. */
const reviving: Contestant = {
  name: "supervised backend",
  note: "is timed from kill -9 of a container until its port responds again; 0.5 s of that is RestartSec",
  open: async () => {
    const host = await startSystemd({ podman: true });
    const store = await createSupervisedBackend({ root: host.root });
    const apply = (kind: string, fields: object): Promise<unknown> => {
      const manifest = { apiVersion: "v1", kind, metadata: { name: "web" }, ...fields };
      return store.apply("json", Buffer.from(JSON.stringify(manifest)));
    };
    const image = "localhost/busybox:1";
    // Each round kills another container, because only a container's first restart has no back-off.
    const ports = Array.from({ length: rounds.full }, (_, index) => 8080 + index);
    const containers = ports.map((port) => ({
      name: `port${port}`,
      image,
      command: ["httpd", "-f", "-p", `${port}`, "-h", "/www"],
      ports: [{ containerPort: port, hostPort: port }],
      env: [{ name: "TOKEN", valueFrom: { secretKeyRef: { name: "web", key: "token" } } }],
      volumeMounts: [{ name: "www", mountPath: "/www" }],
      livenessProbe: { exec: { command: ["true"] } },
    }));
    const initContainers = [{ name: "first", image, command: ["true"] }];
    const volumes = [{ name: "www", configMap: { name: "web" } }];
    await apply("ConfigMap", { data: { "index.html": "hello" } });
    await apply("Secret", { stringData: { token: "secret" } });
    await apply("Pod", { spec: { initContainers, containers, volumes } });

    const shell = async (script: string): Promise<string> => {
      const { code, output, complaint } = await host.run("sh", "-ec", script);
      if (code !== 0) throw new Error(complaint);
      return output.trim();
    };
    let port = 8079;
    let pid = "";
    const answered = () =>
      `until timeout 10 busybox wget -qO/dev/null 127.0.0.1:${port}; do sleep 0.02; done`;
    return {
      async before() {
        port += 1;
        pid = await shell(
          `${answered()}; podman inspect -f {{.State.Pid}} default_web_port${port}`,
        );
      },
      run: () => shell(`kill -9 ${pid}; sleep 0.1; ${answered()}`),
      close: () => store.close().then(() => host.close()),
    };
  },
};

function unitFile(root: string, name: string): string {
  return join(root, "etc/systemd/system", `${name}.service`);
}

/** Stops and removes units, because leftovers would slow the next round. */
async function stop(names: readonly string[]): Promise<void> {
  const systemd = await machine();
  await systemd.run("systemctl", "disable", "--now", "--quiet", ...names);
  for (const name of names) rmSync(unitFile(systemd.root, name), { force: true });
}

const rounds = { full: 5, small: 3, tiny: 1 };

export const cases: readonly BenchCase[] =
  problem !== undefined
    ? []
    : [
        {
          name: "applies of a service that starts, 1 client",
          measures: "rate",
          unit: "applies/s",
          operations: { full: 100, small: 30, tiny: 3 },
          rounds,
          subject: applying(1, "equal"),
          floor: starting,
        },
        {
          name: "applies of services with different texts, 1 client",
          measures: "rate",
          unit: "applies/s",
          operations: { full: 100, small: 30, tiny: 3 },
          rounds,
          subject: applying(1, "different"),
          floor: starting,
        },
        {
          name: "100 services applied at once",
          measures: "seconds",
          operations: { full: 100, small: 100, tiny: 5 },
          rounds,
          subject: applying(100, "equal"),
          floor: systemctl,
        },
        {
          name: "100 services with different texts applied at once",
          measures: "seconds",
          operations: { full: 100, small: 100, tiny: 5 },
          rounds,
          subject: applying(100, "different"),
          floor: systemctl,
        },
        {
          name: "restart of a killed container in a pod",
          measures: "seconds",
          operations: { full: 1, small: 1, tiny: 1 },
          rounds,
          subject: reviving,
        },
      ];
