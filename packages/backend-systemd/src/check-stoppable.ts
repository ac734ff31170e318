/** Keeps a delete from leaving a unit that runs without a file or a record. */

import { BackendError } from "@engenho/sdk";
import { isRunning, type Manager } from "./manager.ts";

/** @throws BackendError `conflict` if one of these units runs, and systemd would not stop it. */
export async function checkStoppable(units: readonly string[], manager: Manager): Promise<void> {
  for (const unit of units) {
    if ((await manager.property<boolean>(unit, "RefuseManualStop")) !== true) continue;
    if (!isRunning(await manager.load(unit))) continue;
    throw new BackendError(
      "conflict",
      `${unit} runs with RefuseManualStop: apply it or its drop-in without that setting, and delete it again`,
      { outcome: "none" },
    );
  }
}
