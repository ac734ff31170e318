/** DUR-033: kills during the first open after an upgrade. */

import type { Context } from "../../../stores/context.ts";
import { listFiles } from "../../../stores/files/image.ts";
import { hasProcessGroups } from "../../../subject/program/process-signals.ts";
import { killAtFileChanges } from "./kills-in-files.ts";
import { killAtIntervals, killAtRequests } from "./kills-on-server.ts";
import { fillOldStore, upgradeIntact } from "./old-store.ts";

export async function killedUpgradesLoseNothing(context: Context): Promise<void> {
  const spare = await fillOldStore(context, { count: 2 });
  const hasFiles = listFiles(spare.store.place()).size > 0;
  await upgradeIntact(context, spare);
  await spare.store.discard();

  if (context.subject.endpoint !== undefined) return await killAtRequests(context);
  const hasKilled = hasFiles && hasProcessGroups && (await killAtFileChanges(context));
  if (!hasKilled) await killAtIntervals(context);
}
