/**
 * Finds out whether an applied unit runs. That is known only after the other manifests, because it
 * may need one of them.
 */

import { setTimeout as sleep } from "node:timers/promises";
import type { LiveState, ResourceRef, StoreBackend } from "@engenho/sdk";
import { shellQuote } from "@engenho/sdk/internal";
import { diagnosticLines } from "../stores/store-reader.ts";
import { unitLines } from "../stores/unit-diagnostics.ts";
import type { Applied, Outcome } from "./kind.ts";

/**
 * systemd calls a simple service active before it has run the program. One that cannot be run fails
 * within this time.
 */
const graceMs = 200;

/**
 * Call this right after the apply. The warnings that a later manifest may settle are held back for
 * the outcome.
 */
export function awaitingOutcome(
  store: StoreBackend,
  ref: ResourceRef,
  { result, warnings }: Applied,
): Applied {
  const appliedAt = performance.now();
  const heldBack = warnings.filter((warning) => isStanding(store, warning));
  return {
    result,
    warnings: warnings.filter((warning) => !heldBack.includes(warning)),
    async outcome(deadline) {
      await sleep(Math.max(0, appliedAt + graceMs - performance.now()));
      const state = await settledState(store, ref, deadline);
      const notRun = unitLines(store.diagnostics(), "notRun");
      const refusal = refusalOf(state, notRun);
      const standing = heldBack.filter((line) => isStanding(store, line) && line !== refusal);
      const outcome = refusal === undefined ? outcomeOf(state) : { warnings: [], failure: refusal };
      return { ...outcome, warnings: [...standing, ...outcome.warnings] };
    },
  };
}

/**
 * Whether the store's diagnostics have this warning. A mix puts the name of its part before each.
 */
function isStanding(store: StoreBackend, warning: string): boolean {
  const diagnostics = store.diagnostics();
  const lines = [...diagnosticLines(diagnostics, "warnings"), ...unitLines(diagnostics, "notRun")];
  return lines.some((line) => line.endsWith(warning));
}

async function settledState(
  store: StoreBackend,
  ref: ResourceRef,
  deadline: number,
): Promise<LiveState | undefined> {
  let wasStarting = false;
  for (;;) {
    const own = await store.live?.(ref);
    // A changed drop-in or template has restarted the units that use it.
    const state = (own?.object["Restarted"] as LiveState | undefined) ?? own;
    const isAwaited = state?.object["Enabled"] === true && isStarting(state);
    if ((!isAwaited && !wasStarting) || performance.now() > deadline) return state;
    wasStarting = isAwaited;
    await sleep(graceMs);
  }
}

function isStarting({ object }: LiveState): boolean {
  if (object["SubState"] === "auto-restart") return false;
  return object["HasJob"] === true || object["ActiveState"] === "activating";
}

function refusalOf(state: LiveState | undefined, notRun: readonly string[]): string | undefined {
  // The default instance of a template is reported under the template's name.
  const stem = String(state?.object["Unit"]).replace(/@.*/, "@");
  const lines = notRun.filter((line) => line.endsWith(`: ${state?.reason}`));
  return (
    lines.find((line) => line.startsWith(`${String(state?.object["Unit"])}: `)) ??
    lines.find((line) => line.startsWith(stem))
  );
}

function outcomeOf(state: LiveState | undefined): Outcome {
  if (state?.object["Enabled"] !== true) return { warnings: [] };
  const { ready, reason, object } = state;
  const unit = String(object["Unit"]);
  if (isStarting(state)) return { warnings: [`${unit} is still starting`] };
  if (ready !== false) return { warnings: [] };
  const problem = `${unit}: ${reason}; see systemctl status ${shellQuote(unit)}`;
  // A program that has ended without an error may have done all that it was meant to do.
  const isBetweenRuns = object["SubState"] === "auto-restart" && object["Result"] === "success";
  const hasEnded =
    unit.endsWith(".service") &&
    (isBetweenRuns || (object["ActiveState"] === "inactive" && object["Obstacle"] === null));
  return hasEnded ? { warnings: [problem] } : { warnings: [], failure: problem };
}
