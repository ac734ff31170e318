/** What systemd shows of a unit: whether it runs, why not, and what it has said last. */

import { execFile } from "node:child_process";
import { promisify } from "node:util";
import type { LiveState } from "@engenho/sdk";
import type { Manager } from "./manager.ts";

/** What tells how a unit does, without what only repeats its file. */
const shown =
  /^(ActiveState|SubState|LoadState|UnitFileState|Result|NRestarts|ExecMainStatus|DropInPaths|NeedDaemonReload)$/;

/** What a store's systemd shows of one of its units. */
export type LookAtUnit = (name: string, type: string) => Promise<Omit<LiveState, "ref">>;

/** @param journal What journalctl is told before the name of the unit. */
export function liveUnits(manager: Manager, journal: readonly string[]): LookAtUnit {
  return async (name, type) => {
    const properties = (await manager.properties(name, type)) ?? { ActiveState: "inactive" };
    const { ActiveState: state, Result: result, ExecMainStatus: status } = properties;
    const ready = state === "active";
    const why = result === undefined || result === "success" ? "" : `: ${result}`;
    const since = Number(properties.ActiveEnterTimestamp ?? 0) / 1_000;
    const object = {
      ...Object.fromEntries(Object.entries(properties).filter(([key]) => shown.test(key))),
      ActiveSince: since === 0 ? null : new Date(since).toISOString(),
      log: await endOfLog(name, journal),
    };
    const reason = `it is ${state}${why}${result === "exit-code" ? ` ${status}` : ""}`;
    return { ready, reason: ready ? null : reason, object };
  };
}

/** Without a journal, or the right to read it, there are no lines. */
async function endOfLog(name: string, journal: readonly string[]): Promise<readonly string[]> {
  const options = ["--lines=10", "--output=cat", "--no-pager", "--quiet"];
  const run = promisify(execFile)("journalctl", [...journal, name, ...options]);
  const { stdout } = await run.catch(() => ({ stdout: "" }));
  return stdout.split("\n").filter((line) => line !== "");
}
