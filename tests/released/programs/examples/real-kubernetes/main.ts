/**
 * `main.ts ADDRESS [COMMAND...]`: runs a Kubernetes control plane on a store, until Ctrl-C or until
 * the command ends.
 */

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openStore } from "@engenho/cli";
import { createEtcdFace } from "@engenho/etcd-face";
import { startControlPlane } from "./control-plane.ts";
import { Program } from "./program.ts";

/** Aborted by Ctrl-C, and by the failure of any part. */
const stop = new AbortController();
const interrupted = new Error("interrupted");
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => stop.abort(interrupted));
const stopped = new Promise<never>((_, reject) => {
  stop.signal.addEventListener("abort", () => reject(stop.signal.reason));
});
stopped.catch(() => {});

async function run(address: string, [command, ...args]: readonly string[]): Promise<number> {
  const fail = (error: Error): void => stop.abort(error);
  await using store = await openStore(address);
  await using face = await createEtcdFace(store, { log: console.error, onStoreFailure: fail });
  const directory = await mkdtemp(join(tmpdir(), "real-kubernetes-"));
  try {
    console.error(`Starting kube-apiserver and kube-controller-manager. Logs: ${directory}`);
    const storageFlags = face.apiServerFlags;
    await using plane = await startControlPlane({ directory, storageFlags, stop });
    if (command === undefined) {
      console.error("Kubernetes is ready, until Ctrl-C. In another terminal:\n");
      console.log(`export KUBECONFIG='${plane.kubeconfig}'`);
      return await stopped;
    }
    const env = { ...process.env, KUBECONFIG: plane.kubeconfig };
    await using program = new Program(command, args, { env, stdio: "inherit" });
    return await Promise.race([program.exited, stopped]);
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

const [address, ...command] = process.argv.slice(2);
if (address === undefined) {
  console.error("usage: npm start -- ADDRESS [COMMAND...], as in npm start -- ./data");
  process.exitCode = 2;
} else {
  try {
    process.exitCode = await run(address, command);
  } catch (error) {
    if (error !== interrupted) console.error(`error: ${(error as Error).message}`);
    process.exitCode = error === interrupted && command.length === 0 ? 0 : 1;
  }
}
