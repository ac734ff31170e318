/** DUR-038: the disk or the connection fails during the first open after an upgrade. */

import { fixturesOf } from "../../../checks/fixtures/fixtures.ts";
import { startOpener } from "../../../checks/processes/opener.ts";
import { isQuick } from "../../../stores/check-settings.ts";
import type { Context } from "../../../stores/context.ts";
import { listFiles } from "../../../stores/files/image.ts";
import { writeUnderLimit } from "../../../stores/files/write-waves.ts";
import type { Fault } from "../../../stores/relay/fault.ts";
import { type AimingRelay, aiming } from "../../../stores/relay/relay.ts";
import { settleWithin } from "../../../stores/timing/deadline.ts";
import { resultTimeoutMs } from "../../../stores/timing/result-timeout.ts";
import { hasProcessGroups } from "../../../subject/program/process-signals.ts";
import { longValue } from "../files/filled-store.ts";
import { assertRecovers } from "./after-kill.ts";
import { killLimit } from "./kills-on-server.ts";
import { fillOldStore, type OldStore, upgradeIntact } from "./old-store.ts";

const lostRequest: Fault = { direction: "request", arrives: "nothing", ending: "cut" };

export async function failedUpgradesLoseNothing(context: Context): Promise<void> {
  const spare = await fillOldStore(context, { count: 2 });
  await upgradeIntact(context, spare);
  const hasFiles = listFiles(spare.store.place()).size > 0;
  await spare.store.discard();
  if (context.subject.endpoint !== undefined) return await cutEachRequest(context);
  if (!hasFiles || !hasProcessGroups)
    context.notApplicable("the suite can neither fill the store's disk nor cut its connections");
  // Of the largest file's size: a copy of it fails early, late, or only if it is larger.
  for (const share of isQuick(context.size) ? [0.5, 1] : [0.1, 0.5, 0.9, 1, 1.5])
    await fillDisk(context, share);
}

async function fillDisk(context: Context, share: number): Promise<void> {
  const old = await fillWithLongValues(context);
  const { store } = old;
  await store.lendToChildren();
  const sizes = [...listFiles(store.place()).values()].map(({ size }) => Number(size));
  const limit = Math.ceil((share * Math.max(...sizes)) / 512) * 512;
  if ((await writeUnderLimit(store, { waves: [], patienceMs: 0 }, limit)) !== undefined) {
    const when = `the store was first opened while no file could grow beyond ${limit} bytes, as on a full disk, and then with room`;
    await assertRecovers(context, old, when);
  }
  await store.discard();
}

async function fillWithLongValues(context: Context): Promise<OldStore> {
  return await fillOldStore(context, {
    count: 2,
    unusual: (previous) =>
      Array.from({ length: 24 }, (_, number) =>
        fixturesOf(previous).manifest({
          name: `long-${number}`,
          value: longValue(context, number),
        }),
      ),
  });
}

async function cutEachRequest(context: Context): Promise<void> {
  for (let sent = 0; sent < killLimit(context); sent++)
    if (!(await cutAfterRequests(context, sent))) return;
  context.noteSize(`cut the upgrade's connection only at its first ${killLimit(context)} requests`);
}

/** Resolves to false if the open makes no further request. */
async function cutAfterRequests(context: Context, sent: number): Promise<boolean> {
  const old = await fillOldStore(context, { count: 3 });
  const { store } = old;
  const relay = aiming(store.relay) as AimingRelay;
  const child = await startOpener(store);
  const cutting = relay.aim(lostRequest, sent);
  const { directory } = store.hookContext();
  const endpoint = { host: relay.host, port: relay.port };
  // CORE-027 judges how such an open ends.
  await settleWithin(child.send({ do: "open", directory, endpoint }), resultTimeoutMs());
  await child.kill();
  relay.cut();
  await relay.release();
  const hasCut = await cutting;
  const when = `the upgrade's connection was cut after ${sent} of its requests`;
  if (hasCut) await assertRecovers(context, old, when);
  await store.discard();
  return hasCut;
}
