/** Reads a unit's live state: whether it is active, why not, and the end of its log. */

import { execFile } from "node:child_process";
import { promisify } from "node:util";
import type { LiveState } from "@engenho/sdk";
import type { Manager, Properties } from "./manager.ts";

/** The properties that describe a unit's state. The others mostly repeat its file. */
const stateProperties: ReadonlySet<string> = new Set([
  "ActiveState",
  "DropInPaths",
  "ExecMainStatus",
  "LoadState",
  "NeedDaemonReload",
  "NRestarts",
  "Result",
  "SubState",
  "UnitFileState",
]);

/** Returns the live state of the unit with this name and type, such as `Service`. */
export type InspectUnit = (name: string, type: string) => Promise<Omit<LiveState, "ref">>;

/** @param journalArguments The arguments of journalctl that come before the unit's name. */
export function unitInspector(manager: Manager, journalArguments: readonly string[]): InspectUnit {
  return async (name, type) => {
    const properties = (await manager.properties(name, type)) ?? { ActiveState: "inactive" };
    const ready = properties.ActiveState === "active";
    const activeSinceMs = Number(properties.ActiveEnterTimestamp ?? 0) / 1_000;
    const object = {
      ...Object.fromEntries(Object.entries(properties).filter(([key]) => stateProperties.has(key))),
      ActiveSince: activeSinceMs === 0 ? null : new Date(activeSinceMs).toISOString(),
      log: await endOfLog(name, journalArguments),
    };
    return { ready, reason: ready ? null : describeState(properties), object };
  };
}

function describeState({ ActiveState, Result, ExecMainStatus }: Properties): string {
  const state = `it is ${ActiveState}`;
  if (Result === undefined || Result === "success") return state;
  return Result === "exit-code" ? `${state}: ${Result} ${ExecMainStatus}` : `${state}: ${Result}`;
}

/** Returns no lines if there is no journal, or no permission to read it. */
async function endOfLog(
  name: string,
  journalArguments: readonly string[],
): Promise<readonly string[]> {
  const options = ["--lines=10", "--output=cat", "--no-pager", "--quiet"];
  const journalctl = promisify(execFile)("journalctl", [...journalArguments, name, ...options]);
  const { stdout } = await journalctl.catch(() => ({ stdout: "" }));
  return stdout.split("\n").filter((line) => line !== "");
}
