/** Reads the live state and the logs of a resource from a part that may not run resources. */

import {
  BackendError,
  type LiveState,
  type LogOptions,
  type LogStream,
  type ReadOptions,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import { formatsOf } from "./kinds.ts";

/** In a part without `live`, a stored resource has no readiness. */
export async function liveStateOf(
  part: StoreBackend,
  ref: ResourceRef,
  options: ReadOptions | undefined,
): Promise<LiveState> {
  if (part.live !== undefined) return part.live(ref, options);
  const formats = formatsOf(part, ref.kind);
  const format = formats.includes("native") ? "native" : (formats[0] ?? "json");
  const { ref: found } = await part.get(ref, format, options);
  return { ref: found, ready: null, reason: null, object: {} };
}

/** @throws BackendError `unsupported` for a part without `logs`. */
export async function logsOf(
  part: StoreBackend,
  ref: ResourceRef,
  options: LogOptions | undefined,
): Promise<LogStream> {
  if (part.logs !== undefined) return part.logs(ref, options);
  throw new BackendError("unsupported", `the resource is in ${part.name}, which has no logs`);
}
