/** A child's visits to a store whose files may be in any state. */

import type { StoreBackend } from "@engenho/sdk";
import { fixturesOf } from "../../../checks/fixtures/fixtures.ts";
import type { Result, Visit } from "../../../stores/files/messages.ts";

const addedName = "added";

export function visitsOf(backend: StoreBackend): Record<"reading" | "writing", Visit> {
  const fixtures = fixturesOf(backend);
  const { format, body } = fixtures.manifest({ name: addedName });
  const reading: Visit = { type: "visit", kind: fixtures.kind, format: fixtures.format };
  return { reading, writing: { ...reading, write: { verb: "apply", format, body } } };
}

/** What became of the write of the visit before, if this one lacks it. */
export function lossOfWrite({ names, error, hasDied }: Result): string | undefined {
  // A process that was killed may only have been slow.
  if (hasDied === true || names?.includes(addedName) === true) return undefined;
  return names === undefined ? `its next open failed: ${error}` : "its next open lacked that write";
}
