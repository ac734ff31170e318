/**
 * A Pod's directory on the host. It has a subdirectory for each volume of files, `_run` for the
 * script, `_volumes` for empty directories, and `_state`, where the script and the store record
 * what has happened.
 */

import { existsSync, readFileSync } from "node:fs";
import { mkdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { replaceFile } from "@engenho/sdk/files";
import { dataDirectory, type FinalPhase, sandboxUnitName } from "./pod.ts";
import { chooseRuntime, type Runtime } from "./runtime.ts";

/** One run of a container. Times are in microseconds since the epoch. */
export interface Run {
  /** How many runs came before it. */
  readonly restarts: number;
  readonly started: number;
  readonly end: RunEnd | undefined;
}

interface RunEnd {
  readonly time: number;
  readonly exitCode: number;
  /** `Completed`, `Error`, `OOMKilled`, `StartError` or `Unknown`. */
  readonly reason: string;
  readonly message?: string | undefined;
  readonly containerId?: string | undefined;
}

export interface Waiting {
  readonly reason: string;
  readonly message?: string | undefined;
}

/** What is recorded about one container. */
export interface ContainerRecord {
  readonly run?: Run | undefined;
  readonly previousRun?: Run | undefined;
  /** Why its next run has not started. */
  readonly waiting?: Waiting | undefined;
  /** Whether it will not run again. */
  readonly isDone: boolean;
  /**
   * Whether it is done without having done its work. A container that was interrupted can still
   * exit with 0.
   */
  readonly hasFailed?: boolean;
  /** When its startup probe succeeded. */
  readonly startedUp?: number | undefined;
  /** The last change of its readiness probe's verdict. */
  readonly readiness?: { readonly isReady: boolean; readonly time: number } | undefined;
  /** Why one of its probes is failing. */
  readonly probeFailure?: string | undefined;
  readonly imageId?: string | undefined;
}

/** What is recorded about the Pod as a whole. */
export interface SandboxRecord {
  readonly startTime?: number | undefined;
  readonly hostIp?: string | undefined;
  readonly podIp?: string | undefined;
  /** Why the sandbox did not start. */
  readonly waiting?: Waiting | undefined;
  /** Whether nothing of the Pod will run again. */
  readonly isFinished: boolean;
  /** Whether it had ended before it came to this host. Its containers have no records then. */
  readonly hasEndedEarlier?: boolean;
  /** Whether such a Pod is known to have succeeded. */
  readonly hasSucceededEarlier?: boolean;
}

/** It has no exit code: an invented one could match a `podFailurePolicy`, and fail the Job. */
const unknownEnd: Waiting = {
  reason: "ContainerStatusUnknown",
  message: "it had ended before its snapshot or export, and its exit code is not recorded",
};
const successfulEnd: Waiting = { reason: "Completed", message: "it had ended before its export" };

/** Reads are synchronous: for small files that is faster than the thread pool. */
export class PodDirectory {
  /** As this process sees it. */
  readonly path: string;

  constructor(root: string, podName: string) {
    this.path = join(root, dataDirectory, sandboxUnitName(podName));
  }

  sandbox(): SandboxRecord {
    const [hostIp, podIp] = this.#words("addresses");
    const [startTime] = this.#words("start-time");
    const [when, phase] = this.#words("finished");
    const hasEndedEarlier = when === "earlier";
    const hasSucceededEarlier = phase === "Succeeded";
    const earlierEnd = hasSucceededEarlier ? successfulEnd : unknownEnd;
    return {
      startTime: startTime === undefined ? undefined : Number(startTime),
      hostIp,
      podIp,
      waiting: hasEndedEarlier ? earlierEnd : this.#waiting("_sandbox"),
      isFinished: this.#has("finished"),
      hasEndedEarlier,
      hasSucceededEarlier,
    };
  }

  container(name: string): ContainerRecord {
    // The script writes these in the opposite order, so a container that is done always has its
    // last run.
    const [outcome] = this.#words(`${name}.done`);
    const waiting = this.#waiting(name);
    const run = this.#run(`${name}.run`, `${name}.message`);
    const [startedUp] = this.#words(`${name}.started`);
    const [verdict, time] = this.#words(`${name}.readiness`);
    return {
      isDone: outcome !== undefined,
      hasFailed: outcome === "failed",
      waiting,
      run,
      previousRun: this.#run(`${name}.previous-run`, `${name}.previous-message`),
      startedUp: startedUp === undefined ? undefined : Number(startedUp),
      readiness:
        verdict === undefined ? undefined : { isReady: verdict === "true", time: Number(time) },
      probeFailure: this.#read(`${name}.probe-failure`)?.trim(),
      imageId: this.#words(`${name}.image`)[1],
    };
  }

  /**
   * The spec that the Pod's units run, in JSON. It is written last, so a Pod without it may be
   * incomplete.
   */
  installedSpec(): string | undefined {
    return this.#read("spec.json");
  }

  /** The runtime in the settings of the Pod's script. No other one can stop its containers. */
  installedRuntime(): Runtime | undefined {
    const settings = this.#read("../_run/pod.conf") ?? "";
    const [, name, pauseImage] = /^runtime='(\w+)'\npause_image='(.*)'$/m.exec(settings) ?? [];
    return name === undefined ? undefined : chooseRuntime(name, pauseImage);
  }

  async setInstalledSpec(json: Uint8Array): Promise<void> {
    await replaceFile(this.#pathOf("spec.json"), json);
  }

  /** Whether the Pod was stopped because its manifest was marked for deletion. */
  wasTerminated(): boolean {
    return this.#has("terminated");
  }

  /** Keeps the Pod from starting again, even after a reboot. */
  async markTerminated(): Promise<void> {
    await replaceFile(this.#pathOf("terminated"), new Uint8Array());
    await replaceFile(this.#pathOf("finished"), new Uint8Array());
  }

  /** Keeps a Pod that has ended from starting, unless the host has a status of its own for it. */
  async markEndedEarlier(phase: FinalPhase = "Failed"): Promise<void> {
    if (this.#has("start-time") || this.#has("finished")) return;
    await replaceFile(this.#pathOf("finished"), Buffer.from(`earlier ${phase}\n`));
  }

  /** Whether the units are being removed to make way for a new spec. */
  isBeingReplaced(): boolean {
    return this.#has("replaced");
  }

  async markReplaced(): Promise<void> {
    await this.create();
    await replaceFile(this.#pathOf("replaced"), new Uint8Array());
  }

  /**
   * Overrides the grace period of the next stop, or shortens that of a stop in progress. Does
   * nothing for a Pod that has never been started.
   */
  async setGracePeriod(seconds: number): Promise<void> {
    if (this.#has("")) await replaceFile(this.#pathOf("grace"), Buffer.from(`${seconds}\n`));
  }

  /** Makes a container start again at once after its next stop, whatever the restart policy is. */
  async markNewImage(name: string): Promise<void> {
    await replaceFile(this.#pathOf(`${name}.new-image`), new Uint8Array());
  }

  async create(): Promise<void> {
    await mkdir(this.#pathOf(""), { recursive: true, mode: 0o700 });
  }

  /** Links are not followed, so the data of claims stays. */
  async remove(): Promise<void> {
    await rm(this.path, { recursive: true, force: true });
  }

  /**
   * The line is `RESTARTS STARTED FINISHED EXIT-CODE REASON ID`, and `FINISHED` is 0 while it runs.
   */
  #run(file: string, messageFile: string): Run | undefined {
    const [restarts, started, finished, exitCode, reason = "", id] = this.#words(file);
    if (id === undefined) return undefined;
    const run = { restarts: Number(restarts), started: Number(started) };
    if (finished === "0") return { ...run, end: undefined };
    const end = {
      time: Number(finished),
      exitCode: Number(exitCode),
      reason,
      message: this.#read(messageFile) || undefined,
      containerId: id === "-" ? undefined : id,
    };
    return { ...run, end };
  }

  #waiting(name: string): Waiting | undefined {
    const [reason, ...message] = this.#words(`${name}.waiting`);
    return reason === undefined ? undefined : { reason, message: message.join(" ") };
  }

  #words(file: string): readonly string[] {
    return this.#read(file)?.match(/\S+/g) ?? [];
  }

  #has(file: string): boolean {
    return existsSync(this.#pathOf(file));
  }

  #read(file: string): string | undefined {
    try {
      return this.#has(file) ? readFileSync(this.#pathOf(file), "utf8") : undefined;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
      throw error;
    }
  }

  #pathOf(file: string): string {
    return join(this.path, "_state", file);
  }
}
