/** Checks what an author supplies, because plugins often run without a type check. */

import type { ObjectServer } from "./object-server.ts";
import type { ObjectStore } from "./object-store.ts";

const leastObjectBytes = 65_536;

/** @throws TypeError */
export function checkServer(server: ObjectServer): void {
  if (typeof server?.scheme !== "string" || !/^[a-z][a-z\d+.-]+$/.test(server.scheme))
    throw new TypeError('server.scheme must be a scheme without its colon, such as "nats"');
  if (!Number.isInteger(server.port) || server.port < 1 || server.port > 65_535)
    throw new TypeError("server.port must be an integer from 1 to 65535");
  if (typeof server.connect !== "function")
    throw new TypeError("server.connect must be a function");
  if ("poll" in (server.parameters ?? {}))
    throw new TypeError("server.parameters.poll is built in: choose another name");
  checkObjectBytes("server", server.maxObjectBytes);
}

/** @throws TypeError */
export function checkObjectStore(objects: ObjectStore): void {
  for (const method of ["list", "get", "create", "remove"] as const) {
    if (typeof objects?.[method] !== "function")
      throw new TypeError(`objects.${method} must be a function`);
  }
  checkObjectBytes("objects", objects.maxObjectBytes);
}

function checkObjectBytes(owner: string, bytes: number = leastObjectBytes): void {
  if (Number.isSafeInteger(bytes) && bytes >= leastObjectBytes) return;
  throw new TypeError(`${owner}.maxObjectBytes must be an integer of at least ${leastObjectBytes}`);
}
