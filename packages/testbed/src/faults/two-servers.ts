/** Checks that two `engenho serve` processes on one store behave like one server. */

import { setTimeout as sleep } from "node:timers/promises";
import { checkLinearizability, startRelay } from "@engenho/conformance";
import type { TcpEndpoint } from "@engenho/sdk";
import { ApiClient, ApiHistory, collection, definition, send } from "./api-client.ts";
import { Random } from "./random.ts";
import { type ServedProcess, type ServeOptions, startServing } from "./served-process.ts";

const clients = 4;

/** The store, and the size of the run. */
export interface TwoServersPlan extends ServeOptions {
  /** Where the store's system listens. */
  readonly endpoint: TcpEndpoint;
  /** The address of an empty store that is reached at this endpoint. */
  readonly addressAt: (endpoint: TcpEndpoint) => string;
  /** The second server's distance from the system, in each direction. Default: 10. */
  readonly delayMs?: number;
  /** The number of requests of each of the four clients, in each round. Default: 100. */
  readonly requests?: number;
  /** The number of further rounds in which one server gets SIGKILL and starts again. Default: 0. */
  readonly kills?: number;
  /** Default: `$SEED`, or 1. */
  readonly seed?: number;
}

/** What the clients saw. */
export interface TwoServersResult {
  /** The number of creates, updates and deletes that were acknowledged. */
  readonly writes: number;
  /** Lines that describe what went wrong. Empty if the history is linearizable. */
  readonly violations: readonly string[];
}

/**
 * Sends random creates, patches, updates, deletes, gets and lists to both servers.
 *
 * @example
 * const addressAt = ({ host, port }: TcpEndpoint) => `etcd://${host}:${port}/test`;
 * expect((await checkTwoServers({ endpoint, addressAt })).violations).toEqual([]);
 */
export async function checkTwoServers(plan: TwoServersPlan): Promise<TwoServersResult> {
  const { endpoint, addressAt, delayMs = 10, requests = 100, kills = 0 } = plan;
  const seed = plan.seed ?? Number(process.env["SEED"] ?? 1);
  const relay = await startRelay({ ...endpoint, delayMs });
  const addresses = [addressAt(endpoint), addressAt({ host: relay.host, port: relay.port })];
  const servers: ServedProcess[] = [];
  try {
    for (const address of addresses) servers.push(await startServing(address, plan));
    const violations = await defineKind(servers);
    const random = new Random(seed);
    const history = new ApiHistory();
    for (let round = 0; round <= kills; round++) {
      const victim = round === 0 ? undefined : random.below(servers.length);
      const killAt = random.below(requests);
      const alive = [...servers];
      const run = async (id: number): Promise<void> => {
        const own = new Random(seed * 1_000 + id);
        const client = new ApiClient(id, own, history);
        for (let turn = 0; turn < requests; turn++) {
          // The other clients have requests in flight at this moment.
          if (victim !== undefined && id % clients === 0 && turn === killAt) {
            await alive.splice(victim, 1)[0]?.kill();
          }
          await client.request(alive[own.below(alive.length)]?.url ?? "");
        }
      };
      await Promise.all(
        Array.from({ length: clients }, (_, index) => run(round * clients + index)),
      );
      if (victim !== undefined) servers[victim] = await startServing(addresses[victim] ?? "", plan);
    }
    return judge(history, violations, kills > 0);
  } finally {
    for (const server of servers) await server.kill();
    await relay.close();
  }
}

/** Defines the kind on the first server. The second must serve it at once. */
async function defineKind([near, far]: readonly ServedProcess[]): Promise<readonly string[]> {
  const path = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  const { status, text } = await send("POST", `${near?.url}${path}`, definition);
  if (status !== 201) throw new Error(`the definition was refused: ${status} ${text}`);
  if ((await send("GET", `${far?.url}${collection}`)).status === 200) return [];
  // Give it time, so that the history shows the other violations too.
  await sleep(1_000);
  return ["the second server did not serve a kind that the first had defined"];
}

function judge(
  history: ApiHistory,
  earlier: readonly string[],
  hasKills: boolean,
): TwoServersResult {
  const verdict = checkLinearizability(history.operations);
  const surprises = history.surprises.filter(({ status }) => !(hasKills && status === 0));
  const violations = [...earlier, ...surprises.map(({ line }) => line)];
  if (verdict.verdict === "illegal") violations.push(...verdict.lines);
  if (verdict.verdict === "unknown")
    violations.push(`not decided: ${verdict.resources.join(", ")}`);
  const writes = history.operations.filter(({ result }) =>
    ["created", "replaced", "deleted"].includes(result.type),
  );
  return { writes: writes.length, violations };
}
