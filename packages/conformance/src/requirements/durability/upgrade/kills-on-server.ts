/** Kills the first open of a store that the suite cannot put back. Each kill takes a store. */

import type { TcpEndpoint } from "@engenho/sdk";
import { startOpener } from "../../../checks/processes/opener.ts";
import { wait } from "../../../checks/scenarios/pause.ts";
import { isQuick } from "../../../stores/check-settings.ts";
import type { Context, Store } from "../../../stores/context.ts";
import type { Fault } from "../../../stores/relay/fault.ts";
import { type AimingRelay, aiming } from "../../../stores/relay/relay.ts";
import { ExcusedTimeout } from "../../../stores/skip-signal.ts";
import { assertRecovers, assertSurvivesRollback } from "./after-kill.ts";
import { fillOldStore } from "./old-store.ts";

/** Few, because a migration may make several requests for each. */
const filling = { count: 3 };

const heldRequest: Fault = { direction: "request", arrives: "nothing", ending: "hold" };

/** Kills the process before one of its requests reaches the server. */
export async function killAtRequests(context: Context): Promise<void> {
  const requests = await killAfterRequests(context, Infinity, assertRecovers);
  if (requests === 0)
    context.skip("the store names an endpoint, but open() did not connect to the relay");
  const kills = Math.min(requests - 1, killLimit(context));
  const sequels = isQuick(context.size)
    ? [assertRecovers]
    : [assertRecovers, assertSurvivesRollback];
  for (const sequel of sequels)
    for (let kill = 1; kill <= kills; kill++)
      await killAfterRequests(context, Math.ceil((kill * (requests - 1)) / kills), sequel);
  if (kills < requests - 1)
    context.noteSize(`killed the upgrade after ${kills} of its ${requests} requests`);
}

/** For a store that shows the suite neither its files nor its requests. */
export async function killAtIntervals(context: Context): Promise<void> {
  const durationMs = await killAfterDelay(context, undefined);
  const kills = Math.ceil(killLimit(context) / 2);
  for (let kill = 1; kill <= kills; kill++)
    await killAfterDelay(context, (kill * durationMs) / (kills + 1));
  context.note(`killed the upgrade at ${kills} moments, which can miss a short step`);
}

export function killLimit({ size, full }: Context): number {
  if (isQuick(size)) return 8;
  return full ? 120 : 40;
}

/** Returns the number of requests that the open has made. */
async function killAfterRequests(
  context: Context,
  count: number,
  sequel: typeof assertRecovers,
): Promise<number> {
  const old = await fillOldStore(context, filling);
  const relay = aiming(old.store.relay) as AimingRelay;
  const opener = await startVictim(old.store);
  const holding = relay.aim(heldRequest, count);
  await Promise.race([opener.open({ host: relay.host, port: relay.port }), holding]);
  const requests = relay.messages.request;
  await opener.kill();
  relay.cut();
  await relay.release();
  const moment = `after ${Math.min(count, requests)} of its requests`;
  await sequel(context, old, `the upgrade was killed ${moment}`);
  await old.store.discard();
  return requests;
}

/** Without a delay, waits for the open. Returns how long the process has run. */
async function killAfterDelay(context: Context, delayMs: number | undefined): Promise<number> {
  const old = await fillOldStore(context, filling);
  const opener = await startVictim(old.store);
  const start = performance.now();
  const opening = opener.open(undefined);
  await (delayMs === undefined ? opening : wait(delayMs));
  const durationMs = performance.now() - start;
  await opener.kill();
  const moment = delayMs === undefined ? "right after its open" : "during its open";
  await assertRecovers(context, old, `the upgrade was killed ${moment}`);
  await old.store.discard();
  return durationMs;
}

/** A process that only opens the store. */
interface Victim {
  /** Resolves when the open has settled, or the process has ended. */
  open(endpoint: TcpEndpoint | undefined): Promise<void>;
  /** The check is inconclusive if the open had failed. */
  kill(): Promise<void>;
}

async function startVictim(store: Store): Promise<Victim> {
  const opener = await startOpener(store);
  const { directory } = store.hookContext();
  let error: string | undefined;
  return {
    async open(endpoint) {
      const { failure, ending } = await opener.send({ do: "open", directory, endpoint });
      error = failure?.error ?? ending;
    },
    async kill() {
      // Errors from now on are effects of the kill.
      const earlier = error;
      await opener.kill();
      if (earlier === undefined) return;
      throw new ExcusedTimeout(
        `a child process could not open the store: ${earlier}`,
        "the store must open in another process as it does in this one",
      );
    },
  };
}
