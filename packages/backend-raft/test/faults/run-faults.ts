/**
 * Runs every fault that the machine supports on a three-member cluster, with handles on each
 * member.
 */

import type { StoreBackend } from "@engenho/sdk";
import { type FoundServer, networkProblem, startEtcd } from "@engenho/testbed";
import { type RoundsPlan, type RoundsResult, runRounds } from "@engenho/testbed/faults";
import { createRaftBackend } from "../../src/index.ts";
import { clusterFlags, faults } from "./faults.ts";

/** The options of a fault run. */
export interface FaultsPlan extends RoundsPlan {
  readonly server: FoundServer;
  /** Only faults with this in their name. */
  readonly only?: string | undefined;
}

/** The result of a fault run. */
export interface FaultsResult extends RoundsResult {
  /** Why some faults were skipped, in one line. */
  readonly leftOut: string | undefined;
}

/** Each member is the first endpoint of some handles. */
const HANDLES = 4;

export async function runFaults({ server, only, ...plan }: FaultsPlan): Promise<FaultsResult> {
  const problem = await networkProblem();
  const chosen = faults.filter(
    ({ name, needsNetwork }) =>
      name.includes(only ?? "") && (needsNetwork !== true || problem === undefined),
  );
  if (chosen.length === 0) throw new Error(`faults: ${faults.map(({ name }) => name).join(", ")}`);
  const namespaces = problem === undefined;
  await using cluster = await startEtcd({ server, size: 3, namespaces, flags: clusterFlags });
  const { endpoints } = cluster;
  const handles = (await Promise.all(
    Array.from({ length: HANDLES }, (_, index) => {
      const first = index % endpoints.length;
      const own = [...endpoints.slice(first), ...endpoints.slice(0, first)];
      return createRaftBackend({ endpoints: own, prefix: "faults" });
    }),
  )) as [StoreBackend];
  const watchedEndpoint = (): unknown => handles[0].diagnostics()["watchedEndpoint"];
  const system = { cluster, watchedEndpoint };
  const stage = { system, healthy: () => cluster.healthy(), handles };
  const leftOut = chosen.length < faults.length && only === undefined ? problem : undefined;
  return { ...(await runRounds(chosen, stage, plan)), leftOut };
}
