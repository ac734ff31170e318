/** Writes the resource by which a child process proves that it has this process's stores. */

import { BackendError } from "@engenho/sdk";
import type { Marker } from "../stores/children/messages.ts";
import type { Store } from "../stores/context.ts";
import { assertResolves, rejection, violate } from "./assertions.ts";
import { fixturesOf } from "./fixtures/fixtures.ts";

/** Leaves the store closed. A marker that this process cannot find again would prove nothing. */
export async function leaveMarker(store: Store): Promise<Omit<Marker, "directory">> {
  const { ref, format, body } = fixturesOf(store.backend).manifest({ name: "marker" });
  await assertResolves(store.backend.apply(format, body), "apply marker");
  const reopened = await assertResolves(store.reopen(), "reopening the store");
  const reading = reopened.get(ref, format);
  if (BackendError.is((await rejection(reading))?.value, "not_found"))
    violate("CORE-100", "after a close and a reopen, the store lacks its only resource");
  await assertResolves(reading, "get marker after a reopen");
  await assertResolves(reopened.close(), "close");
  return { ref, format };
}
