/** Warns of a new object that runs to completion, and may have done so before. */

import { mappingAt } from "../objects/mapping.ts";
import type { RestoredEntry } from "./restored-entries.ts";

/** Only for a source that does not record what had finished. */
export function repeatedWorkWarning({ entry, manifest, facts }: RestoredEntry): string | undefined {
  if (facts.finished !== undefined) return undefined;
  const { kind } = entry.ref;
  const spec = mappingAt(manifest, "spec");
  const startsJob = kind === "Job" && spec.get("suspend") !== true;
  const startsFinitePod = kind === "Pod" && (spec.get("restartPolicy") ?? "Always") !== "Always";
  if (!startsJob && !startsFinitePod) return undefined;
  return "it is new to the cluster, so it runs even if it had finished before; if it must not, leave it out of the source";
}
