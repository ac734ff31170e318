/** Runs shell commands with kubectl in a temporary directory. */

import { spawn } from "node:child_process";
import { cp, mkdir, mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { masked } from "./mask.ts";

/** Generous, because the machine may be busy. */
const commandMs = 120_000;

export class Shell implements AsyncDisposable {
  readonly #home: string;
  /** The working directory, which holds a copy of the test manifests. */
  readonly directory: string;
  /** The environment, with the tested kubectl on PATH and its kubeconfig set. */
  readonly environment: NodeJS.ProcessEnv;

  private constructor(home: string, environment: NodeJS.ProcessEnv) {
    this.#home = home;
    this.directory = join(home, "work");
    this.environment = environment;
  }

  /** @param kubeconfig The kubeconfig's content, as JSON. */
  static async open(
    kubectl: string | undefined,
    kubeconfig: string,
    namespace?: string,
  ): Promise<Shell> {
    const home = await mkdtemp(join(tmpdir(), "engenho-kubectl-"));
    const work = join(home, "work");
    await cp(join(import.meta.dirname, "manifests"), work, { recursive: true });
    await mkdir(join(home, "bin"));
    if (kubectl !== undefined) await symlink(kubectl, join(home, "bin/kubectl"));
    const config = JSON.parse(kubeconfig);
    for (const { context } of config.contexts) context.namespace = namespace;
    await writeFile(join(home, "kubeconfig"), JSON.stringify(config), { mode: 0o600 });
    const path = `${join(home, "bin")}${delimiter}${process.env["PATH"]}`;
    // kubectl is short-lived, and would spend a quarter of its time on garbage collection.
    return new Shell(home, {
      GOGC: "800",
      PATH: path,
      HOME: home,
      KUBECONFIG: join(home, "kubeconfig"),
    });
  }

  /** Adds a program to PATH. */
  addProgram(name: string, path: string): Promise<void> {
    return symlink(path, join(this.#home, "bin", name));
  }

  /** Returns a command's output and exit code. */
  run(command: string, timeoutMs: number = commandMs): Promise<string> {
    return new Promise((resolve, reject) => {
      const child = spawn("sh", ["-c", `exec 2>&1; ${command}`], {
        cwd: this.directory,
        env: this.environment,
        stdio: ["ignore", "pipe", "inherit"],
        timeout: timeoutMs,
      });
      const parts: Buffer[] = [];
      child.stdout.on("data", (part: Buffer) => parts.push(part));
      child.once("error", reject);
      child.once("close", (code, signal) => {
        const end = signal === null ? `exit ${code}` : `ended by ${signal}`;
        resolve(`${Buffer.concat(parts).toString()}${end}\n`);
      });
    });
  }

  /** Like `run`, but masks what differs from run to run. */
  async masked(command: string): Promise<string> {
    return masked(await this.run(command));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await rm(this.#home, { recursive: true, force: true });
  }
}
