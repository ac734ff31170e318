/** Finds the packages that users install only when they need them. */

import { createRequire } from "node:module";
import { BackendError } from "@engenho/sdk";

/** Each with what needs it. */
export const optionalPackages: Readonly<Record<string, string>> = {
  "@engenho/backend-raft": "etcd:",
  "@engenho/backend-kube": "kube:",
  "@engenho/backend-nomad": "nomad:",
  "@engenho/backend-systemd": "systemd:",
  "@engenho/conformance": "engenho test",
};

export function isInstalled(name: string): boolean {
  try {
    createRequire(import.meta.url).resolve(`${name}/package.json`);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "MODULE_NOT_FOUND") return false;
    throw error;
  }
}

/** @throws BackendError `unsupported`, saying how to install it. */
export function checkInstalled(name: string): void {
  if (isInstalled(name)) return;
  throw new BackendError(
    "unsupported",
    `this needs ${name}, which is not installed: npm install ${name}`,
  );
}
