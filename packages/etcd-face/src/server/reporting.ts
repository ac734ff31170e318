/** Passes the face's calls and warnings to the monitor. */

import { BackendError, type Clock } from "@engenho/sdk";
import type { AnsweredRequest, Monitor } from "@engenho/sdk/internal";
import type { RpcError } from "../protocol/rpc-error.ts";
import type { CallObserver } from "./grpc-calls.ts";

const warningsPerMinute = 20;
const minuteMs = 60_000;

/** Counts each call, and logs those that failed through no fault of the client. */
export function callObserver(monitor: Monitor): CallObserver {
  return (path, error, startedAt) => {
    const verb = path?.slice(path.lastIndexOf("/") + 1) ?? "unknown";
    const failure = error && failureOf(error);
    const code = error?.status ?? "OK";
    monitor.record({ verb, resource: "etcd", code, target: path ?? "-", startedAt, failure });
    if (error?.status === "Unavailable") monitor.suspectOutage();
  };
}

function failureOf({ status, message, cause }: RpcError): AnsweredRequest["failure"] {
  if (cause !== undefined) {
    const error = BackendError.from(cause);
    return { kind: error.code, message: error.message, cause };
  }
  const isServerFault = status === "Unavailable" || status === "ResourceExhausted";
  return isServerFault ? { kind: message, message } : undefined;
}

/** Returns a function that logs a warning, unless this minute had the same one or too many. */
export function warningLog(monitor: Monitor, clock: Clock): (line: string) => void {
  const logged = new Set<string>();
  let since = -Infinity;
  return (line) => {
    if (clock.now() - since >= minuteMs) {
      since = clock.now();
      logged.clear();
    }
    if (logged.has(line) || logged.size > warningsPerMinute) return;
    logged.add(line);
    const isOneTooMany = logged.size > warningsPerMinute;
    monitor.log(`warning: ${isOneTooMany ? "further warnings are omitted for a minute" : line}`);
  };
}
