/** Finds the server for a test file, and prints a warning if there is none. */

import { findServer, type FoundServer, ServerMissingError } from "./find-server.ts";
import type { ServerKind } from "./server-kind.ts";

/**
 * Returns the server and prints which one it is. If there is none, prints a warning and returns
 * undefined, so that the tests are skipped. With `CI=true` it throws instead, so that they fail.
 *
 * @example
 * const server = await serverForTests(etcd);
 * describe.skipIf(server === undefined)("on a real etcd", () => {});
 *
 * @throws ServerMissingError With `CI=true`.
 */
export async function serverForTests(
  kind: ServerKind,
  environment: NodeJS.ProcessEnv = process.env,
): Promise<FoundServer | undefined> {
  const make = environment["CI"] === "true" || kind.isSlowToBuild !== true;
  try {
    const found = await findServer(kind, { environment, make });
    console.warn(`testbed: ${describeServer(found)}`);
    return found;
  } catch (error) {
    if (!(error instanceof ServerMissingError) || environment["CI"] === "true") throw error;
    console.warn(`testbed: SKIPPED the tests that need ${kind.name}: ${error.message}`);
    return undefined;
  }
}

/** Describes the server in one line. */
export function describeServer({ name, version, source, path }: FoundServer): string {
  return `${name} ${version} from ${source} (${path})`;
}
