/** Adds details to a failure's trace that a step of many writes does not show. */

import { type Change, refOf } from "./model.ts";
import { describeReference } from "./references.ts";
import type { Scenario } from "./scenario.ts";

/** The latest events of the watch, and the latest writes of the resource, that a failure message names. */
export function failureContext({ model, watches }: Scenario, message: string): readonly string[] {
  const lines: string[] = [];
  const reader = watches.readers.find(({ name }) => message.startsWith(name));
  if (reader !== undefined)
    lines.push(`(latest events of that watch: ${reader.recentEvents.join(", ") || "none"})`);
  const written = [...new Set(model.log)].map((key) => ({
    key,
    name: describeReference(refOf(key)),
  }));
  const lookalike = written.find(({ name }) => namesLookalike(message, name));
  if (lookalike !== undefined)
    lines.push(`(a different resource with a similar reference was written: ${lookalike.name})`);
  const [resource] = written
    .filter(({ name }) => message.includes(name))
    .sort((a, b) => b.name.length - a.name.length);
  if (resource === undefined) return lines;
  const writes = model.history(resource.key).filter(({ how }) => how !== "renewed");
  const shown = writes.slice(-4);
  const heading =
    shown.length < writes.length ? `latest ${shown.length} of ${writes.length} writes` : "writes";
  return [...lines, `(${heading} of ${resource.name}: ${shown.map(describeChange).join("; ")})`];
}

/** Whether the message names a reference that differs from `name` only in case or Unicode normalization. */
function namesLookalike(message: string, name: string): boolean {
  const words = ` ${message.replaceAll(/[:,;](?= )/g, "")} `;
  const fold = (text: string): string => text.normalize("NFKC").toLowerCase();
  return !words.includes(` ${name} `) && fold(words).includes(fold(` ${name} `));
}

function describeChange({ entry, revision, step, isCorruption }: Change): string {
  if (isCorruption) return `step ${step} corrupted it`;
  if (entry === undefined) return `step ${step} deleted it`;
  return `step ${step} wrote ${revision === undefined ? "a body" : `revision ${revision}`} (${entry.text})`;
}
