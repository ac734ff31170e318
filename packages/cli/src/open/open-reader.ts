/** Opens a store for reading, by its address or by the URL at which it is served. */

import { BackendError } from "@engenho/sdk";
import type { Terminal } from "../command.ts";
import { openFor } from "./open-store.ts";
import { connectToServer, isServerUrl } from "../server/connection.ts";
import { readServedStore } from "../server/served-store.ts";
import type { StoreReader } from "../stores/store-reader.ts";

export const useUrlAdvice = "use the server's URL as the address";

export async function openReader(terminal: Terminal, address: string): Promise<StoreReader> {
  if (isServerUrl(address))
    return readServedStore(await connectToServer(address, terminal.environment));
  return openFor(terminal, address, "read").catch((error: unknown) => {
    throw withLockAdvice(error, useUrlAdvice);
  });
}

/**
 * A store is usually locked because `engenho serve` has it open. Other errors are returned
 * unchanged.
 */
export function withLockAdvice(error: unknown, advice: string): unknown {
  if (!BackendError.is(error, "locked")) return error;
  const reason = `${error.reason}; if it is being served, ${advice}`;
  return new BackendError("locked", reason, { cause: error });
}
