/** Deletes objects, and waits until they are gone. */

import { setTimeout as sleep } from "node:timers/promises";
import { BackendError } from "@engenho/sdk";
import type { Terminal } from "../command.ts";
import { withProgress } from "../terminal/progress.ts";
import { visible } from "../terminal/visible.ts";
import { footprintOfObject } from "./footprint.ts";
import { type Report, runInFlight, type Step } from "./in-flight.ts";
import { type Client, nameOf } from "./kind.ts";
import type { Selected } from "./select-objects.ts";

const pollIntervalMs = 100;

/** How many targets were deleted, and how many the store has kept. The others did not exist. */
interface Counts {
  readonly deleted: number;
  readonly refused: number;
}

/** A target that is refused holds up no other. */
export async function deleteAll(
  client: Client,
  targets: readonly Selected[],
  terminal: Terminal,
): Promise<Counts> {
  const label = ({ kind, query }: Selected): string => visible(nameOf(kind, query.name ?? ""));
  const deleted: Selected[] = [];
  let refused = 0;
  const deleteOne = async (target: Selected): Promise<Report> => {
    const warnings: string[] = [];
    try {
      await target.kind.delete({ ...target.query, onWarning: (reason) => warnings.push(reason) });
      return () => {
        deleted.push(target);
        for (const warning of warnings) terminal.log(visible(`warning: ${warning}`));
        terminal.print(`${label(target)} deleted`);
      };
    } catch (error) {
      if (BackendError.is(error, "conflict")) refused++;
      else if (!BackendError.is(error, "not_found")) throw error;
      return () => terminal.log(visible(error.reason));
    }
  };
  const terminating: Selected[] = [];
  const checkOne = async (target: Selected): Promise<Report> => {
    const remains = await isTerminating(target);
    return () => {
      if (remains) terminating.push(target);
    };
  };
  const stepOf = (target: Selected, run: (target: Selected) => Promise<Report>): Step => ({
    footprint: footprintOfObject(client, target.kind, target.query),
    run: () => run(target),
  });
  await runInFlight(
    targets.map((target) => stepOf(target, deleteOne)),
    terminal,
  );
  await runInFlight(
    deleted.map((target) => stepOf(target, checkOne)),
    terminal,
  );
  for (const target of terminating) {
    await withProgress(terminal, `waiting for ${label(target)} to finish terminating`, async () => {
      while (await isTerminating(target)) await sleep(pollIntervalMs);
    });
  }
  return { deleted: deleted.length, refused };
}

/**
 * An object without a deletionTimestamp is a new one that a controller created under the same name.
 */
async function isTerminating({ kind, query }: Selected): Promise<boolean> {
  try {
    return Boolean((await kind.table(query)).rows[0]?.object.metadata.deletionTimestamp);
  } catch (error) {
    if (BackendError.is(error, "not_found")) return false;
    throw error;
  }
}
