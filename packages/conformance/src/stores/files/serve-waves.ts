/** What the process of `writeUnderLimit` does. */

import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import type { StoreBackend } from "@engenho/sdk";
import { errorLine } from "../../subject/error-line.ts";
import { type ChildStore, serveParent } from "../children/serve-parent.ts";
import type { ScriptCall } from "../kill/script.ts";
import { type FileCall, onFileCall } from "./file-calls.ts";
import { mayCreate } from "./in-steps.ts";
import { liftFileSizeLimit } from "./lift-limit.ts";
import type { WaveCall, Waves, WavesJob, WavesReply } from "./write-waves.ts";

const pauseMs = 200;

export function serveWaves(): void {
  serveParent<WavesReply>(writeWaves);
}

async function writeWaves(job: WavesJob, { open, reply }: ChildStore<WavesReply>): Promise<void> {
  const { waves, withRoom, patienceMs, refusesNewFiles = false } = job;
  let lastError: string | undefined;
  const report = (error: unknown, call?: number): void => {
    lastError = errorLine(error);
    reply({ type: "failed", error: lastError, call });
  };
  const calls = [...waves.flat(), ...(withRoom ?? [])];

  /** Returns whether the write was acknowledged. */
  async function write(backend: StoreBackend, call: WaveCall): Promise<boolean> {
    try {
      if (call.verb === "apply") await backend.apply(call.format, call.body);
      else if (call.verb === "restore") await backend.restore(call.snapshot);
      else await backend.delete(call.ref);
    } catch (error) {
      report(error, calls.indexOf(call));
      return false;
    }
    reply({ type: "acknowledged", call: calls.indexOf(call) });
    return true;
  }

  async function use(some: Waves): Promise<void> {
    const backend = await open();
    reply({ type: "opened" });
    if (refusesNewFiles) onFileCall(refuseNewFile);
    for (const wave of some) await Promise.all(wave.map((call) => write(backend, call)));
    await backend.close();
  }

  /** The store stays open, because a `close` could repair its files from memory. */
  async function useUntilRoom(later: readonly ScriptCall[]): Promise<void> {
    const backend = await open();
    reply({ type: "opened" });
    for (const call of waves.flat()) if (!(await write(backend, call))) break;
    if (lastError === undefined) return;
    if (!liftFileSizeLimit()) return reply({ type: "room", room: { isLifted: false } });
    reply({ type: "room", room: { isLifted: true } });
    let waitedMs = 0;
    for (const call of later) {
      while (!(await write(backend, call))) {
        if (backend.diagnostics().state === "failed") return;
        if (waitedMs >= patienceMs)
          return reply({ type: "room", room: { isLifted: true, refusal: lastError } });
        await sleep(pauseMs);
        waitedMs += pauseMs;
      }
    }
  }

  if (withRoom === undefined) {
    await use(waves).catch(report);
    // An open may compact what the writes have left.
    await use([]).catch(report);
  } else await useUntilRoom(withRoom).catch(report);
  reply({ type: "done" });
}

function refuseNewFile({ path, flags }: FileCall): Error | undefined {
  if (path === undefined || !mayCreate(flags) || existsSync(path)) return undefined;
  const error = new Error(`ENOSPC: no space left on device, open '${path}'`);
  return Object.assign(error, { code: "ENOSPC", errno: -28, syscall: "open", path });
}
