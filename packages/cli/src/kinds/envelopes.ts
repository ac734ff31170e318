/** Reads envelopes even from a mix that routes a namespace to a cluster, which has no `native`. */

import { BackendError, encodeEnvelope, type Resource } from "@engenho/sdk";

export async function inNativeOrJson<Result>(
  read: (format: "native" | "json") => Promise<Result>,
): Promise<Result> {
  try {
    return await read("native");
  } catch (error) {
    if (!BackendError.is(error, "unsupported_format")) throw error;
    return await read("json");
  }
}

export function asNative(resource: Resource): Resource {
  const { ref, format, body: payload } = resource;
  if (format === "native") return resource;
  return { ...resource, format: "native", body: encodeEnvelope({ ref, format, payload }) };
}
