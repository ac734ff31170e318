/** Handles a store that is opened by its own address, and may be a part of a mix. */

import { RecordSlot } from "@engenho/faces/internal";
import type { StoreBackend } from "@engenho/sdk";
import type { PartPlan } from "../cluster-file/read-cluster-file.ts";
import type { OpenPurpose } from "../stores/open-options.ts";
import { Guard } from "./guard.ts";
import { refuse } from "./identify.ts";
import { Part } from "./part.ts";

/** Hides the record, if the store has one. After a failure, the store is closed. */
export async function asSingleStore(
  plan: PartPlan,
  backend: StoreBackend,
  { isServing }: OpenPurpose,
): Promise<StoreBackend> {
  const part = new Part(plan, backend);
  try {
    if (!part.isEmpty) await part.slot.read();
    const store = part.slot.body === undefined ? backend : part.slot.view();
    if (!isServing) return store;
    refuseToServePart(part);
    if (!part.isShared || !part.slot.isUsable) return store;
    const guard = new Guard(store);
    guard.follow(part, undefined);
    return guard.store;
  } catch (error) {
    await Promise.allSettled([backend.close()]);
    throw error;
  }
}

/**
 * A garbage collector would delete the objects whose owners are in the other parts. A copy at
 * another address may be served.
 */
function refuseToServePart({ memberships, key, address }: Part): void {
  for (const { layout } of memberships) {
    if (!layout?.parts.some((one) => one.key === key) || layout.parts.length === 1) continue;
    const others = layout.parts.filter((one) => one.key !== key).map((one) => one.address);
    refuse(
      `${address} is one part of a mix with ${others.join(", ")}: serve the cluster file, or a copy of this part`,
    );
  }
}

/** Lets the finished copy of a part take the original's place in its mix. */
export async function copyRecord(record: Uint8Array, target: StoreBackend): Promise<void> {
  const slot = new RecordSlot(target);
  await slot.read();
  if (slot.isUsable && slot.body === undefined) await slot.write(record);
}
