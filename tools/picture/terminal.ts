/** Runs a short journey with the real commands, and draws its output in docs/terminal.svg. */

import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findServer, kubectl } from "../../packages/testbed/src/index.ts";
import { drawTerminal, type Line } from "./draw-terminal.ts";

const repository = join(import.meta.dirname, "../..");
const directory = mkdtempSync(join(tmpdir(), "engenho-picture-"));
const engenho = [...process.execArgv, join(repository, "packages/cli/src/bin.ts")];
const kubectlPath = (await findServer(kubectl)).path;
const kubeconfig = join(directory, "kubeconfig");
const lines: Line[] = [];

/** Runs `kubectl …` or `engenho …`, whose words need no quotes. */
function run(command: string): void {
  const [name, ...args] = command.split(" ");
  const options = { cwd: directory, encoding: "utf8" } as const;
  const connection = ["--kubeconfig", kubeconfig, "--cache-dir", join(directory, "cache")];
  const { status, stdout, stderr } =
    name === "kubectl"
      ? spawnSync(kubectlPath, [...connection, ...args], options)
      : spawnSync(process.execPath, [...engenho, ...args], options);
  if (status !== 0) throw new Error(`${command} failed: ${stderr}`);
  lines.push({ kind: "command", text: command });
  for (const text of (stderr + stdout).split("\n"))
    if (text !== "") lines.push({ kind: "output", text });
}

cpSync(join(repository, "examples/shop"), join(directory, "shop"), { recursive: true });
const serve = "serve ./data -f shop --kubeconfig kubeconfig";
const server = spawn(process.execPath, [...engenho, ...serve.split(" "), "--port", "0"], {
  cwd: directory,
  stdio: ["ignore", "pipe", "inherit"],
});
const exited = once(server, "exit");
try {
  lines.push({ kind: "command", text: `engenho ${serve} &` });
  // Its first output is the line for KUBECONFIG, which has a temporary path.
  await Promise.race([once(server.stdout, "data"), exited]);
  lines.push({ kind: "command", text: "export KUBECONFIG=kubeconfig" });
  run("kubectl scale deployment/web -n shop --replicas 5");
  run("kubectl get deployments,services -n shop");
  server.kill();
  await exited;
  lines.push({ kind: "command", text: "kill %1" });
  run("engenho copy ./data ./backup");
  run("engenho get deployments -n shop --store ./backup");
  writeFileSync(join(repository, "docs/terminal.svg"), drawTerminal(lines));
} finally {
  server.kill();
  await exited;
  rmSync(directory, { recursive: true });
}
