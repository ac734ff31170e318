/**
 * Boots a real systemd and its bus as PID 1 of new namespaces. It is isolated from the host's init
 * system.
 */

import { existsSync } from "node:fs";
import { mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { ServerProcess } from "../run/server-process.ts";
import { mark } from "../run/sweep.ts";
import { until } from "../run/until.ts";
import { openWorkspace, type Workspace } from "../run/workspace.ts";
import { type ProgramResult, runProgram } from "../servers/run-program.ts";
import { bootScript } from "./boot-script.ts";
import { currentTree } from "./current-tree.ts";
import { podmanTree } from "./podman-tree.ts";
import { controlGroupRoot, makeControlGroup, removeControlGroup } from "./control-groups.ts";

/** A running systemd. Closing it leaves nothing behind. */
export interface SystemdMachine extends AsyncDisposable {
  /**
   * Its root directory as this process sees it; the bus is at `${root}/run/dbus/system_bus_socket`.
   * It changes at a reboot.
   */
  readonly root: string;
  /** The ID of its init process, as seen from this process. */
  readonly pid: number;
  /** Runs a program inside, as root: `machine.run("systemctl", "start", "web.service")`. */
  run(file: string, ...args: readonly string[]): Promise<ProgramResult>;
  /**
   * Kills all its processes at once, as a power loss would, and boots it again with the same
   * /etc/systemd/system and /var/lib/engenho.
   */
  reboot(): Promise<void>;
  /** Idempotent. */
  close(): Promise<void>;
}

/** Which machine to boot. */
export interface SystemdOptions {
  /**
   * Whether it has podman, with an image of busybox, `localhost/busybox:1`. Debian's packages are
   * unpacked for it, and nothing is installed. Default false.
   */
  readonly podman?: boolean;
  /** Whether it has a running docker, with the same image. Default false. */
  readonly docker?: boolean;
  /**
   * Whether it has the systemd and podman of Debian's next release, instead of the host's systemd
   * and files. A machine with docker never has. Default: true if `ENGENHO_SYSTEMD` is `current`.
   */
  readonly current?: boolean;
  /**
   * Absolute paths of directories that it must see, read-only, even if they are in /tmp or on
   * another filesystem. Default: none.
   */
  readonly shared?: readonly string[];
}

/**
 * Returns the reason why such a machine cannot be booted here, or undefined if it can. Downloads
 * the packages that it needs.
 */
export async function systemdProblem(options: SystemdOptions = {}): Promise<string | undefined> {
  const programs = ["/lib/systemd/systemd", "/usr/bin/dbus-daemon", "/usr/bin/unshare"];
  const missing = programs.filter((path) => !existsSync(path));
  if (missing.length > 0) return `${missing.join(", ")} is missing (apt-get install systemd dbus)`;
  if (process.getuid?.() !== 0) return "a systemd in namespaces needs root";
  if ((await controlGroupRoot()) === undefined)
    return "a systemd in namespaces needs cgroup2 mounted";
  return await treesOf(options).then(
    () => undefined,
    (error: unknown) => `cannot download the machine's packages: ${String(error)}`,
  );
}

/** The tree of the machine's root directory, and that of its extra files, which may be empty. */
async function treesOf(options: SystemdOptions): Promise<readonly [base: string, over: string]> {
  const { podman = false, docker = false } = options;
  const { current = process.env["ENGENHO_SYSTEMD"] === "current" } = options;
  if (current && !docker) return [await currentTree(), ""];
  return ["/", podman || docker ? await podmanTree() : ""];
}

/**
 * Boots a systemd and resolves when it has started its units, in about a second. It stops when it
 * is closed, or when this process exits or is killed. Any number of them may run at once.
 *
 * @example
 * await using machine = await startSystemd();
 * await machine.run("systemctl", "status");
 *
 * @throws Error With the end of its log.
 */
export async function startSystemd(options: SystemdOptions = {}): Promise<SystemdMachine> {
  const workspace = await openWorkspace();
  try {
    await mkdir(join(workspace.directory, "units"));
    await mkdir(join(workspace.directory, "state"));
    let booted = await boot(workspace, options);
    return {
      get root() {
        return treeOf(booted.pid);
      },
      get pid() {
        return booted.pid;
      },
      run: (file, ...args) => runInside(booted.pid, file, args),
      async reboot() {
        await removeControlGroup(workspace.directory);
        await booted.process.ended;
        booted = await boot(workspace, options);
      },
      close: () => workspace.close(),
      [Symbol.asyncDispose]: () => workspace.close(),
    };
  } catch (error) {
    await workspace.close();
    throw error;
  }
}

interface Booted {
  readonly process: ServerProcess;
  readonly pid: number;
}

async function boot(workspace: Workspace, options: SystemdOptions): Promise<Booted> {
  const runtimes = (["podman", "docker"] as const).filter((name) => options[name]);
  const trees = await treesOf(options);
  const { directory } = workspace;
  const group = await makeControlGroup(directory);
  // Join the control group first, so that it becomes the root of the new cgroup namespace.
  const enter = 'echo $$ >"$1/cgroup.procs"; shift; exec "$@"';
  const namespaces = ["--fork", "--kill-child", "--pid", "--mount", "--cgroup", "--uts", "--ipc"];
  const joinGroup = ["-c", enter, "sh", group];
  const unshare = ["setsid", "unshare", ...namespaces, "--net"];
  const init = [
    "sh",
    "-c",
    bootScript,
    "sh",
    directory,
    `${mark}=${directory}`,
    ...trees,
    ...(options.shared ?? []),
  ];
  const process = await workspace.start("systemd", "sh", [...joinGroup, ...unshare, ...init]);
  const pid = await until(
    () => `systemd to boot: ${workspace.endOfLog("systemd")}`,
    async () => {
      if (!process.running)
        throw new Error(`systemd has not booted: ${workspace.endOfLog("systemd")}`);
      const children = await readFile(`/proc/${process.pid}/task/${process.pid}/children`, "utf8");
      const found = Number(children.trim());
      return found > 0 && existsSync(join(treeOf(found), "run/dbus/system_bus_socket"))
        ? found
        : undefined;
    },
    120_000,
  );
  const { output } = await runInside(pid, "systemctl", ["is-system-running", "--wait"]);
  if (!/^(running|degraded)$/m.test(output)) throw new Error(`systemd is ${output.trim()}`);
  if (options.docker) await runInside(pid, "systemctl", ["start", "docker"]);
  for (const runtime of runtimes) {
    const made = await runInside(pid, "make-busybox-image", [runtime]);
    if (made.code !== 0) throw new Error(`${runtime} does not work: ${made.complaint}`);
  }
  return { process, pid };
}

function treeOf(pid: number): string {
  return `/proc/${pid}/root`;
}

function runInside(pid: number, file: string, args: readonly string[]): Promise<ProgramResult> {
  const environment = ["PATH=/usr/sbin:/usr/bin:/sbin:/bin", "HOME=/root", "TERM=dumb"];
  return runProgram("nsenter", [...entering(pid), "env", "-i", ...environment, file, ...args], {
    timeoutMs: 120_000,
  });
}

function entering(pid: number): readonly string[] {
  return [`--target=${pid}`, "--mount", "--pid", "--uts", "--ipc", "--net", "--cgroup"];
}
