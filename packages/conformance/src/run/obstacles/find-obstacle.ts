/** Asks a plugin whether a right, policy or limit of its server must end the run. */

import { unlessAborted } from "@engenho/sdk/internal";
import type { CheckSettings } from "../../stores/check-settings.ts";
import { settleWithin } from "../../stores/timing/deadline.ts";
import { CannotRunError } from "../../subject/cannot-run-error.ts";
import { type GuardedSubject, obstacleHook, type RunState } from "../../subject/plugin-subject.ts";
import { safeName, safeText } from "../../subject/safe-text.ts";
import { handleLimit } from "../admission.ts";

export type Question = Pick<RunState, "stage"> & Partial<RunState>;

/** Returns the line for the user. If the hook cannot reach the server, a check will say so. */
export async function findObstacle(
  subject: GuardedSubject,
  settings: CheckSettings,
  question: Question,
  signal?: AbortSignal,
): Promise<string | undefined> {
  const hook = subject[obstacleHook];
  if (hook === undefined) return undefined;
  const maxHandles = handleLimit(subject, settings.maxHandles);
  const asking = unlessAborted(hook({ maxHandles, bytes: 0, errors: [], ...question }), signal);
  const reason = await settleWithin(asking, settings.timeoutMs).catch(() => undefined);
  return typeof reason === "string" ? `${safeName(subject.name)}: ${safeText(reason)}` : undefined;
}

/** @throws CannotRunError if there is one. */
export async function refuseObstacle(
  subject: GuardedSubject,
  settings: CheckSettings,
  question: Question,
): Promise<void> {
  const line = await findObstacle(subject, settings, question);
  if (line !== undefined) throw new CannotRunError(line);
}
