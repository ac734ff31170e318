/** Test helpers for Pods: one machine and store for a test file, and short manifests. */

import assert from "node:assert/strict";
import type { LogOptions, ResourceRef, StoreBackend } from "@engenho/sdk";
import { startSystemd, type SystemdMachine } from "@engenho/testbed";
import { afterAll, beforeAll, vi } from "vitest";
import { createSupervisedBackend } from "../src/index.ts";
import type { PodStatus } from "../src/pods/pod-status.ts";

export const image = "localhost/busybox:1";

/** Only the host's release has docker. */
export const runtimes: readonly ("podman" | "docker")[] =
  process.env["ENGENHO_SYSTEMD"] === "current" ? ["podman"] : ["podman", "docker"];

type Fields = Readonly<Record<string, unknown>>;

export const refOf = (name: string, kind = "Pod"): ResourceRef => ({
  kind,
  namespace: "default",
  name,
});

/** A container that runs a shell script. */
export function shell(script: string, fields: Fields = {}): Fields {
  return { name: "main", image, command: ["sh", "-c", script], ...fields };
}

export function manifest(
  kind: string,
  name: string,
  fields: Fields,
  metadata: Fields = {},
): Uint8Array {
  return Buffer.from(
    JSON.stringify({ apiVersion: "v1", kind, metadata: { name, ...metadata }, ...fields }),
  );
}

export async function readLogs(
  store: StoreBackend,
  ref: ResourceRef,
  options?: LogOptions,
): Promise<string> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of (await store.logs?.(ref, options)) ?? []) chunks.push(chunk);
  return Buffer.concat(chunks).toString();
}

/** A machine with a container runtime, and a store on it. */
export class PodHost {
  machine!: SystemdMachine;
  store!: StoreBackend;
  readonly #runtime: "podman" | "docker";

  /** Boots before the file's tests, unless there is a reason to skip them. */
  constructor(problem: string | undefined, runtime: "podman" | "docker" = "podman") {
    this.#runtime = runtime;
    if (problem !== undefined) return;
    beforeAll(async () => {
      this.machine = await startSystemd({ [runtime]: true });
      await this.open();
    });
    afterAll(async () => {
      await this.store?.close();
      await this.machine?.close();
    });
  }

  async open(readOnly = false): Promise<void> {
    await this.store?.close();
    const options = {
      root: this.machine.root,
      hostname: "node-1",
      stopTimeoutMs: 120_000,
      readOnly,
      ...(this.#runtime === "docker" && { runtime: this.#runtime, pauseImage: image }),
    };
    this.store = await createSupervisedBackend(options);
  }

  async sh(command: string): Promise<string> {
    return (await this.machine.run("sh", "-c", command)).output;
  }

  /** Like `sh`, for commands that must succeed. The output is trimmed. */
  async must(command: string): Promise<string> {
    const { code, output, complaint } = await this.machine.run("sh", "-ec", command);
    assert.equal(code, 0, `${command}: ${output}${complaint}`);
    return output.trim();
  }

  put(kind: string, name: string, fields: Fields) {
    return this.store.apply("json", manifest(kind, name, fields));
  }

  /** Applies a Pod that stops at once, unless it has its own grace period. */
  apply(name: string, spec: Fields, metadata?: Fields) {
    const fields = { spec: { terminationGracePeriodSeconds: 0, ...spec } };
    return this.store.apply("json", manifest("Pod", name, fields, metadata));
  }

  async status(name: string): Promise<PodStatus> {
    const live = await this.store.live?.(refOf(name), { statusOnly: true });
    return live?.object["status"] as PodStatus;
  }

  /** The status of the Pod's first container. */
  async container(name: string) {
    return (await this.status(name)).containerStatuses[0];
  }

  logs(name: string, options?: LogOptions): Promise<string> {
    return readLogs(this.store, refOf(name), options);
  }

  /** Runs a script in a container of a running Pod. */
  async exec(name: string, script: string): Promise<string> {
    const container = `default_${name}_main`;
    return (await this.machine.run(this.#runtime, "exec", container, "sh", "-c", script)).output;
  }

  /** Identifies the current run of a container. */
  containerId(name: string, container = "main"): Promise<string> {
    return this.sh(`podman inspect -f '{{.Id}} {{.State.Status}}' default_${name}_${container}`);
  }

  async untilReady(name: string): Promise<void> {
    await eventually(async () => {
      const live = await this.store.live?.(refOf(name), { statusOnly: true });
      assert.equal(live?.reason, null);
    });
  }

  /** Runs a Pod to its successful end, and returns what its container printed. */
  async output(name: string, spec: Fields, metadata?: Fields): Promise<string> {
    await this.apply(name, { restartPolicy: "Never", ...spec }, metadata);
    await eventually(async () => {
      const status = await this.status(name);
      assert.match(status.phase, /Succeeded|Failed/, JSON.stringify(status));
    });
    const output = await this.logs(name, { follow: true });
    const status = await this.status(name);
    assert.equal(status.phase, "Succeeded", `${output}${JSON.stringify(status)}`);
    return output;
  }
}

/** Repeats assertions until they pass. Unlike `expect.poll`, it can be used in concurrent tests. */
export function eventually(assertions: () => Promise<void>): Promise<void> {
  return vi.waitFor(assertions, { timeout: 120_000, interval: 200 });
}
