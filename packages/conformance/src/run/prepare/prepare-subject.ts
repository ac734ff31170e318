/** Opens a subject once to read its backend's name and capabilities. */

import {
  BackendError,
  type Capabilities,
  defaultCapabilities,
  type TcpEndpoint,
} from "@engenho/sdk";
import { causeChain, otherRuntime, runtimeAdvice, thrownAt } from "@engenho/sdk/internal";
import { whyTooOld } from "@engenho/sdk/internal/runtime-version";
import { refuseObstacle } from "../obstacles/find-obstacle.ts";
import { refusesConnections } from "../server-monitor.ts";
import { whyUntestable } from "./untestable.ts";
import { CannotRunError } from "../../subject/cannot-run-error.ts";
import { capabilitiesFault } from "./capabilities-fault.ts";
import type { CheckSettings } from "../../stores/check-settings.ts";
import { formatDuration, settleUnlessIdle, timedOut } from "../../stores/timing/deadline.ts";
import { errorLine, safeCause } from "../../subject/error-line.ts";
import { manifestFault } from "./manifest-fault.ts";
import { rootFault } from "./root-fault.ts";
import { OpenStores } from "../../stores/open-stores.ts";
import { CallLog } from "../../stores/timing/call-log.ts";
import { prove } from "../explain/explain.ts";
import { findHang } from "../explain/hangs.ts";
import type { Subject } from "../../subject/subject.ts";
import { rememberSource, sourceOf } from "../../subject/subject-source.ts";
import { wrapSubject } from "../../subject/wrap-subject.ts";
import { safeName, safeText } from "../../subject/safe-text.ts";

/** A subject that is known to open, with what its backend declares. */
export interface PreparedSubject {
  readonly subject: Subject;
  /** The backend's name. */
  readonly backend: string;
  readonly capabilities: Capabilities;
  /** Set if the subject's `cutPower` was removed because it is the same function as `crash`. */
  readonly cutPowerIsCrash?: true;
  /** The subject's `endpoint`, if a server listens there while no store is open. */
  readonly server?: TcpEndpoint | undefined;
}

/**
 * Opens and closes one store. Throws a CannotRunError if that fails or the capabilities are
 * invalid. Errors from closing are ignored here, because the requirements report them.
 */
export async function prepareSubject(
  subject: Subject,
  settings: CheckSettings,
): Promise<PreparedSubject> {
  // An older Bun or Deno may load the suite, and hide more than the report would say.
  const refusal = otherRuntime && whyTooOld();
  if (refusal !== undefined) throw new CannotRunError(refusal);
  const running = await runningServer(subject);
  if (running === subject.endpoint) await refuseObstacle(subject, settings, { stage: "start" });
  const prepared = await openFirstStore(subject, settings);
  // A subject may start its server with its first store.
  return { ...prepared, server: running ?? (await runningServer(subject)) };
}

async function runningServer({ endpoint }: Subject): Promise<TcpEndpoint | undefined> {
  return endpoint === undefined || (await refusesConnections(endpoint)) ? undefined : endpoint;
}

export async function openFirstStore(
  subject: Subject,
  settings: CheckSettings,
): Promise<PreparedSubject> {
  const { timeoutMs, measureSlowness } = settings;
  const calls = new CallLog();
  const stores = new OpenStores(subject, settings, { calls });
  try {
    const instance = await settleUnlessIdle(stores.openFresh(), timeoutMs);
    if (instance === timedOut) {
      const { store, timeMs } = calls.history.position;
      const hang = store && findHang(store.driverCalls, timeMs);
      const why = [hang?.summary, measureSlowness()]
        .map((each) => (each ? `; ${each}` : ""))
        .join("");
      throw new CannotRunError(`open() did not settle within ${formatDuration(timeoutMs)}${why}`);
    }
    const { name, capabilities } = instance.backend;
    const fault = capabilitiesFault(capabilities);
    const why =
      fault ?? whyUntestable(capabilities, subject) ?? manifestFault(capabilities, subject);
    if (why !== undefined) throw new CannotRunError(why);
    const danger = await rootFault(instance.backend, subject, timeoutMs);
    if (danger !== undefined) throw new CannotRunError(danger);
    return { ...usableHooks(subject), backend: name, capabilities: structuredClone(capabilities) };
  } catch (error) {
    const reason =
      error instanceof CannotRunError
        ? error.message
        : `open() failed: ${whyNotOpen(error, calls)}`;
    const { endpoint } = subject;
    const isDown = endpoint !== undefined && (await refusesConnections(endpoint));
    const isRefused = isDown || BackendError.is(error, "permission_denied");
    if (isRefused && stores.hookErrors.includes(error)) stores.expectNoLeftovers();
    const advice = isDown
      ? "; its server refuses connections: start it, or correct the address"
      : "";
    const message = `${safeName(subject.name)}: ${safeText(stores.withoutPaths(reason))}${advice}`;
    throw new CannotRunError(message, { cause: safeCause(error) });
  } finally {
    await stores.close(timeoutMs);
    await stores.remove();
  }
}

/** Names the author's method, so that its mistake is not taken for a wrong address. */
function whyNotOpen(error: unknown, calls: CallLog): string {
  const message = errorLine(error);
  // The error of a plugin at an address already has this advice.
  const advice = BackendError.is(error) ? undefined : runtimeAdvice(error);
  if (advice !== undefined) return `${message}; ${advice}`;
  const record = calls.history.position.store?.driverCalls;
  const found = record && prove({ message, error }, record, defaultCapabilities)?.found;
  if (found === undefined) return message + placeOfMistake(error);
  // A BackendError is deliberate, and says what to do.
  if (BackendError.is(found.call.thrown?.error) && found.call.method === "load") return message;
  return found.call.thrown === undefined ? `${found.summary}; ${message}` : found.summary;
}

/** A TypeError is a mistake in the code, unless the author has given it an error code. */
function placeOfMistake(error: unknown): string {
  if (BackendError.is(error) && error.code !== "internal") return "";
  // Only the root counts, because `fetch` wraps every network error in a TypeError.
  const place = causeChain(error).at(-1) instanceof TypeError ? thrownAt(error) : undefined;
  return place === undefined ? "" : ` (at ${place})`;
}

/** Removes a `cutPower` hook that only simulates a crash. */
export function usableHooks(
  subject: Subject,
): Pick<PreparedSubject, "subject" | "cutPowerIsCrash"> {
  if (subject.cutPower === undefined || subject.cutPower !== subject.crash) return { subject };
  // `wrapSubject` copies every hook except such a `cutPower`.
  const copy = wrapSubject(subject, (backend) => backend);
  const source = sourceOf(subject);
  if (source !== undefined) rememberSource(copy, source);
  return { subject: copy, cutPowerIsCrash: true };
}
