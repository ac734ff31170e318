/** Opens a store on a disk that fails for good, at each of the open's file operations in turn. */

import { BackendError } from "@engenho/sdk";
import { type FileOperations, fileOperations } from "../src/file-operations.ts";
import { openOver } from "./support.ts";

const unsynced: FileOperations = { ...fileOperations, sync: async () => {} };

/** Every call from the n-th on fails with EIO. Descriptors are still closed. */
function failingFrom(nth: number): FileOperations & { hasFailed(): boolean } {
  let count = 0;
  const failing = Object.entries(unsynced).map(([name, operation]) => {
    const step = async (...args: unknown[]): Promise<unknown> => {
      if (name !== "close" && count++ >= nth)
        throw Object.assign(new Error("injected"), { code: "EIO" });
      return (operation as (...args: unknown[]) => unknown)(...args);
    };
    return [name, step] as const;
  });
  return {
    ...(Object.fromEntries(failing) as unknown as FileOperations),
    hasFailed: () => count > nth,
  };
}

/**
 * Returns the distinct messages of the opens that failed.
 *
 * @param makeRoot Returns a new root that needs a recovery.
 */
export async function messagesOfFailedOpens(
  makeRoot: () => Promise<string>,
): Promise<readonly string[]> {
  const messages = new Set<string>();
  for (let nth = 0; ; nth++) {
    const root = await makeRoot();
    const operations = failingFrom(nth);
    try {
      const backend = await openOver(root, operations);
      if (!operations.hasFailed()) return [...messages];
      await backend.close();
    } catch (error) {
      if (!operations.hasFailed()) throw error;
      messages.add(BackendError.from(error).message.replaceAll(root, "ROOT"));
    }
  }
}

/** The message of an open that failed because of its disk. */
export const diskFailure = /^\[unavailable\] cannot .*ROOT.*\(EIO\)/;
