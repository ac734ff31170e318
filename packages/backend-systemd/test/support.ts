/** Test helpers: a systemd, stores on it, and manifests. */

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { StoreBackend } from "@engenho/sdk";
import { systemdProblem } from "@engenho/testbed";
import { onTestFinished } from "vitest";
import { createSystemdBackend, type SystemdBackendOptions } from "../src/index.ts";

/** The reason why systemd cannot be booted here, if any. With `CI=true` it is an error. */
export const problem: string | undefined = await lookForSystemd(false);

/** The same for a systemd with podman. */
export async function lookForSystemd(podman: boolean): Promise<string | undefined> {
  const found = await systemdProblem({ podman });
  if (found !== undefined && process.env["CI"] === "true") throw new Error(found);
  if (found !== undefined) console.warn(`testbed: SKIPPED systemd: ${found}`);
  return found;
}

/** An empty directory, removed when the test ends. */
export function makeDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "engenho-test-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
}

/**
 * Opens a store, closed when the test ends. `root` is required, so that no test uses the host's
 * systemd.
 */
export async function openStore(
  options: SystemdBackendOptions & { readonly root: string },
): Promise<StoreBackend> {
  const store = await createSystemdBackend({ directory: makeDirectory(), ...options });
  onTestFinished(() => store.close());
  return store;
}

type Sections = Readonly<Record<string, Readonly<Record<string, unknown>>>>;

/** The manifest of a unit, with these sections. */
export function unit(type: string, name: string, spec: Sections, namespace?: string): Uint8Array {
  const metadata = { name, namespace };
  const manifest = { apiVersion: "systemd.engenho.dev/v1", kind: type, metadata, spec };
  return new TextEncoder().encode(JSON.stringify(manifest));
}

/** The reference of a service. */
export function service(name: string, namespace?: string) {
  const kind = "Service.systemd.engenho.dev";
  return namespace === undefined ? { kind, name } : { kind, name, namespace };
}

/** An enabled service that runs until it is stopped. */
export function daemon(name: string, argument = "infinity"): Uint8Array {
  return unit("Service", name, {
    Service: { Type: "exec", ExecStart: `/bin/sleep ${argument}` },
    Install: { WantedBy: "testbed.target" },
  });
}

/** The manifest that holds a plain unit file. */
export function plainUnit(type: string, name: string, text: string): Uint8Array {
  const manifest = { apiVersion: "systemd.engenho.dev/v1", kind: type, metadata: { name } };
  return new TextEncoder().encode(JSON.stringify({ ...manifest, spec: { text } }));
}

/** The section that enables a unit. */
export const enabled = { Install: { WantedBy: "testbed.target" } } as const;

/** The section of a service that runs until it is stopped. */
export const sleeps = { Service: { Type: "exec", ExecStart: "/bin/sleep infinity" } } as const;
