/**
 * A test machine with systemd and podman, on which the command, kubectl and kube-controller-manager
 * run as a user runs them.
 */

import { symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { binFlags, type FoundServer, startSystemd, type SystemdMachine } from "@engenho/testbed";
import { onTestFinished, vi } from "vitest";
import { bin } from "./support.ts";

const repository = join(import.meta.dirname, "../../..");
/** In /run, so that a reboot removes it. */
const programs = "/run/programs";

export class PodHost {
  readonly #machine: SystemdMachine;
  readonly #servers: readonly FoundServer[];
  #kubeconfig = "";

  constructor(machine: SystemdMachine, servers: readonly FoundServer[]) {
    this.#machine = machine;
    this.#servers = servers;
  }

  /** The machine stops when the test ends. */
  static async boot(servers: readonly FoundServer[]): Promise<PodHost> {
    const paths = [process.execPath, ...servers.map(({ path }) => path)];
    const machine = await startSystemd({
      podman: true,
      shared: [repository, ...paths.map(dirname)],
    });
    onTestFinished(async ({ task }) => {
      if (task.result?.state === "fail")
        console.error((await machine.run("journalctl", "--lines=150")).output);
      await machine.close();
    });
    const host = new PodHost(machine, servers);
    await host.#install();
    return host;
  }

  /** Cuts the power, and boots as far as a normal host does. */
  async reboot(): Promise<void> {
    await this.#machine.reboot();
    await this.#install();
    await this.run("systemctl start --no-block multi-user.target");
  }

  /** Runs a shell command, and returns its exit code and all of its output. */
  async attempt(command: string): Promise<{ readonly code: unknown; readonly output: string }> {
    const script = `export PATH=${programs}:$PATH KUBECONFIG=${this.#kubeconfig} KUBECACHEDIR=/tmp/cache; exec 2>&1; ${command}`;
    const { code, output } = await this.#machine.run("sh", "-c", script);
    return { code, output: output.trim() };
  }

  /** Like `attempt`, for a command that must succeed. */
  async run(command: string): Promise<string> {
    const { code, output } = await this.attempt(command);
    if (code !== 0) throw new Error(`${command} failed:\n${output}`);
    return output;
  }

  /** Repeats a command until its output matches, and returns the pattern's first group. */
  shows(command: string, pattern: RegExp): Promise<string> {
    const match = async (): Promise<string> => {
      const { output } = await this.attempt(command);
      const found = pattern.exec(output);
      if (found === null) throw new Error(`${command} does not show ${pattern}:\n${output}`);
      return found[1] ?? "";
    };
    return vi.waitFor(match, { timeout: 120_000, interval: 500 });
  }

  async write(path: string, text: string): Promise<void> {
    await writeFile(join(this.#machine.root, path), text);
  }

  /** Starts `engenho serve`, and gives later commands the kubeconfig that it prints. */
  async serve(): Promise<void> {
    await this.#startUnit("serve", "engenho serve systemd:pods --secure");
    this.#kubeconfig = await this.#printedByServe(/^export KUBECONFIG=(.+)$/m);
  }

  /** Runs the command for the controllers exactly as `engenho serve` prints it. */
  async startControllers(): Promise<void> {
    await this.#startUnit(
      "controllers",
      await this.#printedByServe(/^(kube-controller-manager .+)$/m),
    );
  }

  #printedByServe(pattern: RegExp): Promise<string> {
    return this.shows("cat /tmp/serve.log", pattern);
  }

  async #startUnit(name: string, command: string): Promise<void> {
    await this.write(`/tmp/${name}.sh`, `${command} 2>&1 | tee /tmp/${name}.log\n`);
    await this.run(`systemd-run --unit=${name} --setenv=PATH="$PATH" sh /tmp/${name}.sh`);
  }

  async #install(): Promise<void> {
    await this.run(`mkdir ${programs}`);
    for (const { name, path } of this.#servers)
      await symlink(path, join(this.#machine.root, programs, name));
    const script = `#!/bin/sh\nexec "${process.execPath}" ${binFlags.join(" ")} "${bin}" "$@"\n`;
    await writeFile(join(this.#machine.root, programs, "engenho"), script, { mode: 0o755 });
  }
}
