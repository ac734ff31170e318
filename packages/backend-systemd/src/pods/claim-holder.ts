/**
 * A prune removes every volume that no container names. So a holder, which never starts, names the
 * volumes of a Pod's claims from its first start until its delete.
 *
 * The Pod's script creates the holder, and writes a mark with three lines: the runtime, and once
 * the holder exists, its volumes and a directory that exists as long as it does. The mark is
 * outside the Pod's directory, which a new spec replaces.
 */

import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { BackendError } from "@engenho/sdk";
import type { SupervisorParts } from "../supervisor.ts";
import { dataDirectory, type Pod } from "./pod.ts";
import { scriptPath } from "./render/units.ts";

export class ClaimHolder {
  readonly #parts: SupervisorParts;
  /** Its name in the container runtime. */
  readonly #name: string;
  /** The transient unit in which the store creates and removes it. */
  readonly #unit: string;
  readonly #mark: string;

  constructor(parts: SupervisorParts, podName: string) {
    this.#parts = parts;
    this.#name = `${podName}__claims`;
    this.#unit = `${this.#name}.service`;
    this.#mark = join(parts.root, dataDirectory, "../held-claims", podName);
  }

  /**
   * Creates the holder if it is missing, as after a start by an earlier release, or after
   * `podman pod rm --all`. A failure must not fail a call about something else, so it is a warning.
   */
  async ensure(pod: Pod): Promise<void> {
    const { autoReload, manager, root, stopTimeoutMs } = this.#parts;
    const [, , witness] = this.#readMark() ?? [];
    if (!autoReload || (witness && existsSync(join(root, witness)))) return;
    const command = ["bash", `${pod.directory}/${scriptPath}`, "hold-claims"] as const;
    if (await manager.runOnce(this.#unit, command, AbortSignal.timeout(stopTimeoutMs))) return;
    process.emitWarning(
      `the claims of ${pod.name} are not yet protected from a prune: see journalctl --unit ${this.#unit}`,
      { code: "ENGENHO_UNPROTECTED_CLAIMS" },
    );
  }

  /** @throws BackendError `unavailable` if the runtime has not removed the holder. */
  async release(signal: AbortSignal): Promise<void> {
    const { autoReload, manager } = this.#parts;
    const mark = this.#readMark();
    if (!autoReload || mark === undefined) return;
    const runtime = mark[0] === "docker" ? "docker" : "podman";
    const removal = runtime === "docker" ? "rm --force" : "pod rm --ignore --force --time=0";
    // A runtime that has been uninstalled holds nothing.
    const script = `! command -v ${runtime} >/dev/null || ${runtime} ${removal} ${this.#name}`;
    if (await manager.runOnce(this.#unit, ["bash", "-c", script], signal))
      return rmSync(this.#mark, { force: true });
    if (signal.aborted) return;
    const reason = `${runtime} has not removed ${this.#name}: see journalctl --unit ${this.#unit}`;
    throw new BackendError("unavailable", reason, { outcome: "none" });
  }

  #readMark(): readonly string[] | undefined {
    return existsSync(this.#mark) ? readFileSync(this.#mark, "utf8").split("\n") : undefined;
  }
}
